"""Users, groups, tokens and company sign-ins in the administration."""
