"""What a bulk edit changes for each role, and what became of it."""
