"""The pages about access: rights, ways to sign in, approvals and the audit log."""
