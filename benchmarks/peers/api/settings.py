"""The settings of the console, with the peer at the same place as the API: before sessions are read."""

from clustermgr.settings import *  # noqa: F403
from clustermgr.settings import MIDDLEWARE

MIDDLEWARE.insert(
    MIDDLEWARE.index("clustermgr.server.middleware.api.serve_api"), "benchmarks.peers.api.middleware.serve_peer"
)
REST_FRAMEWORK = {
    "DEFAULT_RENDERER_CLASSES": ["rest_framework.renderers.JSONRenderer"],
    "DEFAULT_AUTHENTICATION_CLASSES": [],
}
