"""What people wrote for the clients of released versions gives the same results today."""
