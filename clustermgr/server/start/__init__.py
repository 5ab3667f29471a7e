"""Prepares the database and the static files for the command `run`, and leaves out what is done already."""
