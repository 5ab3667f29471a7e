"""Composes, stores and sends alerts. `channels` lists the kinds of receivers."""
