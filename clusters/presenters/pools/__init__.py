"""The page Pools, and the physical disks of a node."""
