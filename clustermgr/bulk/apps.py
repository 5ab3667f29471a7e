"""The app for bulk edits."""

from clusters import extending


class BulkConfig(extending.App):
    name = "clustermgr.bulk"
