"""The product's settings, with machines that have a real screen."""

from clustermgr.settings import *

BACKEND_FACTORY = "tests.support.screen_backend.connect"
