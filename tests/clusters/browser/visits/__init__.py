"""Pages that are shown in the lasting frame."""
