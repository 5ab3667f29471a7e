"""The virtual machines of Windows Server failover clusters."""
