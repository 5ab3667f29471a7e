"""A simulated cluster whose machines have a real screen: a VNC server. SCREEN_PORT contains its port."""

import os
from dataclasses import replace
from typing import Any

from clustermgr.backends.pacemaker.libvirt.screen_pixels import read_pixels
from clustermgr.server import backend_table
from clusters.contract.backend import Observation, Pixels, Stream
from clusters.contract.ssh.transport import Local
from clusters.domain.items import key_of
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Cluster

PORT = "SCREEN_PORT"


class WithScreens:
    def __init__(self, backend: Any) -> None:
        self._backend = backend

    def __getattr__(self, name: str) -> Any:
        return getattr(self._backend, name)

    async def observe(self, cursor: str) -> Observation:
        observation = await self._backend.observe(cursor)
        cluster = observation.state.cluster
        real_cluster = replace(cluster, traits=tuple(trait for trait in cluster.traits if trait != Trait.SIMULATED))
        return replace(observation, state=observation.state.with_changes([(key_of(real_cluster), real_cluster)]))

    async def open_screen(self, role: str, state: State) -> Stream:
        return await Local("node").open_port(int(os.environ[PORT]))

    async def read_screen(self, role: str, state: State) -> Pixels:
        return await read_pixels(await self.open_screen(role, state))


def connect(cluster: Cluster, secrets: object = None) -> Any:
    return WithScreens(backend_table.connect(cluster))
