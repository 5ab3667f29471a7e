"""The properties of a Windows cluster in words."""
