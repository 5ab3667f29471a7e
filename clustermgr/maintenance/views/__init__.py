"""The pages for patching, validation and logs."""
