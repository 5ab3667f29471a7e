"""The way into the past of a cluster, and the comparison of two moments."""
