"""Measurements of speed and memory (docs/developers/benchmarks.md)."""
