"""Live migration and quick migration."""
