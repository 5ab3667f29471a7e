"""Starts, continues and ends runs and downloads."""
