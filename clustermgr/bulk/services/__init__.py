"""Stores bulk edits, requests their operations, and follows these."""
