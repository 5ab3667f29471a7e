"""Turns findings into the page Housekeeping and its CSV file."""
