"""Lets processes of two versions work beside each other, and says when they cannot."""
