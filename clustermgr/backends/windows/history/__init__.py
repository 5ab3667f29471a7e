"""The events of a Windows cluster, and its changes with their causes. Without a clock and without I/O."""
