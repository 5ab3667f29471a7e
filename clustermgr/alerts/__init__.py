"""Alerts: which incidents are reported to whom, and the delivery of these messages."""
