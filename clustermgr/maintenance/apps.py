"""The app for patching, validation and logs."""

from clusters import extending


class MaintenanceConfig(extending.App):
    name = "clustermgr.maintenance"
