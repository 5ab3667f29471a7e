"""Accounts: the ways to sign in, second factors, sessions, tokens, and the page Access."""
