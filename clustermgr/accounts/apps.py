"""The app for accounts."""

from clusters import extending


class AccountsConfig(extending.App):
    name = "clustermgr.accounts"
