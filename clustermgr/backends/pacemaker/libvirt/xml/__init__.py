"""Reads and changes the XML definitions of virtual machines."""
