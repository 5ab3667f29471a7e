"""Turns the recording of a Windows cluster into the set-up of a simulated one."""

from zoneinfo import ZoneInfo

from django.conf import settings
from django.utils.module_loading import import_string

from clustermgr.server.backend_table.setups import write_setup
from clusters.contract.backend import Refused
from clusters.contract.text_files import encoding_of
from clusters.domain.messages import say
from clusters.forms.time_zones import own_zone

BEGINNING_BYTES = 1024
SCRIPT_START = "<#"  # the script is easily chosen instead of its file


def is_recording(raw: bytes) -> bool:
    """Return whether the file is meant as a recording. No scenario begins like JSON or like the script."""
    beginning = raw[:BEGINNING_BYTES]
    text = beginning.decode(encoding_of(beginning), "replace")
    return text.lstrip("\ufeff \t\r\n").startswith(("{", "[", SCRIPT_START))


def recorded_setup(text: str) -> str:
    """Return the set-up in the time zone of the console, because a recording has none. Raises Refused."""
    if text.startswith(SCRIPT_START):
        raise Refused(say("windows-recording-other-file"))
    state, at = import_string(settings.BACKEND_RECORDED_STATE)(text)
    return write_setup(state, at, ZoneInfo(own_zone()), state.cluster.name)
