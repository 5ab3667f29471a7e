"""A console with its database, controller and workers, which runs action tests on a lab."""

import asyncio
from contextlib import closing, contextmanager
from functools import partial
from unittest.mock import patch

from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.executor import Acting
from clustermgr.backends.windows.backend import Windows
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.hyperv.procedures.unused_files import unused_files
from clustermgr.connections.models import ActionTestRun
from clustermgr.connections.services import action_tests
from clustermgr.connections.worker import action_test_worker
from clustermgr.server.backend_table.real import COMMANDS, WINDOWS_HANDLERS, with_access
from clusters.contract.backend import Question
from clusters.incidents.worker import IncidentWorker
from clusters.ledger import lease, processes, snapshots
from clusters.ledger.journal_store import JournalStore
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.backends.windows.acting.controlled_lab import QUICK, TICK_SECONDS
from tests.backends.windows.acting.direct import direct_sessions
from tests.backends.windows.connecting import PATIENCE_SECONDS, StoredPassword
from tests.support.jumping_time import tick
from tests.winlab.lab import USER
from vms.domain.items import StoredFile, UnclusteredMachine, VirtualMachine
from vms.services import guest_passwords

PAGE = "/clusters/hv/self-test/"
PROCESS = processes.own_name()


class ActingConsole:
    def __init__(self, lab, loop):
        self.lab, self._loop, self.acts = lab, loop, True
        self.cluster = services.add_cluster("hv", "Hyper-V cluster", "windows")
        self.user, self.client = User.objects.create_superuser("root"), Client()
        self.client.force_login(self.user)
        self._worker, self._incidents = action_test_worker(PROCESS), IncidentWorker(PROCESS)
        self._connect()

    @property
    def state(self):
        return snapshots.current(self.cluster.pk).state

    @property
    def test(self):
        return action_tests.RUNS.read(ActionTestRun.objects.first())

    def post(self, **fields):
        return self.client.post(f"{PAGE}actions/", fields)

    def page(self):
        return self.client.get(PAGE).text

    def contents(self):
        """Return the machines and files that the lab really has."""
        kinds = (VirtualMachine, UnclusteredMachine, StoredFile)
        items = [item for kind in kinds for item in self.lab.engine.state().all(kind)]
        return {(item.id, getattr(item, "owner", ""), getattr(item, "power", "")) for item in items}

    def until(self, condition, *, continues=True):
        """Run the lab and the console. Without `continues`, the test takes no further step."""
        deadline = self._loop.time() + PATIENCE_SECONDS
        while not condition():
            assert self._loop.time() < deadline, self.test if ActionTestRun.objects.exists() else "timed out"
            if continues and self._worker.step():
                continue
            self._await(self._controller.step())
            self._incidents.evaluate(timezone.now())
            self._await(tick(2 * TICK_SECONDS))
            self.lab.advance(30)

    def finish(self):
        self.until(lambda: self.test.has_ended)
        return self.test

    def step(self):
        self._await(self._controller.step())

    def with_backend(self, work):
        return self._await(work(self._backend))

    def open_role(self, key):
        self._await(self._backend.ask(Question("details", subject=key)))
        self.read_everything()

    def read_everything(self):
        self._await(self._backend.ask(Question("reach")))
        self._await(self._controller.step())

    def restart(self):
        self.close()
        self._connect()

    def close(self):
        self._await(self._backend.close())

    def _connect(self):
        state = self.state

        async def last_seen():
            return state

        nodes = {name: {"host": "127.0.0.1"} for name in self.lab.nodes}
        account = StoredPassword(self.lab.password).account({"user": USER, "endpoint": "WsfcConsole", "nodes": nodes})
        acting = Acting(WINDOWS_HANDLERS, COMMANDS, JournalStore(self.cluster.pk), self.acts, guest_passwords.read)
        mirror = partial(HyperVMirror, lists_files=True)
        windows = Windows(account, mirror, last_seen, QUICK, acting, find_unused=unused_files)
        self._backend = with_access(windows, self.cluster, has_tags=False, acts=self.acts)
        lease.revoke(self.cluster.pk)
        term = lease.acquire(self.cluster.pk, PROCESS, timezone.now())
        self._controller = Controller(self.cluster.pk, self._backend, term, clock=clock.now)
        self._await(self._controller.step())
        self.read_everything()

    def _await(self, work):
        return self._loop.run_until_complete(work)


@contextmanager
def acting_console(lab):
    with (
        asyncio.Runner() as runner,
        direct_sessions(lab, lambda *call: None, runner.get_loop()),
        patch.object(timezone, "now", clock.now),
        closing(ActingConsole(lab, runner.get_loop())) as console,
    ):
        yield console
