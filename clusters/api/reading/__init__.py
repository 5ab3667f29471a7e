"""Clusters, their objects and their events. `objects` has the fields of each kind, `endpoints` makes its list."""
