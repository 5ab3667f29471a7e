"""The backend of Windows Server failover clusters, over PowerShell remoting (docs/connect/windows.md)."""
