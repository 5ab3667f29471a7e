"""The sentences for the results of connection tests and self-tests."""
