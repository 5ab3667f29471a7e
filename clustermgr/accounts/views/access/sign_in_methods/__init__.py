"""The lines of the page Sign-in: one module and one template for each way to sign in."""
