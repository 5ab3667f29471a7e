"""The time bar, and the comparison of two moments of a cluster."""
