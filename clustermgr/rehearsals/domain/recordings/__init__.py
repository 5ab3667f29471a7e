"""Recorded rehearsals: their steps, and how their results are compared."""
