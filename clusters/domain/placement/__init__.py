"""Where roles go, in which order they start, and how many nodes may fail."""
