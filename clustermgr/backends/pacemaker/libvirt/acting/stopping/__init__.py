"""Shutdowns of guests: those that a user requests, and those by the offline action."""
