"""The settings of the console, with passwords that are hashed fast: every browser of a test signs in."""

from clustermgr.settings import *

PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]
