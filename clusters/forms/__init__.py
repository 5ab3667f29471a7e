"""Reads what the forms of several features ask for."""
