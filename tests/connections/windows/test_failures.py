"""Each failure in the wizard names its cause and its remedy."""

import pytest

from clustermgr.backends.windows.checks import access
from tests.connections.windows.wizard import fields, next_step, text
from tests.winlab.lab import USER


def assert_says(page, *parts):
    assert not [part for part in parts if part not in page], page


def test_a_stopped_winrm_service(wizard):
    wizard.first.stop_service()
    assert_says(text(wizard.node()), "The WinRM service is stopped", "Start-Service WinRM")
    assert next_step(wizard.get("certificate")) == "node"


def test_an_unknown_name(wizard):
    assert_says(text(wizard.node("hv9.contoso.test")), "The name hv9.contoso.test is not known", "add it to DNS")


@pytest.mark.parametrize("is_signed", [False, True])
def test_an_expired_certificate(wizard, windows, is_signed):
    wizard.first.renew_certificate(windows.authority if is_signed else None, valid_days=-3)
    day = wizard.first.certificate.public.not_valid_after_utc
    assert_says(text(wizard.node()), f"expired on {day.day} {day:%B %Y}", "Install a new server certificate")
    assert next_step(wizard.get("access")) == "node"


@pytest.mark.slow
def test_a_wrong_password_is_sent_once(wizard, windows):
    wizard.to_access()
    assert_says(text(wizard.access(password="wrong")), "the password is wrong", "enter the password again")
    assert_says(text(wizard.access(password="wrong", user=USER.lower())), "has already refused this password")
    assert next_step(wizard.answer("tests")) == "access"
    assert windows.total("refused_logons") == 1
    assert next_step(wizard.access()) == "members"


@pytest.mark.slow
def test_a_refused_password_is_tried_once_more_on_request(wizard, windows):
    wizard.to_access()
    again = fields(wizard.access(password="later"), "again")
    wizard.access(password="later", **again)
    again = fields(wizard.access(password="later", **again), "again")  # the same form is sent twice
    assert windows.total("refused_logons") == 2
    windows.password = "later"
    assert next_step(wizard.access(**again)) == "members"


@pytest.mark.slow
def test_a_password_that_changes_before_the_tests_is_refused_once_for_all_nodes(wizard, windows):
    wizard.to_tests()
    windows.password = "changed"
    assert_says(wizard.run_tests(), "Windows refused the account")
    assert next_step(wizard.answer("tests")) == next_step(wizard.answer("finish", name="LAB", anyway="on")) == "access"
    assert windows.total("refused_logons") == 1


@pytest.mark.slow
def test_an_old_powershell(wizard):
    wizard.first.powershell = "4.0"
    wizard.to_access()
    assert_says(text(wizard.access()), "has Windows PowerShell 4.0", "Install Windows Management Framework 5.1")


def test_a_missing_endpoint(wizard):
    wizard.first.powershell = "4.0"  # which cannot have one
    wizard.to_access()
    assert_says(text(wizard.access(session="endpoint")), "has no PowerShell endpoint WsfcConsole", "install.ps1")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("right", "remedy"),
    [("winrm", "Remote Management Users"), ("cluster", f"Grant-ClusterAccess -User '{USER}' -ReadOnly")],
)
def test_a_missing_right_on_the_first_node(wizard, right, remedy):
    wizard.first.denied = {right}
    wizard.to_access()
    assert_says(text(wizard.access()), f"{USER} may not", remedy)


@pytest.mark.slow
def test_the_tests_name_each_fault_with_its_node(wizard, windows):
    wizard.to_tests()
    first, second, third = windows.nodes.values()
    first.clock_offset_s, second.denied, third.powershell = 7200, {"hyperv", "logs"}, "4.0"
    assert_says(
        wizard.run_tests(),
        "Some tests failed",
        f"On N2, {USER} is not a member of Hyper-V Administrators",
        f"on N2, as an administrator: Add-LocalGroupMember -SID S-1-5-32-578 -Member '{USER}'",
        f"On N2, {USER} is not a member of Event Log Readers",
        "N3 has Windows PowerShell 4.0",
        "ahead of the console's",
        "w32tm /resync",
    )


def test_kerberos_says_what_it_needs(wizard, windows, monkeypatch):
    monkeypatch.setattr(access, "is_kerberos_installed", lambda: False)
    wizard.to_access()
    assert_says(text(wizard.access(authentication="kerberos")), "Kerberos is not installed", "libkrb5-dev")
    assert windows.total("logons") == 0
