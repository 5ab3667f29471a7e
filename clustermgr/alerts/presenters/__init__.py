"""The page Alerts, and what alerts add to the handover and the search."""
