"""What several benchmarks need: consoles, browsers, large clusters and the table of figures."""
