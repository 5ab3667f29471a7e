"""Virtual machines of Pacemaker clusters, through libvirt on their hosts."""
