"""The app for connections."""

from clusters import extending


class ConnectionsConfig(extending.App):
    name = "clustermgr.connections"
