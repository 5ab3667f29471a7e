"""The logs of all nodes as a zip file: `downloads.begin` checks and records it, `sending.chunks` has its bytes."""
