"""The errors with which Windows refuses a call. data/README.md explains the table."""

import json
from fnmatch import fnmatchcase
from pathlib import Path
from typing import NamedTuple

from psrpcore.types import ErrorCategory

from clusters.domain.messages import Message
from tests.winlab import errors
from tests.winlab.binding import ORIGINS
from tests.winlab.server.output import Error, binding_error, cluster_error
from tests.winlab.win32 import text_of

HYPERV = "Microsoft.HyperV.PowerShell."
HYPERV_TEXTS = {
    "InvalidState": (
        "The operation cannot be performed while the object is in its current state.",
        "Der Vorgang kann im aktuellen Zustand des Objekts nicht ausgeführt werden.",
    ),
    "InvalidParameter": (
        "A parameter that is not valid was passed to the operation.",
        "An den Vorgang wurde ein ungültiger Parameter übergeben.",
    ),
    "ObjectNotFound": ("The object was not found.", "Das Objekt wurde nicht gefunden."),
    "OperationFailed": ("The operation failed.", "Fehler beim Vorgang."),
    "Unspecified": (
        "A command that prompts the user failed because the host program does not support user interaction.",
        "Fehler bei einem Befehl, der den Benutzer zu einer Eingabe auffordert.",
    ),
}
FAILED = ("An error occurred while performing the operation.", "Fehler beim Ausführen des Vorgangs.")
ONLY_WINDOWS_CAN = frozenset({"disk-belongs-to-role", "disk-has-machines", "disk-has-shares", "name-in-use"})
"""Refusals of the simulator where Windows carries the call out."""


class Refusal(NamedTuple):
    code: str
    commands: str
    error_id: str | None
    win32: int | None
    evidence: str


REFUSALS = [Refusal(*row) for row in json.loads((Path(__file__).parents[1] / "data/refusals.json").read_text())]
UNKNOWN = Refusal("*", "", "", 5023, "")


class SimulatorRefused(Exception):
    def __init__(self, reason: Message, command: str = "") -> None:
        super().__init__(reason.code)
        self.reason, self.command = reason, command

    def row(self, cmdlet: str) -> Refusal:
        """Return what Windows does instead: by the row for this command, or else that for all."""
        rows = [row for row in REFUSALS if fnmatchcase(self.reason.code, row.code)]
        for wanted in (self.command, "hyper-v" if ORIGINS[cmdlet] == "hyperv" else None):
            if row := next((row for row in rows if wanted in row.commands.split()), None):
                return row
        return next((row for row in rows if not row.commands), UNKNOWN)

    def error(self, cmdlet: str, german: bool) -> Error | None:
        """Return None where Windows accepts the call, and nothing happens."""
        row = self.row(cmdlet)
        if row.error_id is None:
            is_carried_out = row.code in ONLY_WINDOWS_CAN
            return not_in_lab(f"{cmdlet}, which the simulator refuses with {row.code}") if is_carried_out else None
        if row.error_id in HYPERV_TEXTS:
            return hyperv_error(cmdlet, row.error_id, german)
        if row.error_id.startswith("Wsfc"):
            return errors.of_module(row.error_id, f"{cmdlet}: {self.reason.code}")
        if row.win32 is None:
            return binding_error(cmdlet, row.error_id, f"{cmdlet}: {self.reason.code}")
        return win32_error(cmdlet, row.win32, german, row.error_id)


def win32_error(cmdlet: str, code: int, german: bool, error_id: str = "") -> Error:
    error = cluster_error(cmdlet, code, f"{FAILED[german]}\r\n{text_of(code, german)}")
    error.error_id = error.error_id.replace(cmdlet, error_id or cmdlet, 1)
    return error


def hyperv_error(cmdlet: str, error_id: str, german: bool) -> Error:
    whole_id, cause = f"{error_id},{HYPERV}Commands.{cmdlet.replace('-', '')}", f"{HYPERV}VirtualizationException"
    return Error(HYPERV_TEXTS[error_id][german], whole_id, ErrorCategory.InvalidOperation, cmdlet, cause=cause)


def not_in_lab(what: str) -> Error:
    """Return the error for a call that Windows would accept, and the simulator cannot express."""
    return Error(f"The lab cannot carry out {what}.", "NotInLab", ErrorCategory.NotImplemented)
