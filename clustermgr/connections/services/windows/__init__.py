"""How a Windows cluster is added and its connection changed, in the wizard and with `addcluster`."""
