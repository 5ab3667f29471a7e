"""The events of the simulator in the event logs of the nodes."""
