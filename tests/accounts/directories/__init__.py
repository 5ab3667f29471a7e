"""Real directory servers for tests."""
