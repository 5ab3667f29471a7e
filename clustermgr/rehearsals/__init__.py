"""Copies of clusters, and the rehearsals that run on them."""
