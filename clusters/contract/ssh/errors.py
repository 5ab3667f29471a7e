"""Errors of the connection to a node. Each has a message code, and its text says what an administrator can do."""

from collections.abc import Mapping
from typing import ClassVar

from clusters.domain.messages import Message, say


class TransportError(Exception):
    """A program could not be run on a node. `message` says on which one, and why."""

    code: ClassVar[str] = "unreachable"

    def __init__(self, node: str, **params: object) -> None:
        self.message: Message = say(self.code, node=node, **params)
        super().__init__(str(self.message))


class WrongHostKey(TransportError):
    """The host key is not in the known_hosts file."""

    code = "ssh-wrong-host-key"


class HostKeyChanged(TransportError):
    """The machine has another host key than the confirmed one."""

    code = "ssh-host-key-changed"


class HostKeyNotConfirmed(TransportError):
    """No host key of this machine was confirmed yet."""

    code = "ssh-host-key-unconfirmed"


class AuthenticationRefused(TransportError):
    code = "ssh-refused"


class KeyRefused(TransportError):
    """The server refused a stored key or the keys of the agent. AuthenticationRefused is about key files."""

    code = "ssh-key-refused"


class CredentialError(TransportError):
    """There is no stored key, or it cannot be read."""

    code = "ssh-no-key"


class AgentError(TransportError):
    code = "ssh-agent"


class KeyFileError(TransportError):
    """A key file or known_hosts file is missing, unreadable, encrypted or invalid."""

    code = "ssh-file"


class ProgramMissing(TransportError):
    code = "program-missing"


class ProgramForbidden(TransportError):
    """The account may not run the program, or may not query the cluster."""

    code = "program-forbidden"


class ProgramCutOff(TransportError):
    """The program was killed before it reported its result. It is unknown what it has done."""

    code = "program-cut-off"


class ConfigurationHidden(TransportError):
    """The account may query the cluster, but Pacemaker's access rules (ACLs) hide the configuration."""

    code = "acl-hides-configuration"


class ChangesForbidden(TransportError):
    """The account may read the configuration, but Pacemaker's access rules (ACLs) forbid changes."""

    code = "acl-forbids-changes"


class TimedOut(TransportError):
    code = "timed-out"


class NotReached(TransportError):
    code = "unreachable"


class TooFewSessions(TransportError):
    """The SSH server does not allow any program on the connection (MaxSessions)."""

    code = "too-few-sessions"


class NoTerminal(TransportError):
    """The SSH server gives permanent programs no terminal (PermitTTY, authorized_keys)."""

    code = "ssh-no-terminal"


class ForwardingForbidden(TransportError):
    """The SSH server allows no connections to ports of the node (AllowTcpForwarding, PermitOpen, authorized_keys)."""

    code = "ssh-no-forwarding"


class TooMuchOutput(TransportError):
    code = "output-too-large"


class ServiceStopped(TransportError):
    """The node responds, but Pacemaker is not running on it."""

    code = "cluster-service-stopped"


class LibvirtStopped(TransportError):
    """The node responds, but libvirt is not running on it."""

    code = "libvirt-stopped"


class ProgramFailed(TransportError):
    code = "program-failed"

    def __init__(self, node: str, *, reason: str, **params: object) -> None:
        super().__init__(node, reason=reason.rstrip("."), **params)  # the text continues after the reason


class AnswerUnreadable(TransportError):
    """The output of the program is invalid or incomplete."""

    code = "answer-unreadable"


def common_reason(errors: Mapping[str, TransportError]) -> Message:
    """Return the reason why no node responds: that of the first node."""
    return errors[min(errors)].message if errors else say("no-nodes-configured")
