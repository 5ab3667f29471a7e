"""Middleware for HTTP requests and websockets."""
