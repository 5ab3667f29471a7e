"""Recorded rehearsals."""
