"""Ready-made rehearsals: which there are, their results, and when a result has become worse."""
