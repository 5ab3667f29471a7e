"""Copies clusters, and requests and stores rehearsals."""
