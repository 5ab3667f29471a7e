"""What the console expects of a backend, and what all backends share. `backend` has the protocol."""
