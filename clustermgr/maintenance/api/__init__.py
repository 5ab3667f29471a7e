"""Patching, validation and logs for programs."""
