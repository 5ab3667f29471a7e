"""Two moments of a cluster compared, and what happened to an object around one moment."""
