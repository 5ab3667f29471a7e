"""The app for copies and rehearsals."""

from clusters import extending


class RehearsalsConfig(extending.App):
    name = "clustermgr.rehearsals"
