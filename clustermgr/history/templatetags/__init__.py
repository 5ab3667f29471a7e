"""Template tags for the time bar."""
