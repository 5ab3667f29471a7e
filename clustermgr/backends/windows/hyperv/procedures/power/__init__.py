"""The power of virtual machines."""
