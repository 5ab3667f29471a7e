"""Observes a Pacemaker cluster: which nodes are queried, when, and what has changed."""
