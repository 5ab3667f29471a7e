"""The app for status walls."""

from clusters import extending


class WallsConfig(extending.App):
    name = "clustermgr.walls"
