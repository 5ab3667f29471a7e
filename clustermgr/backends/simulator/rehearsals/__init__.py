"""Runs the ready-made rehearsals on copies in memory, and tries changes that could prevent their losses."""
