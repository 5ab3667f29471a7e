"""A scenario gives the same pages on a simulated cluster and through the lab, apart from what Windows does not report.

Every scenario is compared on the overview, the wall, the board and the lists of roles and disks. Some are compared on
all pages.
"""

import re

import pytest

from tests.backends.windows.lab_comparison import SCENARIOS, VERSIONS, differences, lab_of
from tests.backends.windows.pages.permitted import OTHER_INCIDENTS, OTHER_MOVES, UNANNOUNCED, unexplained

GUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", re.IGNORECASE)
IN_CI = ("C01-lost-storage-link-redirects", "D01-two-run-and-the-third-waits", "INCIDENT-a-network-that-fails")
THOROUGH = {
    *IN_CI, "P12-a-preferred-owner-that-is-set-later", "Q03-two-nodes-and-witness-lose-one",
    "INCIDENT-a-role-that-fails",
}  # fmt: skip
"""The scenarios after which more pages are compared."""
VOLUME_PATH = re.compile(r"Volume\{[^}]+\}(?=\S* is on no volume of the cluster)")
"""A volume outside the cluster has no other name."""


def cases():
    """CI runs a few scenarios, each in one version. `make full` runs all of them in all versions."""
    for path in SCENARIOS:
        for version in VERSIONS:
            is_early = path.stem in IN_CI and version == VERSIONS[IN_CI.index(path.stem) % len(VERSIONS)]
            marks = pytest.mark.slow if is_early else pytest.mark.thorough
            yield pytest.param(path, version, marks=marks, id=f"{path.stem}-{version}")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("path", "version"), [*cases()])
def test_a_scenario_gives_the_same_pages(twins_after, path, version):
    lab = lab_of(path, version)
    if lab is None:
        pytest.skip("this version cannot have the cluster")
    twins = twins_after(lab)
    if not twins.follower.is_current:
        pytest.skip("no node answers for the cluster")
    consoles = twins.simulated, twins.windows
    simulated, windows = (console.pages(is_thorough=path.stem in THOROUGH) for console in consoles)
    is_unannounced = any(line.verb in UNANNOUNCED for block in lab.script.blocks for line in block.lines)
    wrong, same = unexplained(
        simulated,
        windows,
        twins.simulated.reasons() | twins.windows.reasons(),
        [(found.field, found.name) for found in differences(lab.engine.state(), twins.follower.state)],
        has_other_incidents=is_unannounced or path.stem in OTHER_INCIDENTS,
    )
    assert bool(wrong) is ((path.stem, version) in OTHER_MOVES), "\n".join(wrong)
    assert same
    shown = [line for title, lines in windows.items() for line in lines if "event" not in title]
    assert not [line for line in shown if GUID.search(VOLUME_PATH.sub("", line))]
