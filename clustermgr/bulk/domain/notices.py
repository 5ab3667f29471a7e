"""What a preview says about the values that it compares with."""

from clusters.domain.messages import Message, say, to_parameter

NO_EXPORT_ID = say("bulk-no-export-id")
CHANGED_SINCE_EXPORT = say("bulk-changed-since-export")
NOTES = (NO_EXPORT_ID, CHANGED_SINCE_EXPORT)
"""These are no warnings."""
EXPORT_UNKNOWN = say("bulk-export-unknown")
"""The user must accept this one."""


def not_read(why: Message) -> Message:
    return say("bulk-settings-not-read", why=to_parameter([why]))
