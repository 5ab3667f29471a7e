"""The tests of libvirt on a node, for the wizard and the page Connection."""
