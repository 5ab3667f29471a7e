"""Sign-in at OpenID providers.

allauth is not used for it: its views send no nonce, skip the signature of ID tokens, allow no difference of clocks and
never renew. The libraries are imported at the first use, because that is slow.
"""
