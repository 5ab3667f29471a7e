"""Seals and forwards new entries in the background."""
