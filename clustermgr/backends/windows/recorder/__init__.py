"""The script that records a cluster without the console, and the state that a recording describes."""
