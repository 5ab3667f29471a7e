"""Collects the findings for a user, keeps them on purpose, and has clusters check their files."""
