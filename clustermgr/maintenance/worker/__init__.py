"""Continues runs, and ends abandoned downloads."""
