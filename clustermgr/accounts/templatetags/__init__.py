"""Template tags for the confirmation of a person's identity."""
