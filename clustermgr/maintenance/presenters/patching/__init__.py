"""The plan, the page and the report of a patching run."""
