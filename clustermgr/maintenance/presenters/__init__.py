"""What the pages for patching, validation and logs show."""
