"""The one judge of what is safe. Every promise of the console is a view of `can_run`, `loses` or `margin`."""
