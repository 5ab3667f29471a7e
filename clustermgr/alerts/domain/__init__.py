"""Policy of alerts: when a message about an incident is due, quiet hours, and pauses between attempts."""
