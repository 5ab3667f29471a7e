"""The application that the web server runs, for HTTP and websockets.

A websocket is accepted only from a page of the console: its Origin must be one of `ALLOWED_HOSTS`, with the host and
port of the request.
"""

import os

from django.core.asgi import get_asgi_application

os.environ.setdefault("DJANGO_SETTINGS_MODULE", "clustermgr.settings")
_http = get_asgi_application()  # sets up Django, so it must come before the imports below

from channels.auth import AuthMiddlewareStack
from channels.routing import ProtocolTypeRouter, URLRouter
from channels.security.websocket import AllowedHostsOriginValidator

from clustermgr.accounts.middleware.proxy import SocketsOfProxy
from clustermgr.server.middleware.admission import FewAtATime
from clustermgr.server.middleware.audit import RecordedSockets
from clustermgr.server.middleware.origins import OwnPagesOnly
from clustermgr.server.middleware.outages import ClosedInOutage
from clustermgr.server.middleware.plain_http import NoPlainSockets
from clustermgr.server.middleware.probes import AnsweredProbes
from clustermgr.server.middleware.versions import SameVersionOnly
from clusters.live.routing import websocket_urlpatterns
from vms.screens.routing import screen_urlpatterns

_sockets = URLRouter([*websocket_urlpatterns, *screen_urlpatterns])  # type: ignore[list-item]  # its stubs know consumers only
_with_user = AuthMiddlewareStack(SocketsOfProxy(RecordedSockets(_sockets, has_user=True)))
# The origin is checked before the session is read, so that foreign pages cannot use it.
_of_own_pages = AllowedHostsOriginValidator(OwnPagesOnly(SameVersionOnly(FewAtATime(ClosedInOutage(_with_user)))))
application = ProtocolTypeRouter(
    {"http": AnsweredProbes(_http), "websocket": NoPlainSockets(RecordedSockets(_of_own_pages, has_user=False))}
)
