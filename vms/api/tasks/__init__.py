"""Endpoints for the pages about virtual machines: a new one, its settings, and capacity."""
