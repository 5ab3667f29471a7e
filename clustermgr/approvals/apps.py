"""The app for approvals."""

from clusters import extending


class ApprovalsConfig(extending.App):
    name = "clustermgr.approvals"
