"""How the hypervisor of one node connects to that of another one for a live migration."""

from enum import StrEnum


class MigrationTransport(StrEnum):
    """The values are those of libvirt."""

    SSH = "ssh"
    TLS = "tls"
    TCP = "tcp"  # without encryption and without sign-in
