"""Creates a simulated cluster, and changes its members, settings and faults."""
