"""Patching runs: nodes are taken out of service, patched and put back, one after the other."""
