"""Changes that are written with Pacemaker's own programs: names in any language, long texts, repeated deletions."""

import asyncio
import os
import subprocess
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.executor import Executor
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state.anti_affinity import PREFERRED
from clusters.contract.backend import Refused
from clusters.contract.ssh.sessions import ENVIRONMENT
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import say
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from tests.backends.pacemaker.recordings import RecordedNode, text

DELETE = ("crm_resource", "--resource=vm1", "--meta", "--delete-parameter=is-managed")


class NodeWithPrograms(RecordedNode):
    """A node that runs Pacemaker's own programs on a copy of the configuration. With `newer`, deleting a parameter that
    is not set ends with code 105, as in Pacemaker 2.1.8 and later."""

    def __init__(self, file: Path, newer: bool = False) -> None:
        super().__init__("node1")
        self.file, self.newer = file, newer
        file.write_text(text("healthy.cib.xml"))

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        environment = {**os.environ, "CIB_file": str(self.file)}
        before = self.file.read_text()
        done = await asyncio.to_thread(
            subprocess.run,
            (*ENVIRONMENT, *argv),
            input=stdin,
            env=environment,
            capture_output=True,
            text=True,
            check=False,
        )
        unchanged = self.newer and "--delete-parameter" in " ".join(argv) and self.file.read_text() == before
        return Finished(105 if unchanged else done.returncode, done.stdout, done.stderr)


@needs_pacemaker
async def test_names_with_any_characters_are_written(tmp_path: Path) -> None:
    node = NodeWithPrograms(tmp_path / "cib.xml")
    executor = Executor({"node1": node})
    for argv in PREFERRED.write("vm1", "Büro, 東京", read_cib(text("healthy.cib.xml"))):
        await executor.change(argv, on_node="node1")
    assert read_cib(node.file.read_text()).definitions["vm1"].meta["console-apart"] == "Büro,東京"
    for argv in PREFERRED.write("vm1", "", read_cib(node.file.read_text())):
        await executor.change(argv, on_node="node1")
    assert "console-apart" not in read_cib(node.file.read_text()).definitions["vm1"].meta


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("names", ['Lager "Süd"', "Büro & Lager", "東京 <1>"])
async def test_a_value_that_would_make_the_configuration_unreadable_is_refused(names: str, tmp_path: Path) -> None:
    node = NodeWithPrograms(tmp_path / "cib.xml")
    executor, cib = Executor({"node1": node}), read_cib(text("healthy.cib.xml"))
    await executor.change_all(PREFERRED.write("vm1", "R&D, Büro", cib), "node1", 30)
    before = read_cib(node.file.read_text())
    assert before.definitions["vm1"].meta["console-apart"] == "R&D,Büro"
    with pytest.raises(Refused) as caught:
        await executor.change_all(PREFERRED.write("vm1", names, cib), "node1", 30)
    assert caught.value.message == say("text-damages-configuration", text=names)
    assert read_cib(node.file.read_text()) == before


@pytest.mark.slow
@needs_pacemaker
async def test_a_change_can_be_longer_than_a_command_line_argument(tmp_path: Path) -> None:
    node = NodeWithPrograms(tmp_path / "cib.xml")
    constraints = "".join(
        f'<rsc_location id="wish-{number}" rsc="vm1" node="node2" score="1"/>' for number in range(3000)
    )
    assert len(constraints) > 128 * 1024
    argv = ("cibadmin", "--modify", "--allow-create", "-o", "constraints", "--xml-text")
    await Executor({"node1": node}).change((*argv, f"<constraints>{constraints}</constraints>"), on_node="node1")
    assert len(read_cib(node.file.read_text()).locations_of("vm1")) > 3000


async def test_a_name_that_a_pacemaker_program_does_not_accept_is_refused_by_name() -> None:
    node = RecordedNode("node1")
    with pytest.raises(Refused) as caught:
        await Executor({"node1": node}).change(("crm_resource", "--cleanup", "--resource=Büro"), on_node="node1")
    assert (caught.value.message.code, dict(caught.value.message.params)) == ("name-not-ascii", {"name": "Büro"})
    assert node.calls == []


@needs_pacemaker
async def test_deleting_a_parameter_that_does_not_exist_succeeds(tmp_path: Path) -> None:
    executor = Executor({"node1": NodeWithPrograms(tmp_path / "cib.xml", newer=True)})
    await executor.change(DELETE, on_node="node1")


@needs_pacemaker
async def test_deleting_a_parameter_of_a_missing_resource_is_refused(tmp_path: Path) -> None:
    executor = Executor({"node1": NodeWithPrograms(tmp_path / "cib.xml", newer=True)})
    with pytest.raises(Refused):
        await executor.change([argument.replace("vm1", "ghost") for argument in DELETE], on_node="node1")


async def test_a_missing_object_is_an_error_for_all_other_programs() -> None:
    node = replace(RecordedNode("node1"), default=Finished(105, "", "No such device or address"))
    with pytest.raises(Refused):
        await Executor({"node1": node}).change(("crm_resource", "--cleanup", "--resource=vm1"), on_node="node1")
