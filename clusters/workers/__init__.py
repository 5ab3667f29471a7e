"""What all workers share: the loop, and the claims that keep two processes from doing the same work."""
