"""Finds the files that resources of other kinds than virtual machines name in their parameters. Pure.

A file system can be mounted from an image, and an iSCSI target or an NFS server can give one to other computers.
"""

from collections.abc import Collection, Iterable, Iterator
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.xml.named_files import PATH_IN_TEXT, NamedFile
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine


def files_of_resources(resources: Iterable[Definition], volumes: Collection[str]) -> Iterator[tuple[str, NamedFile]]:
    """Yield each path with the id of its resource. `volumes` are the folders of the shared volumes.

    A folder on a volume includes all files in it. A whole volume does not count: resources mount, export and watch it
    for the machines.
    """
    roots = {*map(PurePosixPath, volumes)}
    for resource in resources:
        if resource.kind != "template" and not is_virtual_machine(resource.agent):
            for path in {path for value in resource.params.values() for path in _paths(value.strip())} - roots:
                kind = "qcow2" if path.suffix.lower() == ".qcow2" else ""
                yield resource.id, NamedFile(str(path), format=kind, is_folder=not roots.isdisjoint(path.parents))


def _paths(value: str) -> set[PurePosixPath]:
    """Return the value if it is a path, and the paths in options such as "--volume /srv/data:/data"."""
    texts = (value, *PATH_IN_TEXT.findall(value.replace(":", " ")))
    return {PurePosixPath(text) for text in texts if text.startswith("/")}
