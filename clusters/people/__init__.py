"""The ways to sign in besides a local password: OpenID Connect, directories, a proxy, and second factors."""
