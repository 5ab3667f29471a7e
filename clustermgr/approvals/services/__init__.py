"""Decides about requests, and carries out the approved ones."""
