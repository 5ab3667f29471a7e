"""Reads and writes the database quickly, and in few threads."""
