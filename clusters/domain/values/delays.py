"""How late the console may be with work that it was asked to do."""

from datetime import timedelta

MAX_DELAY_MINUTES = 30
MAX_DELAY = timedelta(minutes=MAX_DELAY_MINUTES)
"""Work that was held up for longer does not continue by itself, because nobody expects it any more."""
