"""The tags that the console keeps, because Hyper-V has none, or because it may not change the cluster."""
