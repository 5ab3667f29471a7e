"""Simulated disks and shared volumes."""
