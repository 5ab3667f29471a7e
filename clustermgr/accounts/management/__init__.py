"""The commands of manage.py for tokens and second factors."""
