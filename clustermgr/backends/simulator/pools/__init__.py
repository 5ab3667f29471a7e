"""Pools of Storage Spaces Direct: drives, outdated copies and repairs."""
