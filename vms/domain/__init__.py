"""What virtual machines are, and their rules. No Django, clock, randomness or I/O."""
