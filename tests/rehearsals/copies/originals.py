"""Clusters to copy, and what a controller does with them."""

from asgiref.sync import async_to_sync
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.server.backend_table import create_simulator, run_scenario
from clusters.contract.backend import Observation, Source
from clusters.ledger import lease, ledger, processes, snapshots
from clusters.ledger.pace import Pace
from clusters.ledger.sources import MAIN
from clusters.models import Grant
from clusters.operations import services

SETUP = "cluster nodes=3 witness=share\nvm payroll on=N1\nvm webshop on=N2\n"
OPTIONS = {"nodes": {"N1": {"host": "n1.invalid"}}, "user": "console", "credential": "key", "acts": True}


def add_original(at):
    """Add a real cluster whose machine payroll was observed on N1 at that time."""
    cluster = services.add_cluster("ams", "Amsterdam", "pacemaker", OPTIONS, time_zone="Europe/Amsterdam")
    observe(cluster, at, SETUP)
    return cluster


def observe(cluster, at, setup):
    commit(cluster, Observation(at, run_scenario(setup).state, sources=(Source(MAIN, timezone.now()),)))


def commit(cluster, observation):
    now, holder = timezone.now(), processes.own_name()
    term = lease.acquire(cluster.pk, holder, now)
    ledger.commit(cluster.pk, term, observation, (), now, Pace())
    lease.release(cluster.pk, term)


def start(cluster, command=None):
    """Start a simulated cluster as a new process does, and return its stored state. Needs `transactional_db`."""

    async def first_observation():
        simulator = create_simulator(cluster, clock=lambda: 0.0)
        if command:
            await simulator.submit("op-1", command)
        return await simulator.observe("")

    commit(cluster, async_to_sync(first_observation)())
    return snapshots.current(cluster.pk).state


def user_of(cluster, name, tier=Grant.Tier.READER):
    user = User.objects.create_user(name)
    Grant.objects.create(user=user, cluster=cluster, tier=tier)
    return user


def browser_of(user):
    client = Client()
    client.force_login(user)
    return client
