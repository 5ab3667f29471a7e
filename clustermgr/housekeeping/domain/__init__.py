"""What counts as old, unused, too large, too small or idle."""
