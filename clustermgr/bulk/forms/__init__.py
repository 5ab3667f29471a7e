"""Reads what people want to change: from a form, or from a CSV file."""
