"""The report of the ready-made rehearsals: its answer, its findings and its table."""
