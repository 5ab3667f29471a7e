"""What the time bar and a comparison show."""
