"""Keeps a fault that repeats every second from filling the disk with its log."""

import logging

EVERY_SECONDS = 60
MESSAGES_KEPT = 1000


class RepetitionFilter(logging.Filter):
    """Writes the same message once a minute, with the number of messages that were left out.

    Records with the same attribute `subject` count as the same message.
    """

    def __init__(self) -> None:
        super().__init__()
        self._written: dict[tuple[str, str], tuple[float, int]] = {}

    def filter(self, record: logging.LogRecord) -> bool:
        """Whether the record is written."""
        try:
            message = record.getMessage()
        except Exception:
            return True  # the handler reports the faulty message; here it would end the task that logs
        key = record.name, getattr(record, "subject", message)
        last, left_out = self._written.get(key, (None, 0))
        if last is not None and 0 <= record.created - last < EVERY_SECONDS:
            self._written[key] = last, left_out + 1
            return False
        if len(self._written) >= MESSAGES_KEPT:
            self._written.clear()
        self._written[key] = record.created, 0
        if left_out:
            record.msg = f"{message} ({left_out} more since the last one)"
            record.args = ()
        return True
