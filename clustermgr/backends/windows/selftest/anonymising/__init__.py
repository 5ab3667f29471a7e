"""Replaces everything in the replies of a cluster that is not known to be harmless."""
