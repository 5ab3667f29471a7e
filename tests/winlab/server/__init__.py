"""A server that answers like a node of a Windows cluster: PowerShell over WS-Management."""
