"""The page Requests, and what approval adds to the page Access."""
