"""PowerShell remoting with pypsrp: sessions on the nodes, in which pipelines of cmdlets run."""
