"""The constrained endpoint (Just Enough Administration) that an administrator installs on each node."""
