"""The migrations of the tables of virtual machines."""
