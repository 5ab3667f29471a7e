"""Parses the output of cluster programs into immutable values."""
