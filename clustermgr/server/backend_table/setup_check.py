"""Checks a file that describes a cluster, in a process that may be killed for its use of processor or memory."""

import resource
from itertools import takewhile

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.scenario.command_verbs import MAX_SPEED
from clustermgr.backends.simulator.scenario.encoding import decoded
from clustermgr.backends.simulator.scenario.language import DASHES, ScenarioError, parse
from clustermgr.rehearsals.domain.setup_files import CheckedSetup
from clustermgr.server.backend_table.recorded_clusters import is_recording, recorded_setup
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.contract.backend import Refused
from clusters.domain.items import Role
from clusters.domain.messages import Message, say
from clusters.forms.host_addresses import MAX_NODES

MAX_ROLES = 20_000
MAX_MEMORY = 2 * 1024**3
MAX_REASON = 300
RECORDING_FACTOR = 3  # for the time: a recording is first replayed, and written as a set-up
TRIAL_MS = 60_000  # of cluster time


def check_file(raw: bytes, processor_s: int) -> CheckedSetup | Message:
    """Limit this process for good, then return the set-up of the file, or why it cannot be loaded."""
    if is_recording(raw):
        processor_s *= RECORDING_FACTOR
    resource.setrlimit(resource.RLIMIT_CPU, (processor_s, processor_s))
    resource.setrlimit(resource.RLIMIT_DATA, (MAX_MEMORY, MAX_MEMORY))
    return checked(raw)


def checked(raw: bytes) -> CheckedSetup | Message:
    """Return the first block of the file, or why no cluster can begin with it. The other blocks are not read."""
    try:
        text = recorded_setup(decoded(raw)) if is_recording(raw) else decoded(raw)
        lines = list(takewhile(_continues_block, text.splitlines()))
        setup = "\n".join([*lines, "----", "ok", ""])
        engine = engine_from_setup(setup)
        if len(engine.state().nodes()) > MAX_NODES or len(engine.facts.all(Role)) > MAX_ROLES:
            return say("setup-file-too-many", nodes=MAX_NODES, roles=MAX_ROLES)
        if not 0 <= engine.facts.cluster.speed <= MAX_SPEED:
            return say("setup-file-not-simulated")
        result = _described(setup, lines, engine)
        engine.run_until(engine.now + TRIAL_MS)
        checkpoint.save(engine)
    except ScenarioError as error:
        return say("setup-file-wrong", reason=str(error)[:MAX_REASON])
    except Refused as refused:
        return refused.message
    except MemoryError:
        return say("setup-file-too-slow")
    # Objects that contradict each other.
    except LookupError, ValueError, TypeError, AttributeError, ArithmeticError, AssertionError, RecursionError:
        return say("setup-file-not-simulated")
    return result


def _continues_block(line: str) -> bool:
    return len(line.strip()) < 2 or not set(line.strip()) <= DASHES


def _described(setup: str, lines: list[str], engine: Engine) -> CheckedSetup:
    first = next(line for raw in lines for block in parse(raw).blocks for line in block.lines)
    zone = str(engine.zone) if "zone" in first.values else ""
    if "at" not in first.values or not zone:
        return CheckedSetup(setup, time_zone=zone)
    return CheckedSetup(setup, engine.facts.cluster.name, engine.origin, zone)
