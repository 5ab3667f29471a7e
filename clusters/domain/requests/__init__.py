"""Whether a command may be sent: rights, approval, other operations, and harm to machines."""
