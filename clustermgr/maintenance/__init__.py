"""Maintenance of clusters: patching runs, validation, and the download of logs."""
