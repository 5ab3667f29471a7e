"""Storage pools, with their virtual disks, physical disks and repairs."""
