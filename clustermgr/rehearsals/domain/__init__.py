"""Which ready-made rehearsals there are, their results, and when a result has become worse."""
