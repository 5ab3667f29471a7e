"""The comparison with released versions notices each change of its list of differences."""

from tests.released.clients.checkouts import TODAY
from tests.released.clients.differences import DIFFERENCES, unexplained
from tests.released.clients.test_released_tests import errors_by_case

PLACE = "powershell/test_module.py"
LISTED = {(one.place, one.case): one.result for one in DIFFERENCES if (one.commit, one.place) == ("a0be2a18", PLACE)}
OLD_DATA = (PLACE, "old data says so")


def found(errors):
    return unexplained("a0be2a18", TODAY, ("powershell/",), errors)


def test_only_the_listed_differences_are_accepted():
    assert found(LISTED) == []
    assert found(LISTED | {(PLACE, "nodes"): "HV01"}) == [f"new: {PLACE}: nodes: HV01"]
    assert found(LISTED | {OLD_DATA: "another error"}) == [f"new: {PLACE}: old data says so: another error"]
    assert found(LISTED | {OLD_DATA: ""}) == [f"gone: {PLACE}: old data says so"]


def test_a_script_counts_as_its_failed_cases_only_if_it_has_reached_its_end():
    failed, test = "AssertionError: FAILED nodes\n  expected HV01\n  actual   HV02", f"tests/clients/{PLACE}::test_all"
    assert dict(errors_by_case({test: f"{failed}\n6 passed, 1 failed"})) == {(PLACE, "nodes"): "HV02"}
    assert dict(errors_by_case({test: failed})) == {(PLACE, "test_all"): failed}
