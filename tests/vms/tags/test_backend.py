"""What reaches the backend of a cluster whose tags the console keeps."""

from datetime import UTC, datetime
from unittest.mock import create_autospec

import pytest
from asgiref.sync import async_to_sync

from clustermgr.server.backend_table.real import with_access
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.contract.backend import Backend, Observation, Question, Refused
from clusters.contract.readonly import ReadOnly
from clusters.domain.values.unused_files import UNUSED_FILES
from clusters.models import Cluster
from vms.domain.commands import SetMachine
from vms.services.tags.backend import WithKeptTags

SETUP = "cluster observed name=A\nnode N1\nvm web on=N1 uuid=A1\n----\nok"
TAGS = (("tags", "shop"),)


@pytest.mark.parametrize("wrapper", [WithKeptTags, ReadOnly])
def test_a_wrapper_has_every_method_of_a_backend(wrapper):
    assert {name for name in vars(Backend) if not name.startswith("_")} <= vars(wrapper).keys()


@pytest.mark.parametrize("acts", [False, True])
async def test_a_question_and_its_answer_are_passed_on(acts):
    inner, question = create_autospec(Backend, instance=True), Question(UNUSED_FILES, files=("old.vhdx",))
    assert await with_access(inner, Cluster(pk=1), has_tags=False, acts=acts).ask(question) is inner.ask.return_value
    inner.ask.assert_awaited_once_with(question)


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("has_tags", [False, True])
def test_a_read_only_cluster_receives_no_command(has_tags):
    inner = create_autospec(Backend, instance=True)
    inner.observe.return_value = Observation(datetime.now(UTC), engine_from_setup(SETUP).state())
    backend = with_access(inner, Cluster(pk=1), has_tags=has_tags, acts=False)
    async_to_sync(backend.observe)("")
    async_to_sync(backend.submit)("tags", SetMachine("web", TAGS))
    async_to_sync(backend.cancel)("tags")
    others = {
        "notes": SetMachine("web", (*TAGS, ("notes", "Shop"))),
        "service": SetMachine("web", TAGS, monitored=(("Spooler", "on"),)),
        "missing": SetMachine("gone", TAGS),
    }
    for key, command in others.items():
        with pytest.raises(Refused):
            async_to_sync(backend.submit)(key, command)
    assert [call[0] for call in inner.method_calls] == ["observe"]
