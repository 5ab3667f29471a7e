"""Sends alerts and reminders in the background."""
