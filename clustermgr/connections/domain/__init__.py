"""The policy of the action test: the part of the self-test that acts on an empty virtual machine."""
