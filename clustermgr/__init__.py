"""The Django project: settings and addresses, one app for each feature, the backends, and the server."""
