"""The pages on which people set up and use their second factor."""
