"""What a virtual machine needs of a node, and which nodes lack it."""
