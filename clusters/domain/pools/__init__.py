"""Pools of Storage Spaces Direct: their objects, and which failures they bear."""
