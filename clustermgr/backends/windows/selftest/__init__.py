"""The self-test: reads everything once, says what works and how long it takes, and records the replies."""
