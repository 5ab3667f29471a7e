"""How the overview, the strip and the tree show a cluster that shuts down, is shut down or starts."""
