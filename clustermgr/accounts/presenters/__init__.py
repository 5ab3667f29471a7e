"""What the pages about access show."""
