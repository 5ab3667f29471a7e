"""A network with DHCP for guests. It has no router, and no cable to the computer. The warden calls these functions."""

from contextlib import suppress

from tests.lab.cluster.plan import STATE, ip, number, run

BRIDGE = "br0"  # on every host, and at the warden
LEASES = STATE / "leases"
DHCP_SERVER = (
    "dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--port=0", f"--interface={BRIDGE}", "--bind-interfaces",
    "--dhcp-range=10.77.2.100,10.77.2.199,12h", "--dhcp-option=option:router", f"--dhcp-leasefile={LEASES}",
)  # fmt: skip
ADD_BRIDGE = f"link add {BRIDGE} up type bridge stp_state 0 forward_delay 0 mcast_snooping 0"


def create() -> None:
    # Without its own MAC address, a bridge takes that of a cable, and loses it with that host.
    ip([ADD_BRIDGE, f"link set {BRIDGE} address 02:00:0a:4d:02:01", f"addr add 10.77.2.1/24 dev {BRIDGE}"])


def remove() -> None:
    ip([f"link del {BRIDGE}"])


def plug_in(host: str, init: int) -> None:
    """Give the host, whose first process is `init`, a bridge on this network."""
    cable = f"guests{number(host)}"
    with suppress(RuntimeError):  # left by a host that has lost power
        ip([f"link del {cable}"])
    ip([f"link add {cable} type veth peer name eth2 netns {init}", f"link set {cable} master {BRIDGE} up"])
    _on_host(init, ADD_BRIDGE, f"link set eth2 master {BRIDGE} up")


def unplug(init: int) -> None:
    _on_host(init, "link del eth2", f"link del {BRIDGE}")


def _on_host(init: int, *commands: str) -> None:
    run("nsenter", f"--target={init}", "--net", "ip", "-batch", "-", text="\n".join(commands) + "\n")
