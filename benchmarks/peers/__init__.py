"""Other programs that do the same work as the console, for comparison."""
