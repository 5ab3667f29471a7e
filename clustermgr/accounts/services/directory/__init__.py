"""Sign-in with Active Directory or another LDAP directory."""
