"""Status walls: who may see them, and how new screens are connected."""
