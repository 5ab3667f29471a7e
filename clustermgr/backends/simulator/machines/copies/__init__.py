"""Virtual machines in the copy of an observed cluster."""
