"""The sentences for the messages of Windows clusters."""
