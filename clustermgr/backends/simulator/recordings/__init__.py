"""Turns recorded steps into a scenario, and repeats them."""
