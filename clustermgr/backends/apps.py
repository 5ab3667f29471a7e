"""The app for the backends."""

from clusters import extending


class BackendsConfig(extending.App):
    name = "clustermgr.backends"
