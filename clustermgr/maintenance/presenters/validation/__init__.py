"""The page "Validate cluster", and its reports."""
