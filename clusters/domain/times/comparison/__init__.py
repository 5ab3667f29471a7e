"""What differs between two moments of a cluster, and which differences make it weaker."""
