"""Puts the API together from the endpoints of all apps. It is loaded with its first request, to keep starts short."""
