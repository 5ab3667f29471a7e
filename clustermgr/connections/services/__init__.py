"""Adds, changes and removes clusters, and runs their self-tests."""
