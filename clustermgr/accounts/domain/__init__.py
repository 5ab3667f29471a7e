"""Rules for company sign-ins and second factors."""
