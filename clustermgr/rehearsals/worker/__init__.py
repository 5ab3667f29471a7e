"""Carries out rehearsals in the background."""
