"""The pages for signing in, sessions, tokens and access."""
