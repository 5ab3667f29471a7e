"""The texts about requests for approval."""
