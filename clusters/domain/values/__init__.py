"""Small values of which items and commands consist."""
