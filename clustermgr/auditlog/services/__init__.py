"""Seals, checks, searches and forwards the audit log."""
