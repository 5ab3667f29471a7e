"""The steps of the wizard that adds a cluster or changes its connection."""
