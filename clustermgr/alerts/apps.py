"""The app for alerts."""

from clusters import extending


class AlertsConfig(extending.App):
    name = "clustermgr.alerts"
