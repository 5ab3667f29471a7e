"""The words of scenarios for virtual machines."""
