"""Creates the medium with the answer file for the first start of a generalized Windows image.

Windows needs the elements of an interface and of a route in the order in which they are written here.
"""

from base64 import b64encode
from io import BytesIO
from xml.etree.ElementTree import Element, SubElement, indent, tostring

lazy import pycdlib

from clusters.contract.backend import Refused
from clusters.domain.messages import say
from vms.domain.commands import WindowsSetup

FILES = ("Autounattend.xml", "Unattend.xml")  # editions of Microsoft's documentation differ on the name
NAMESPACES = {
    "xmlns": "urn:schemas-microsoft-com:unattend",
    "xmlns:wcm": "http://schemas.microsoft.com/WMIConfig/2002/State",
}
COMPONENT = {
    "processorArchitecture": "amd64",
    "publicKeyToken": "31bf3856ad364e35",
    "language": "neutral",
    "versionScope": "nonSxS",
}
ADD = {"wcm:action": "add"}


async def no_password(key: str) -> str:
    """Raise Refused, for a backend that has no access to the passwords of new guests."""
    raise Refused(say("guest-password-forgotten"))


def answer_medium(setup: WindowsSetup, password: str, mac: str) -> bytes:
    """Return the medium as an ISO file. `mac` is the MAC address of the adapter that gets the IP address."""
    content = answer_file(setup, password, mac)
    iso = pycdlib.PyCdlib()
    iso.new(vol_ident="UNATTEND", interchange_level=3, joliet=3)
    for file in FILES:
        iso.add_fp(BytesIO(content), len(content), f"/{file.upper()};1", joliet_path=f"/{file}")
    written = BytesIO()
    iso.write_fp(written)
    iso.close()
    return written.getvalue()


def answer_file(setup: WindowsSetup, password: str, mac: str) -> bytes:
    """Return the XML. Everybody who can read it can decode the password."""
    top = Element("unattend", NAMESPACES)
    specialize = SubElement(top, "settings", {"pass": "specialize"})
    _texts(_component(specialize, "Shell-Setup"), ComputerName=setup.computer_name, TimeZone=setup.time_zone)
    adapter = bytes.fromhex(mac.replace(":", "")).hex("-").upper()
    if setup.ip_address:
        _add_address(_interface(specialize, "TCPIP"), setup, adapter)
    if setup.dns_servers:
        interface = _interface(specialize, "DNS-Client")
        _texts(interface, Identifier=adapter)
        _addresses(SubElement(interface, "DNSServerSearchOrder"), *setup.dns_servers)
    _add_first_pages(SubElement(top, "settings", {"pass": "oobeSystem"}), setup, password)
    indent(top)
    return f'<?xml version="1.0" encoding="utf-8"?>\n{tostring(top, encoding="unicode")}\n'.encode()


def _add_address(interface: Element, setup: WindowsSetup, adapter: str) -> None:
    settings, everywhere = ("Ipv6Settings", "::/0") if ":" in setup.ip_address else ("Ipv4Settings", "0.0.0.0/0")
    _texts(SubElement(interface, settings), DhcpEnabled="false")
    _texts(interface, Identifier=adapter)
    _addresses(SubElement(interface, "UnicastIpAddresses"), setup.ip_address)
    if setup.gateway:
        route = SubElement(SubElement(interface, "Routes"), "Route", ADD)
        _texts(route, Identifier="1", NextHopAddress=setup.gateway, Prefix=everywhere)


def _add_first_pages(settings: Element, setup: WindowsSetup, password: str) -> None:
    shell = _component(settings, "Shell-Setup")
    _texts(shell, TimeZone=setup.time_zone)  # otherwise this pass may take it from the region
    hidden = b64encode(f"{password}AdministratorPassword".encode("utf-16-le")).decode()
    _texts(SubElement(SubElement(shell, "UserAccounts"), "AdministratorPassword"), Value=hidden, PlainText="false")
    if setup.locale:
        _texts(SubElement(shell, "OOBE"), HideEULAPage="true")
        languages = dict.fromkeys(("InputLocale", "SystemLocale", "UILanguage", "UserLocale"), setup.locale)
        _texts(_component(settings, "International-Core"), **languages)


def _component(settings: Element, name: str) -> Element:
    return SubElement(settings, "component", {"name": f"Microsoft-Windows-{name}", **COMPONENT})


def _interface(settings: Element, component: str) -> Element:
    return SubElement(SubElement(_component(settings, component), "Interfaces"), "Interface", ADD)


def _addresses(parent: Element, *addresses: str) -> None:
    for number, address in enumerate(addresses, 1):
        SubElement(parent, "IpAddress", {**ADD, "wcm:keyValue": str(number)}).text = address


def _texts(parent: Element, **texts: str) -> None:
    """Leave out empty settings, which Windows Setup refuses."""
    for tag, text in texts.items():
        if text:
            SubElement(parent, tag).text = text
