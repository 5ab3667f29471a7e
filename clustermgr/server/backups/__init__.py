"""Backups of the database: complete files that only their owner can read, without the sessions of signed-in users."""
