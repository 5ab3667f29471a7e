"""Checks each request against the rules for sessions, the proxy and "View as"."""
