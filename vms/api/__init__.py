"""The endpoints of the API that only virtual machines have."""
