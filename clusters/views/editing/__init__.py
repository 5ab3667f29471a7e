"""The pages that change the configuration of a cluster."""
