"""Reads text as people type or save it, and writes names as text."""
