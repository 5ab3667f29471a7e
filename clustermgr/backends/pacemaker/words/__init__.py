"""The sentences for the messages of Pacemaker clusters."""
