"""Queries hosts and guests: processor, memory, traffic, IP addresses, mounts, and what the machines need."""
