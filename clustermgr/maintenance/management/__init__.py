"""The commands of manage.py for validation."""
