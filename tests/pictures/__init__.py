"""Takes the pictures of the README and the tour from a new installation: `make pictures`."""
