"""The messages of a preview about outdated or unread values, and about the encoding and the refused lines of a file."""

from clusters.domain.messages import Message, say, to_parameter

NO_EXPORT_ID = say("bulk-no-export-id")
CHANGED_SINCE_EXPORT = say("bulk-changed-since-export")
EXPORT_UNKNOWN = say("bulk-export-unknown")
"""A warning that the user must accept before applying the edit."""


def lines_refused(count: int) -> Message:
    """Return the notice that counts the lines of a file which belong to no role of the edit."""
    return say("bulk-lines-refused", count=count)


LINES_REFUSED = lines_refused(0).code


def encoding_assumed(name: str) -> Message:
    return say("bulk-encoding-assumed", encoding=name)


ENCODING_ASSUMED = encoding_assumed("").code


def settings_not_read(why: Message) -> Message:
    return say("bulk-settings-not-read", why=to_parameter([why]))
