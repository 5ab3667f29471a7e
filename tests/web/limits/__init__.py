"""Limited permissions."""
