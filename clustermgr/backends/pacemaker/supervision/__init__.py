"""Settings that are safe only while the console watches: they expire, and are renewed while they are needed."""
