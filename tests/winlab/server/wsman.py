"""Requests of WS-Management, and their answers."""

import base64
import time
import uuid
from typing import TYPE_CHECKING, Any
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from tests.winlab.server.session import NO_SHELL, Fault

if TYPE_CHECKING:
    from tests.winlab.server.server import Server

SHELL = "http://schemas.microsoft.com/wbem/wsman/1/windows/shell"
ENVELOPE = f"""<s:Envelope xmlns:s="http://www.w3.org/2003/05/soap-envelope" xmlns:r="{SHELL}"
xmlns:a="http://schemas.xmlsoap.org/ws/2004/08/addressing" xmlns:w="http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd"
xmlns:x="http://schemas.xmlsoap.org/ws/2004/09/transfer" xmlns:f="http://schemas.microsoft.com/wbem/wsman/1/wsmanfault">
<s:Header><a:RelatesTo>%s</a:RelatesTo></s:Header><s:Body>%s</s:Body></s:Envelope>"""
CREATED = """<x:ResourceCreated><a:ReferenceParameters><w:SelectorSet><w:Selector Name="ShellId">%s</w:Selector>
</w:SelectorSet></a:ReferenceParameters></x:ResourceCreated>"""
FAULT = """<s:Fault><s:Code><s:Value>s:Receiver</s:Value></s:Code><s:Reason><s:Text>{1}</s:Text></s:Reason><s:Detail>
<f:WSManFault Code="{0}" Machine="{2}"><f:Message>{1}</f:Message></f:WSManFault></s:Detail></s:Fault>"""
DONE = f'<r:CommandState State="{SHELL}/CommandState/Done"><r:ExitCode>0</r:ExitCode></r:CommandState>'


def reply(server: Server, user: str, request: bytes) -> tuple[int, bytes]:
    """Return the status of HTTP and the answer to a request of WS-Management."""
    header, body = ElementTree.fromstring(request)  # noqa: S314
    fields = {element.tag.split("}")[1]: "".join(element.itertext()) for element in header}
    try:
        status, content = 200, act(server, user, fields, body)
    except Fault as fault:
        status, content = 500, FAULT.format(fault.args[0], escape(fault.args[1]), server.address)
    return status, (ENVELOPE % (fields["MessageID"], content)).encode()


def act(server: Server, user: str, fields: dict[str, str], body: ElementTree.Element) -> str:
    action, sessions = fields["Action"].rsplit("/", 1)[-1], server.sessions
    values = {key: value for element in body.iter() for key, value in element.items()}
    key: Any = uuid.UUID(values["CommandId"]) if "CommandId" in values else None
    carriers = ("}creationXml", "}Arguments", "}Stream")
    data = b"".join(base64.b64decode(element.text or "") for element in body.iter() if element.tag.endswith(carriers))
    server.end_abandoned_sessions()
    if action == "Create":
        session = server.open_session(values["ShellId"], fields["ResourceURI"].rsplit("/", 1)[-1], user)
        if limit := body.findtext(f".//{{{SHELL}}}IdleTimeOut"):
            session.idle_limit_s = float(limit[2:-1])
        session.feed(data, None)
        return CREATED % values["ShellId"]
    session = sessions.get(fields.get("SelectorSet", ""))
    if not session:
        raise Fault(*NO_SHELL)
    session.used_at = time.monotonic()
    if action == "Receive":
        messages, is_done = session.fetch(key, float(fields["OperationTimeout"][2:-1]), int(fields["MaxEnvelopeSize"]))
        streams = [f'<r:Stream Name="stdout">{base64.b64encode(message).decode()}</r:Stream>' for message in messages]
        return f"<r:ReceiveResponse>{''.join(streams)}{DONE if is_done else ''}</r:ReceiveResponse>"
    if action in ("Command", "Send"):
        session.feed(data, key)
    elif action == "Signal":
        session.stop(key, is_last="terminate" in "".join(body.itertext()).lower())
    elif action == "Delete":
        sessions.pop(fields["SelectorSet"], session).close()
    return f"<r:{action}Response><r:CommandId>{values.get('CommandId')}</r:CommandId></r:{action}Response>"
