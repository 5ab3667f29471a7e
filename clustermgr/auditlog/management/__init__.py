"""The commands of manage.py for the audit log."""
