"""Carries out the commands for virtual machines. `actions` and `job_table` list them."""
