"""The audit log after `clusters.audit` has recorded it: seals, search, its page, and forwarding to other servers."""
