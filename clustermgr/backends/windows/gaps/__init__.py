"""Tables that a node could not read, or that are empty although they cannot be."""
