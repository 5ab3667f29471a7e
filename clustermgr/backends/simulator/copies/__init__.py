"""Creates a simulated cluster from the observed state of any cluster."""
