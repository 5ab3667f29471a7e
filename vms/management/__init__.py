"""The commands of manage.py for virtual machines."""
