"""What the pages show that change the configuration of a cluster."""
