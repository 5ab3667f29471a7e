"""The versions of Windows Server, with their limits, features and properties."""
