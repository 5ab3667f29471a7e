"""Sends the audit log to other servers: by syslog, and as JSON lines."""
