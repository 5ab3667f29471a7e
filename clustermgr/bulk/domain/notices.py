"""The messages of a preview about outdated or unread values."""

from clusters.domain.messages import Message, say, to_parameter

NO_EXPORT_ID = say("bulk-no-export-id")
CHANGED_SINCE_EXPORT = say("bulk-changed-since-export")
INFORMATIONAL = (NO_EXPORT_ID, CHANGED_SINCE_EXPORT)
"""These are shown as information."""
EXPORT_UNKNOWN = say("bulk-export-unknown")
"""A warning that the user must accept before applying the edit."""


def settings_not_read(why: Message) -> Message:
    return say("bulk-settings-not-read", why=to_parameter([why]))
