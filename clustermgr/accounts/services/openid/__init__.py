"""Sign-in at OpenID providers.

allauth's OAuth client builds the requests. Its views are not used: they send no nonce, skip the signature of ID tokens,
allow no difference of clocks and never renew. Its libraries are imported at the first use, because that is slow.
"""
