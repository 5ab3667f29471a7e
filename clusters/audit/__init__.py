"""The sealed record of who did what: sign-ins, refusals, operations, approvals, changed rights and settings."""
