"""Reads the environment, the folders and the keys from which `clustermgr.settings` is made."""
