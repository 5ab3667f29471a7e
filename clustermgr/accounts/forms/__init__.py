"""The forms for rights, tokens, programs, directories and OpenID providers."""
