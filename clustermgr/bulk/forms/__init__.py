"""Reads what people want to change: from the form, from a CSV file, and from the released forms."""
