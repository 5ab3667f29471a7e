"""Earlier moments, periods, and what has changed between two moments."""
