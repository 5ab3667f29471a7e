"""Checks in the background that people of a company sign-in still have access."""
