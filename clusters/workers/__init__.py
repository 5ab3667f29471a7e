"""What all workers share: the loop, stored runs, and the claims that keep two processes from the same work."""
