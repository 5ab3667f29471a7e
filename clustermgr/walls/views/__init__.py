"""The pages of walls and screens, and the page on which administrators manage them."""
