"""Second factors, and the common sign-in."""
