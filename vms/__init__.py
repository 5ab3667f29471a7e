"""What only virtual machines have. `extension` adds it to the core."""
