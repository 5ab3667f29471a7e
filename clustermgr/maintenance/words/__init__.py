"""The texts of patching, validation and logs."""
