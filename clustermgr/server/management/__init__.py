"""The commands of manage.py that run and maintain the installation."""
