"""Makes the opposite of an open assumption true."""
