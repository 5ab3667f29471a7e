"""Signs people in, and changes their accounts and rights."""
