"""The settings of the console, changed for tests: static files need not be collected, and passwords are hashed fast."""

import os

from clustermgr.settings import *
from clustermgr.settings import CHANNEL_LAYERS, DATABASES, MIDDLEWARE, REDIS_URL, STORAGES

STORAGES = {**STORAGES, "staticfiles": {"BACKEND": "django.contrib.staticfiles.storage.StaticFilesStorage"}}
MIDDLEWARE = ["tests.auditlog.unrecorded.demand_entries", *MIDDLEWARE]
ALLOW_HTTP = True  # Django's test client uses plain HTTP with the host name "testserver"
STATIC_ROOT = None  # WhiteNoise would read all collected files again for each client of a test
PASSWORD_HASHERS = ["django.contrib.auth.hashers.MD5PasswordHasher"]

if REDIS_URL and (worker := os.environ.get("PYTEST_XDIST_WORKER")):
    # Tests that run at the same time must not receive each other's notifications.
    CHANNEL_LAYERS["default"]["CONFIG"]["prefix"] += f"-{worker}"

if pool := DATABASES["default"]["OPTIONS"].get("pool"):
    pool["timeout"] = 60  # a busy computer needs more than two seconds for a connection

if "init_command" in DATABASES["default"]["OPTIONS"]:  # SQLite; nobody needs the data after a power failure
    DATABASES["default"]["OPTIONS"]["init_command"] += " PRAGMA synchronous=OFF;"
