"""Bulk edits in the administration: lists, the form, CSV files, the preview and the result."""
