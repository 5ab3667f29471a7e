"""Writes the screen of a running machine to the file in $PICTURE. `try-console` runs it in `clustermgr shell`."""

import asyncio
import os
import sys
from pathlib import Path

from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.sentences import sentence
from vms.domain.items import Power, VirtualMachine
from vms.screens.pictures import shared_picture

cluster = Cluster.objects.get()
state = snapshot_of(cluster).state
running = [machine for machine in state.all(VirtualMachine) if machine.power is Power.RUNNING]
if not running:
    sys.exit("No virtual machine of the cluster is running.")
picture = asyncio.run(shared_picture(cluster, state, running[0]))
if picture.reason:
    sys.exit(f"{sentence(picture.reason)} {picture.reason}")
Path(os.environ["PICTURE"]).write_bytes(picture.png)
