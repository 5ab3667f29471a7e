"""The conditions that are problems, each kind in its own module. `assessment` lists them together."""
