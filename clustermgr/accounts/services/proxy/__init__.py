"""Sign-in by a proxy that passes the name of the person in a header."""
