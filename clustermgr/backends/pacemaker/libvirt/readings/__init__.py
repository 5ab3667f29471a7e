"""Measures hosts and guests: processor, memory, traffic and addresses."""
