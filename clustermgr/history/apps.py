"""The app for the time bar and comparisons."""

from clusters import extending


class HistoryConfig(extending.App):
    name = "clustermgr.history"
