"""The time bar of an earlier moment."""
