"""The app for housekeeping."""

from clusters import extending


class HousekeepingConfig(extending.App):
    name = "clustermgr.housekeeping"
