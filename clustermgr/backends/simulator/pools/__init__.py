"""Pools of Storage Spaces Direct: drives, outdated copies, repairs and storage maintenance mode."""
