"""Pages and addresses of OpenID Connect."""
