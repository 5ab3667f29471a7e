"""Stores and reads the use of processors, memory, storage and networks."""
