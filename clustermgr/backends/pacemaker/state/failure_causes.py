"""Finds the cause of a failed action in the output of libvirt and QEMU, as a code with an explanation. Pure.

Pacemaker only reports an exit code. The output is in the log of the node.
"""

import re
from collections.abc import Iterable

from clustermgr.backends.pacemaker.parsing.monitor import Failure

OUTPUT = re.compile(r"(?:@\S+ output|_[0-9]+:[0-9]+) \[ ")  # marks the output of a program in the log
CLOCK = re.compile(r"([0-9]{2}):([0-9]{2}):([0-9]{2})")
CAUSES: tuple[tuple[str, str], ...] = (
    ("cause-broken-off", r"canceled by client|operation aborted"),
    ("cause-host-key", r"Host key verification failed|HOST IDENTIFICATION HAS CHANGED"),
    ("cause-login", r"authentication failed|Permission denied \((?:publickey|password)|authentication unavailable"),
    ("cause-certificate", r"[Cc]ertificate|GnuTLS|TLS (?:handshake|session)"),
    ("cause-refused", r"Connection refused"),
    ("cause-disk-full", r"No space left on device|Disk quota exceeded|\bENOSPC\b"),
    ("cause-locked", r"Failed to get .{1,40}lock|Failed to lock|[Rr]esource busy|locked by another"),
    ("cause-cpu", r"CPU.{0,60}(?:incompatible|not compatible|not supported)|doesn't support requested feature"
     r"|not provided by hypervisor|Unknown CPU model|host CPU|guest CPU doesn't match"),
    ("cause-memory", r"Cannot allocate memory|cannot set up guest memory|[Oo]ut of memory"),
    ("cause-same-host", r"migrate guest to the same host"),
    ("cause-there-already", r"already exists|already defined|already active"),
    ("cause-storage-not-shared", r"Migration without shared storage is unsafe"),
    ("cause-unsafe", r"Unsafe migration"),
    ("cause-libvirt", r"Failed to connect socket to|[Ff]ailed to connect to the hypervisor"),
    ("cause-network", r"unable to connect to server|No route to host|Network is unreachable"
     r"|Connection reset|[Cc]annot resolve|Unable to resolve|Name or service not known"),
    ("cause-storage", r"Cannot access storage file|Could not open|No such file or directory|Failed to open file"
     r"|[Cc]onfiguration file .{1,200} (?:does not exist|not readable)|not found"),
    ("cause-timeout", r"[Tt]imed [Oo]ut|[Tt]imeout"),
    ("cause-stopped-outside", r"^not running$"),
)  # fmt: skip
"""The first match counts. If a text may contain two, the original cause comes first."""


def find_cause(text: str) -> str:
    """Return the code of the cause, or the text itself if it is unknown."""
    return next((code for code, pattern in CAUSES if re.search(pattern, text)), text)


def join_output(failures: Iterable[Failure]) -> str:
    """Return the output of the programs, without duplicates."""
    return "; ".join(sorted({failure.output or failure.reason for failure in failures}))


def common_cause(failures: Iterable[Failure]) -> str:
    """Return the known cause of several failures."""
    causes = sorted({find_cause(failure.output or failure.reason) for failure in failures})
    return next((cause for cause in causes if cause.startswith("cause-")), "; ".join(causes))


def find_output(log: str, failure: Failure) -> str:
    """Return the output of a failed action from the node's log, or "".

    Pacemaker 2.1.5 to 2.1.7 write it as one entry, with "\\n" between the lines; other versions write an entry for each
    line. Up to 2.1.2, an entry contains the number of the call."""
    action = rf"{re.escape(failure.resource)}_{re.escape(failure.task)}_[0-9]+"
    node = re.escape(failure.node)
    call = re.escape(failure.call)
    entry = re.compile(rf"(?:(?<![\w.-]){action}@{node} output|(?<![\w.-]){node}-{action}:{call}) \[ (.*)\]")
    entries = [(_second_of_day(line), match[1]) for line in log.splitlines() if (match := entry.search(line))]
    # The same action may have failed before. The entries of one failure have the same time.
    last = [text for second, text in entries if entries[-1][0] - second in (0, 1)]
    lines = (line.strip().removeprefix("ocf-exit-reason:") for text in last for line in text.split("\\n"))
    return "; ".join(dict.fromkeys(line for line in lines if line))[:600]


def _second_of_day(line: str) -> int:
    """Return the time of a log entry, in seconds since midnight."""
    clock = CLOCK.search(line)
    return int(clock[1]) * 3600 + int(clock[2]) * 60 + int(clock[3]) if clock else 0
