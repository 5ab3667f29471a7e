"""A real Pacemaker cluster on one computer (docs/developers/tests.md). Its three hosts are Linux namespaces, each with
its own init, disk, network adapters, sshd, libvirtd, corosync and pacemaker. Fencing works, and the guests are virtual
machines.

The lab needs root and only the standard library. Outside its namespaces it creates one network adapter, `console-lab`,
through which the hosts are reached. It disappears when the lab stops.
"""
