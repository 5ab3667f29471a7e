"""The pages about access: rights, sessions and the ways to sign in."""
