"""Copies and rehearsals for programs."""
