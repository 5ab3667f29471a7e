"""The outage analysis decides what is safe. Every promise is a view of `can_run`, `loses` or `margin`."""
