"""The figures, lists and curves of the start page and of the overview of a cluster."""
