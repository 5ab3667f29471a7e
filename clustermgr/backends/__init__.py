"""One folder for each kind of cluster, with its hypervisor. Only their `words` use Django."""
