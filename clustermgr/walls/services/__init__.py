"""Connects screens, and decides who may see a wall."""
