"""The app for the server."""

from clusters import extending


class ServerConfig(extending.App):
    name = "clustermgr.server"
