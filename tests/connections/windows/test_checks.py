"""The tests of the nodes of a Windows cluster, without the wizard."""

import asyncio

import pytest

from clustermgr.backends.windows.checks import report
from clustermgr.backends.windows.checks.access import WindowsAccess
from clustermgr.connections.presenters.windows_findings import CHECKS
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import say
from tests.winlab import ids
from tests.winlab.lab import READER, Lab


def problems(lab, options=None):
    """Return the failures and warnings by node, without those about the clock of the lab, which does not run."""

    async def password(name):
        return lab.password

    found = asyncio.run(WindowsAccess().tests(options or lab.options(), password))
    return {
        node: listed
        for node, findings in found.items()
        if (
            listed := [
                (finding.check, finding.verdict.value, finding.message.code)
                for finding in findings
                if finding.verdict in (AccessVerdict.FAILED, AccessVerdict.WARNING) and finding.check != "check-clock"
            ]
        )
    }


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("version", "german"), [("2012R2", False), ("2025", True)])
@pytest.mark.slow
def test_a_healthy_cluster_passes_and_keeps_no_session(winlab, version, german):
    lab = winlab(version, nodes=2, machines=1, german=german)
    assert problems(lab) == {}
    assert lab.total("sessions") == 0


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("options", "has_programs", "result"),
    [
        ({}, False, ("well", "check-role-operator")),
        ({}, True, ("well", "check-role-programs")),
        ({"user": READER}, True, ("well", "check-role-reader")),
        ({"user": READER, "acts": True}, True, ("warning", "windows-account-is-reader")),
        ({"endpoint": ""}, True, ("well", "check-role-full-access")),
        ({"endpoint": "", "user": READER}, True, ("well", "check-role-read-access")),
    ],
)
def test_the_role_of_the_account_is_named(winlab, options, has_programs, result):
    lab = winlab(nodes=1, machines=1)
    lab.has_programs = has_programs

    async def password(name):
        return lab.password

    role = asyncio.run(WindowsAccess().tests(lab.options(**options), password))["N1"][-1]
    assert (role.verdict.name.lower(), role.message.code, lab.commands.calls) == (*result, [])


@pytest.mark.slow
def test_only_one_node_reads_the_whole_cluster(windows):
    problems(windows)
    calls = [steps[0] for node in windows.nodes.values() for steps in node.calls]
    assert sum(parameters.get("Part") == ["Cluster"] for _name, parameters in calls) == 1


@pytest.mark.slow
def test_swapped_addresses_are_found(windows):
    options = windows.options()
    options["nodes"] |= {"N2": options["nodes"]["N3"], "N3": options["nodes"]["N2"]}
    swapped = [("check-identity", "failed", "check-other-computer")]
    assert problems(windows, options) == {"N2": swapped, "N3": swapped}


@pytest.mark.slow
def test_a_node_of_another_cluster_is_found(windows, winlab, monkeypatch):
    monkeypatch.setattr(ids, "CORE_GROUP", "\0other core")  # unlike real clusters, all labs have the same ids
    options = windows.options()
    options["nodes"]["N2"] = winlab(Lab.sized(name="OTHER", nodes=2, machines=0)).options()["nodes"]["N2"]
    assert problems(windows, options) == {"N2": [("check-identity", "failed", "check-other-cluster")]}


@pytest.mark.slow
def test_another_cluster_than_the_stored_one_is_found(windows):
    found = problems(windows, windows.options(cluster_id="00000099-0000-4000-8000-000000000000"))
    assert found == {node: [("check-identity", "failed", "check-cluster-differs")] for node in windows.nodes}


@pytest.mark.slow
def test_faults_of_the_endpoint_are_found(windows):
    first, second, third = windows.nodes.values()
    first.module_version, second.denied, third.endpoints = 0, {"hyperv"}, ()
    assert problems(windows) == {
        "N1": [("check-powershell", "failed", "windows-module-old")],
        "N2": [("check-hyper-v", "failed", "check-endpoint-right-missing")],
        "N3": [("check-powershell", "failed", "windows-endpoint-missing")],
    }


@pytest.mark.slow
def test_confirmed_certificates_warn_before_and_after_they_expire(windows):
    windows.nodes["N1"].renew_certificate(valid_days=-1)
    windows.nodes["N2"].renew_certificate(valid_days=10)
    assert problems(windows) == {
        "N1": [("check-certificate", "warning", "check-certificate-expired")],
        "N2": [("check-certificate", "warning", "check-certificate-expires")],
    }


def test_nodes_that_were_not_tested_in_time_have_not_passed(windows, monkeypatch):
    monkeypatch.setattr(report, "MAX_SECONDS", 0)
    assert problems(windows) == {node: [("check-logon", "failed", "check-too-slow")] for node in windows.nodes}


@pytest.mark.slow
def test_an_old_endpoint_is_a_warning(windows):
    windows.nodes["N2"].module_version = 1
    assert problems(windows) == {"N2": [("check-powershell", "warning", "windows-endpoint-old")]}


def test_nodes_with_the_same_problem_share_one_line_and_one_command():
    def lacks(node):
        message = say("check-logs-right-missing", node=node, user="console")
        return (AccessFinding("check-logs", AccessVerdict.FAILED, message),)

    ((problem,),) = (result.problems for result in CHECKS.results({node: lacks(node) for node in ("N1", "N2")}))
    assert problem.text.startswith("N1, N2: ")
    assert (problem.node, problem.command) == ("N1, N2", "Add-LocalGroupMember -SID S-1-5-32-573 -Member 'console'")


def test_a_node_that_was_not_tested_has_not_passed():
    verdicts = {"N1": AccessVerdict.WELL, "N2": AccessVerdict.SKIPPED}
    (result,) = CHECKS.results({node: (AccessFinding("check-logs", verdict),) for node, verdict in verdicts.items()})
    assert (result.word, result.figure) == ("Partly tested", "passed on 1 of 2 nodes")
