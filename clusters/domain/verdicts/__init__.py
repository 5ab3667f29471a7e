"""The outage analysis decides what is safe. Every promise of the console is a view of `can_run`, `loses` or `margin`."""
