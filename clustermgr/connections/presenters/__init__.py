"""What the pages Connection and Self-test show."""
