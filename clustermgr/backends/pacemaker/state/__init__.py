"""Turns parsed output into the console's items: nodes, roles, disks, networks."""
