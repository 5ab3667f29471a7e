"""Endpoints for work that is no row of the table of actions: incidents, patching, validation, logs and forms."""
