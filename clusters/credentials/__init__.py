"""Stores keys and passwords encrypted."""
