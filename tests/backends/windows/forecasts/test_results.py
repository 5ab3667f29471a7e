"""A forecast from the state that Windows reports says what the lab's cluster then does."""

from functools import partial

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clusters.domain import commands
from clusters.domain.actions.cluster import stop_cluster_effects
from clusters.domain.actions.node_effects import drain_effects, stop_effects
from clusters.domain.commands import MoveRole, PauseNode
from clusters.domain.items import Disk, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from tests.backends.windows.following import Follower
from tests.backends.windows.forecasts.comparing import answer_of, both, forecast_of, id_of, power_failure, questions
from tests.backends.windows.lab_comparison import SCENARIOS, lab_of, steps
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab
from vms.domain.commands import LiveMigrate, QuickMigrate

CLUSTER = """cluster profile={version} nodes=4 memory=33g host_memory=512 witness=disk
csv vol1 on=N1
csv vol2 on=N2
vm db on=N1 memory=16g priority=high preferred=N1,N3
vm web1 on=N1 memory=4g apart=web
vm test on=N1 memory=6g priority=low offline=shut-down
vm manual on=N1 memory=2g priority=none
vm off on=N1 memory=8g state=off
vm saved on=N1 memory=8g state=saved
vm web2 on=N2 memory=4g apart=web csv=vol2
vm app on=N2 memory=12g csv=vol2
vm batch on=N3 memory=14g priority=low
vm mail on=N4 memory=20g
role files on=N1 type=file-server disk=data possible=N1,N4
----
ok
"""
SITUATIONS = {
    "healthy": "",
    "too little memory": "pause N3\npause N4",
    "a node is down": "fail power N4\nrun 5m",
    "roles wait for memory": "fail power N4\nrun 5m\nfail power N3\nrun 5m",
    "the witness has failed": "set witness share\nfail witness\nsettle\nstop-node N4\nrun 5m",
    "a node is isolated": "fail isolate N4\nrun 60s",
    "a node is drained": "pause N2 drain\nsettle",
    "access is redirected": "fail storage-path vol1@N3\nsettle",
    "a volume is offline": "take-offline vol2\nsettle",
    "rules": "add-rule a type=different-nodes roles=db,app strength=enforced\n"
    "add-rule b type=same-node roles=web1,test strength=enforced",
    "sites and start order": "set-site N1 N2 site=A\nset-site N3 N4 site=B\nadd-set first members=db\n"
    "add-set then members=web1,test after=first",
}
OF_LATER_VERSIONS = ("a node is isolated", "rules", "sites and start order")
CASES = [
    *(("2025", situation) for situation in SITUATIONS),
    *(("2012R2", situation) for situation in SITUATIONS if situation not in OF_LATER_VERSIONS),
    *((version, "healthy") for version in ("2016", "2019", "2022")),
]


def followed(version="2025", lines=""):
    lab = Lab.scenario(CLUSTER.format(version=version))
    follower = Follower(lab)
    lab.run(lines)
    follower.catch_up()
    return lab, follower.state


def codes(forecast):
    return [finding.code for finding in forecast.findings]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("version", "situation"), CASES)
def test_drains_moves_and_failures_end_as_predicted(version, situation):
    lab, state = followed(version, SITUATIONS[situation])
    moves = [(make, name, Role) for make in (LiveMigrate, QuickMigrate) for name in ("db", "web1")]
    for question in (*questions(state), *moves):
        predicted, actual = both(lab, state, *question)
        assert predicted == actual, question


@pytest.mark.slow
@pytest.mark.parametrize(
    ("make", "name", "kind"),
    [
        (commands.EvictNode, "N1", Node),
        (partial(commands.ShutDownNode, restart=True), "N1", Node),
        (commands.StopRole, "test", Role),
        (commands.RemoveRole, "files", Role),
        (commands.TakeDiskOffline, "vol2", Disk),
        (lambda _: commands.StopCluster(), "N1", Node),
    ],
)
def test_other_commands_end_as_predicted(make, name, kind):
    predicted, actual = both(*followed(), make, name, kind)
    assert predicted == actual


def test_a_drain_names_each_method_and_need_not_assume_possible_owners():
    lab, state = followed()
    forecast = forecast_of(state, PauseNode(id_of(state, "N1")), lab.engine.moment())
    methods = {outcome.name: outcome.method for outcome in forecast.outcomes}
    assert (methods["db"], methods["test"], methods["files"], methods["off"]) == ("live", "quick", "move", "owner")
    assert "forecast-assumes-owners" not in codes(forecast)


@pytest.mark.slow
def test_dialogs_count_the_same_roles_as_their_forecasts():
    """Windows also reports the groups of the cluster itself."""
    _lab, state = followed()
    node = Key(Node.kind, id_of(state, "N1"))
    assert drain_effects(state, node)[0] == say("drain-moves-roles", count=7)
    assert stop_effects(state, node)[0] == say("roles-fail-over", count=5)
    assert stop_cluster_effects(state, node)[0] == say("all-roles-stop", count=9)


@pytest.mark.slow
def test_the_move_of_a_role_whose_possible_owners_are_read_assumes_nothing():
    lab, state = followed()
    forecast = forecast_of(state, MoveRole(id_of(state, "files", Role)), lab.engine.moment())
    assert [outcome.target for outcome in forecast.outcomes] == [id_of(state, "N4")]
    assert not [code for code in codes(forecast) if "assumes" in code]


@pytest.mark.slow
def test_a_drain_in_progress_is_no_effect_of_another_command():
    lab, state = followed(lines="pause N2 drain\nrun 3s")
    forecast = forecast_of(state, MoveRole(id_of(state, "manual", Role)), lab.engine.moment())
    assert [outcome.name for outcome in forecast.outcomes] == ["manual"]
    assert {"forecast-in-progress", "forecast-assumes-targets"} <= set(codes(forecast))


@pytest.mark.slow
def test_forced_quorum_starts_the_roles_of_a_stopped_cluster():
    lab = Lab.scenario(CLUSTER.format(version="2025"))
    reader = LabReader(lab)
    reader.read_everything()
    lab.run("stop-cluster\nsettle")
    assert not reader.read_everything()
    predicted, actual = both(lab, reader.state, partial(commands.StartNode, force_quorum=True), "N1")
    assert predicted == actual
    assert predicted[0]["db"][0] == "starts"


def test_there_is_no_forecast_of_a_drain_until_memory_is_read():
    lab = Lab.sized(nodes=2, machines=2)
    reader = LabReader(lab)

    def reason():
        answer = answer_of(reader.state, power_failure(id_of(reader.state, "N1")), lab.engine.moment())
        return None if answer.state else (answer.messages[0].code, dict(answer.messages[0].params)["names"])

    reader.mirror.take(reader.reply_to(Read(Part.CLUSTER)))
    assert reason() == ("forecast-needs-memory-of-roles", lab.engine.facts.roles_on("N1")[0].name)
    reader.mirror.take(reader.reply_to(Read(Part.MACHINES)))
    assert reason() == ("forecast-needs-memory-of-nodes", "N2")
    reader.read(Read(Part.HOST, "N2"))
    assert reason() is None


@pytest.mark.slow
@pytest.mark.thorough_variants
@pytest.mark.parametrize("path", SCENARIOS, ids=lambda path: path.stem)
def test_the_simulator_continues_from_every_state_of_a_scenario(path):
    lab = lab_of(path, "2025")
    for number, reader in steps(lab):
        for make, name, kind in list(questions(reader.state))[:3]:
            answer = answer_of(reader.state, make(id_of(reader.state, name, kind)), lab.engine.moment())
            assert answer.state or answer.messages[0].code.startswith("forecast-needs-memory"), f"line {number}"
