"""What a cluster is and decides. Only the standard library, and no clock, randomness or I/O."""
