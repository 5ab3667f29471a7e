"""Each result of a released test or example that differs today, with the reason why it must."""

from dataclasses import dataclass

from tests.released.clients.checkouts import RELEASED, TODAY


@dataclass(frozen=True)
class Difference:
    commit: str
    clients: tuple[str, ...]
    place: str  # a file of tests, or a page of the manual
    case: str  # a test, a case of a PowerShell script, or an example
    result: str  # a part of today's error
    reason: str


BOTH = (RELEASED, TODAY)
DIFFERENCES = (
    Difference(
        "a0be2a18",
        BOTH,
        "test_actions_api.py",
        "test_a_signed_webhook_receives_the_end_of_an_operation",
        "from clusters.alerts import addresses",
        "The test adds its webhook with inner modules, which have moved and are no stable Python names. "
        "The same test of 80b4ba48 adds it with their present names.",
    ),
    Difference(
        "a0be2a18",
        (TODAY,),
        "powershell/test_module.py",
        "our names win over an import; those that we lack stay real",
        "VM-0001 | Heartbeat | Live Migration | Management | ",
        "Since 1.3.0, Get-ClusterNetwork and names with their module lead to the console. Scripts rely on that "
        "to stay away from real clusters. The module of 1.2.0 has the former meaning.",
    ),
    Difference(
        "a0be2a18",
        (TODAY,),
        "powershell/test_module.py",
        "old data says so",
        "error old-data,Get-ConClusterNode",
        "Since 1.3.0, reading fails while a cluster does not answer. Scripts rely on that not to act on old data. "
        "-AllowOldData and the module of 1.2.0 give the former warning.",
    ),
    Difference(
        "6792e27e",
        BOTH,
        "powershell/test_versions.py",
        "test_an_upgrade_keeps_the_former_module_and_the_newest_is_the_default",
        "At index 0 diff: '0.1.0 1.4.0 1.5.0 ",
        "The test lists the installed folders, and each version adds one. "
        "Today's test of that name also imports the module as 1.4.0.",
    ),
    Difference(
        "a9e6d7ab",
        BOTH,
        "powershell/test_versions.py",
        "test_an_upgrade_keeps_the_former_module_and_the_newest_is_the_default",
        "At index 0 diff: '0.1.0 1.4.0 1.5.0 1.6.0 ",
        "The test lists the installed folders, and each version adds one.",
    ),
    Difference(
        "b2d0dc9e",
        BOTH,
        "powershell/test_versions.py",
        "test_an_upgrade_keeps_the_former_module_and_the_newest_is_the_default",
        "At index 0 diff: '0.1.0 1.4.0 1.5.0 1.6.0 1.7.0 ",
        "The test lists the installed folders, and each version adds one.",
    ),
)


def replace_cases_that_block(commit, clients, tree):
    """Replace a case whose different result would keep the rest of its script from running.

    1.3.0 has Stop-VM as its example of a command that the module refuses. Since 1.4.0 it stops the machine, and scripts
    rely on that. The script would then wait forever for a live migration of that machine.
    """
    if (commit, clients) == ("80b4ba48", TODAY):
        script = tree / "tests/clients/powershell/console.ps1"
        content = script.read_bytes()
        assert content.count(b"Stop-VM ") == 1
        script.write_bytes(content.replace(b"Stop-VM ", b"Restart-VM "))


def unexplained(commit, clients, places, errors):
    """Return the errors that are not listed, and the listed ones that are gone. `errors` has (place, case) as keys."""
    listed = {
        (one.place, one.case): one.result
        for one in DIFFERENCES
        if one.commit == commit and clients in one.clients and one.place.startswith(places)
    }
    new = [
        f"new: {place}: {case}: {error}"
        for (place, case), error in errors.items()
        if error and ((place, case) not in listed or listed[place, case] not in error)
    ]
    return new + [f"gone: {place}: {case}" for place, case in listed if not errors.get((place, case))]
