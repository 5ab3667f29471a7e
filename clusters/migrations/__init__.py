"""The migrations of the core and of all features."""
