"""Reads and changes what the console stores about virtual machines."""
