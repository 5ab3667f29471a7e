"""What holds for all commands: journals, restarts, cancellation, and many operations at once."""

from datetime import UTC, datetime

import pytest

from clustermgr.backends.simulator.engine.records import Service
from clustermgr.backends.windows.acting.journal import Journal
from clustermgr.backends.windows.acting.sender import MAX_SHORT_CALLS
from clusters.domain.commands import MoveRole, PauseNode, SetRole, StopRole
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.domain.states import RoleState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab
from vms.domain.commands import TurnOffMachine

VM = group_id("VM-0001")


def small_lab():
    return Lab.sized(nodes=2, machines=2)


def test_a_journal_returns_its_values_after_it_was_stored():
    values = {
        "$": ("a", 1, None),
        "$date": datetime(2026, 1, 1, tzinfo=UTC),
        "pairs": (Role("1", "web"), say("x", y=1)),
    }
    journal = Journal()
    assert journal.put("names from a cluster", values) == values
    assert Journal.parse(journal.to_bytes()).get("names from a cluster") == values


@pytest.mark.slow
class TestWithTheLab:
    async def test_a_command_that_must_run_once_and_was_never_sent_says_so(self):
        async with controlled(small_lab()) as console:
            console.store.open["before the restart"] = TurnOffMachine(VM)
            await console.restart()
            task = await console.end("before the restart")
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-never-sent")
        assert console.lab.commands.calls == []

    async def test_a_damaged_journal_sends_nothing(self):
        async with controlled(small_lab()) as console:
            console.store.open["damaged"], console.store.journals["damaged"] = TurnOffMachine(VM), b'{"values": '
            await console.restart()
            assert (await console.end("damaged")).phase is Phase.UNKNOWN
        assert console.lab.commands.calls == []

    async def test_a_console_that_cannot_store_the_call_does_not_send_it(self):
        async with controlled(small_lab()) as console:
            await console.backend.submit("ended or taken over", StopRole(VM))
            await console.until(lambda: not console.backend._executor._running)
        assert console.lab.commands.calls == []

    async def test_a_command_is_cancelled_before_its_first_call(self):
        async with controlled(small_lab()) as console:
            key = await console.begin(StopRole(VM))
            await console.backend.cancel(key)
            assert (await console.end(key)).phase is Phase.CANCELLED
        assert console.lab.commands.calls == []

    async def test_a_call_that_waits_for_its_turn_is_cancelled_and_not_sent(self):
        async with controlled(Lab.sized(nodes=2, machines=3)) as console:
            console.lab.set(hanging={"Stop-ClusterGroup"})
            keys = [await console.begin(StopRole(group_id(f"VM-000{number}"))) for number in (1, 2, 3)]
            await console.until(lambda: len(console.lab.commands.calls) == MAX_SHORT_CALLS)
            waiting = next(key for key in keys if key not in console.store.journals)
            await console.backend.cancel(waiting)
            assert (await console.end(waiting)).phase is Phase.CANCELLED
            console.lab.set(hanging=())
            assert {(await console.end(key)).phase for key in keys if key != waiting} == {Phase.SUCCEEDED}
        assert len(console.lab.commands.calls) == MAX_SHORT_CALLS

    async def test_a_command_that_was_cancelled_during_a_restart_is_not_sent(self):
        async with controlled(small_lab()) as console:
            console.store.open["cancelled"], console.store.changes = StopRole(VM), {"cancel_requested": True}
            await console.restart()
            assert (await console.end("cancelled")).phase is Phase.CANCELLED
        assert console.lab.commands.calls == []

    @pytest.mark.parametrize("obstacle", ["actions are switched off", "the time is over", "it is overdue"])
    async def test_an_interrupted_command_sends_nothing_more_if(self, obstacle):
        async with controlled(small_lab()) as console:
            console.store.open["interrupted"] = StopRole(VM)
            console.store.journals["interrupted"] = Journal(has_changed_cluster=True).to_bytes()
            console.may_send = obstacle != "actions are switched off"
            console.store.changes = {"deadline": datetime(2020, 1, 1, tzinfo=UTC)} if console.may_send else {}
            if obstacle == "it is overdue":
                console.store.changes = {"is_overdue": True}
            await console.restart()
            assert (await console.end("interrupted")).phase is Phase.FAILED
        assert console.lab.commands.calls == []

    async def test_no_result_is_taken_from_the_stored_state(self):
        async with controlled(Lab.sized(nodes=3, machines=2)) as console:
            key = await console.begin(MoveRole(VM))
            await console.until(lambda: console.lab.commands.calls and console.store.journals)
            await console.backend.close()
            console.lab.run("settle")
            console.lab.set(is_silent=True)
            console.lab.nodes["N3"].is_silent, console.lab.nodes["N3"].service = False, Service.STOPPED
            await console.restart()
            seen = len(console.observations)
            await console.until(lambda: len(console.observations) > seen + 20)
            assert key in console.store.open
            console.lab.set(is_silent=False)
            assert (await console.end(key)).phase is Phase.SUCCEEDED

    async def test_the_result_is_kept_although_the_cluster_changes_during_a_restart(self):
        async with controlled(small_lab()) as console:
            key = await console.begin(StopRole(VM))
            await console.end(key)
            console.store.open[key] = StopRole(VM)  # the controller has not stored the result
            await console.backend._executor._jobs[key].save()
            console.lab.run("start VM-0001\nsettle")
            await console.restart()
            assert (await console.end(key)).phase is Phase.SUCCEEDED
        assert console.lab.commands.count("Stop-ClusterGroup") == 1

    async def test_a_call_follows_a_machine_that_has_moved_unnoticed(self):
        async with controlled(small_lab()) as console:
            former = console.owner("VM-0001")
            console.lab.set(loses_events=True)
            console.lab.run("live-migrate VM-0001\nsettle")
            assert (await console.carry_out(TurnOffMachine(VM))).phase is Phase.SUCCEEDED
            assert console.lab.commands.calls[-1][0] == console.owner("VM-0001") != former

    async def test_a_text_that_windows_cannot_receive_is_refused_before_it_is_sent(self):
        async with controlled(small_lab()) as console:
            task = await console.carry_out(SetRole(VM, (("anti_affinity", "web\uffff"),)))
        assert task.phase is Phase.FAILED
        assert console.lab.commands.calls == []

    async def test_a_role_that_was_moved_just_before_a_drain_is_no_part_of_it(self):
        async with controlled(Lab.sized(nodes=3, machines=6)) as console:
            node = console.find(Role, "VM-0001").owner
            for command in (MoveRole(VM), PauseNode(node, drain=True)):
                assert (await console.carry_out(command)).phase is Phase.SUCCEEDED
        assert console.find(Role, "VM-0001").home == ""
        assert [role for role in console.state.all(Role) if role.home == node]

    async def test_many_operations_share_their_reads(self):
        async with controlled(Lab.sized(nodes=4, machines=60)) as console:
            roles = [role.id for role in console.state.all(Role) if role.name.startswith("VM-")]
            keys = [await console.begin(StopRole(role)) for role in roles]
            tasks = [await console.end(key, step_s=20) for key in keys]
            reads = [steps[0][1] for node in console.lab.nodes.values() for steps in node.calls]
        assert {task.phase for task in tasks} == {Phase.SUCCEEDED}
        assert {console.state.find(Role, role).state for role in roles} == {RoleState.OFFLINE}
        assert any(len(read.get("Group", ())) > 1 for read in reads if isinstance(read.get("Group"), list))
