"""How a cluster is added and reached: the wizard, the page Connection, and self-tests."""
