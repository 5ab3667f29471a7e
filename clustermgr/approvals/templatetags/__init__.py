"""Template tags for requests for approval."""
