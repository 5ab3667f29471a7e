"""The simulated cluster. Its virtual machines are in `machines`."""
