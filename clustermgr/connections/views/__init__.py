"""The wizard, and the pages Connection and Self-test."""
