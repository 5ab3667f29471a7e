"""Signing in at a real OpenLDAP server, and losing access there."""

import signal
import socket
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from pathlib import Path
from threading import Event

import pytest
from django.contrib.auth.models import Group, User
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.domain.directories import parse_server
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory import connection
from clustermgr.accounts.services.directory.problems import DirectoryError
from clustermgr.accounts.worker import directory as worker
from clusters.access import signin, tokens
from clusters.models import AuditEntry, CompanyAccount, GroupGrant, Secret, WrongTries
from tests.accounts.directories import people, relay
from tests.accounts.directories.openldap import OpenLdap
from tests.accounts.directories.people import (
    LOCAL_PASSWORD,
    WRONG,
    attempt,
    check_everybody,
    map_group,
    sign_in,
    steps,
    user_of,
)
from tests.accounts.directories.server import BASE, PASSWORD
from tests.support import stored_cluster
from tests.support.two_tiers import two_tiers
from tests.winlab.server import certificates

pytestmark = [pytest.mark.servers, pytest.mark.django_db]
ANNA, STAFF = f"cn=anna,{BASE}", f"cn=staff,{BASE}"
DOWN = "does not respond"


@pytest.fixture
def server(tmp_path):
    with OpenLdap(tmp_path) as running:
        running.add_group("staff", running.add_person("anna"))
        people.connect(running)
        map_group("CN=Staff, DC=example, DC=org")
        yield running


@pytest.fixture
def closed_port():
    """The address of a socket that refuses connections."""
    with socket.socket() as reserved:
        reserved.bind(("127.0.0.1", 0))
        yield f"127.0.0.1:{reserved.getsockname()[1]}"


def token_of(name):
    text = tokens.create(User.objects.get(username=name), "script", ["read"], timezone.now())[1]
    return Client(headers={"Authorization": f"Bearer {text}"})


def works(token):
    return token.get("/api/v1/clusters").status_code == 200


def is_signed_in(browser):
    return browser.get(reverse("sessions")).status_code == 200


def confirm(browser, password):
    """Create a token in a session whose password is too old, and return the page."""
    session = browser.session
    session[signin.PROVED_AT] -= 3600
    session.save()
    fields = {"name": "script", "days": "30", "scope": "read", "all_clusters": "yes", "password": password}
    return browser.post(reverse("token-new"), fields)


def test_all_forms_of_a_name_give_one_account(server):
    names = ("anna", "ANNA", "anna ", "anna@example.org", "Anna@Mail.Example", "EXAMPLE\\anna", "example.org\\anna")
    assert {str(sign_in(name)) for name in names} == {"anna"}
    with server.connection() as directory:
        entry = directory.search_s(ANNA, 0, attrlist=["entryUUID"])[0][1]
    assert CompanyAccount.objects.get().identifier == entry["entryUUID"][0].decode()


@pytest.mark.parametrize("name", ["*", "ann*", "anna)(uid=*", "\\61nna", "OTHER\\anna", "anna@other.org", "%s", "\\"])
def test_other_names_find_no_person(server, name):
    browser, page = attempt(name)
    assert (user_of(browser), WRONG in page) == (None, True)


def test_a_wrong_password_is_refused_and_counted(server):
    assert all(WRONG in attempt("anna", "wrong")[1] for _ in range(5))
    assert "Too many wrong passwords" in attempt("anna")[1]
    assert not CompanyAccount.objects.exists()


def test_an_empty_password_is_refused_although_the_server_accepts_it(server):
    with connection.Connection(parse_server(server.ldaps), server.authority.pem) as opened:
        opened.raw.simple_bind_s(ANNA, "")
        assert opened.refusal(ANNA, "")
    assert not Client().login(username="anna", password="")


def test_a_name_of_two_people_is_refused(server):
    server.change(STAFF, member=[ANNA, server.add_person("anna", "Anna Smith")])
    assert sign_in("anna") is None
    assert "Several people have this name" in steps(server, person="anna")[1]


def test_a_name_of_the_directory_never_opens_a_local_account(server):
    server.change(STAFF, member=server.add_person("admin"))
    assert sign_in("admin") is None
    assert "uid=admin" not in (server.folder / "log").read_text()
    for name in ("ADMIN", "admin@example.org"):
        user = sign_in(name)
        assert (user.username, user.is_superuser) == ("admin-2", False)


def test_the_account_follows_the_entry_and_not_its_name(server):
    first = sign_in("anna")
    renamed = server.rename(ANNA, "cn=smith")
    server.change(renamed, uid="smith")
    server.change(STAFF, member=[renamed, server.add_person("anna")])
    assert sign_in("smith") == first
    assert sign_in("anna").username == "anna-2"


def test_groups_in_groups_count_also_in_a_circle_and_with_special_characters(server):
    bert = server.add_person("bert", "Smít\\, Bert (100%)")
    inner = server.add_group("50% *", bert, f"cn=outer,{BASE}")
    map_group(server.add_group("outer", inner), "outer")
    map_group(server.add(f"cn=unix,{BASE}", objectClass="posixGroup", gidNumber="7", memberUid="bert"), "unix")
    map_group(server.add(f"cn=unique,{BASE}", objectClass="groupOfUniqueNames", uniqueMember=bert), "unique")
    assert {group.name for group in sign_in("bert").groups.all()} == {"outer", "unix", "unique"}


def test_a_person_without_a_mapped_group_learns_why_only_with_the_right_password(server):
    server.add_person("bert")
    assert WRONG in attempt("bert", "wrong")[1]
    assert "None of your groups has access" in attempt("bert")[1]
    assert not User.objects.filter(username="bert").exists()
    assert AuditEntry.objects.latest("pk").details["reason"] == f"no mapped group: cn=bert,{BASE}"


def test_referrals_are_not_followed(server, tmp_path_factory):
    with OpenLdap(tmp_path_factory.mktemp("other")) as other:
        other.add_person("bert")
        before = (other.folder / "log").read_text().count("ACCEPT")
        server.add(f"ou=far,{BASE}", objectClass=["referral", "extensibleObject"], ref=f"{other.starttls}/{BASE}")
        assert (sign_in("bert"), str(sign_in("anna"))) == (None, "anna")
        assert (other.folder / "log").read_text().count("ACCEPT") == before


def test_starttls_encrypts_before_any_password_is_sent(server):
    people.connect(server, servers=server.starttls)
    assert sign_in("anna")
    binds = [
        line for line in (server.folder / "log").read_text().splitlines() if "mech=" in line and "admin" not in line
    ]
    assert binds
    assert not [line for line in binds if line.endswith(" ssf=0")]


@pytest.mark.parametrize("scheme", ["ldaps", "starttls"])
@pytest.mark.parametrize(
    ("fault", "text"),
    [("authority", "not trusted"), ("system", "not trusted"), ("name", "not for 127.0.0.1"), ("age", "has expired")],
)
def test_no_password_goes_to_a_server_with_a_bad_certificate(tmp_path, scheme, fault, text):
    names = ["other.example" if fault == "name" else "127.0.0.1"]
    with OpenLdap(tmp_path, names, -1 if fault == "age" else 9) as server:
        trusted = {"authority": certificates.authority().pem, "system": ""}.get(fault, server.authority.pem)
        changes = {"servers": getattr(server, scheme), "ca_certificate": trusted}
        people.connect(server, **changes)
        assert DOWN in attempt("anna")[1]
        results, page = steps(server, **changes)
        assert (results, text in page) == ([True, False, None, None, None, None], True)
        assert 'BIND dn="cn=console' not in (tmp_path / "log").read_text()


@two_tiers("issuing", "sibling", "without-chain", "root")
def test_an_issuing_authority_counts_without_its_root(tmp_path, trusted, shown, is_accepted):
    with OpenLdap(tmp_path, shown=shown) as server:
        server.add_person("anna")
        people.connect(server, ca_certificate=trusted)
        assert (DOWN not in attempt("anna")[1]) is is_accepted
        assert steps(server, ca_certificate=trusted)[0][1] is is_accepted


def test_a_stopped_directory_is_not_a_wrong_password(server):
    server.stop()
    assert all(DOWN in attempt("anna")[1] for _ in range(7))
    assert not WrongTries.objects.filter(tries__gt=0).exists()
    assert str(sign_in("admin", LOCAL_PASSWORD)) == "admin"
    server.start()
    assert sign_in("anna")


def test_wrong_local_passwords_count_while_the_directory_is_stopped(server):
    server.stop()
    assert all(WRONG in attempt("admin", "wrong")[1] for _ in range(5))
    assert "Too many wrong passwords" in attempt("admin", "wrong")[1]


def test_attempts_while_the_directory_is_stopped_do_not_erase_wrong_ones(server):
    assert all(WRONG in attempt("anna", "wrong")[1] for _ in range(4))
    server.stop()
    assert DOWN in attempt("anna")[1]
    server.start()
    assert WRONG in attempt("anna", "wrong")[1]
    assert "Too many wrong passwords" in attempt("anna")[1]


@pytest.mark.timeout(60, method="thread")
@pytest.mark.parametrize("scheme", ["ldaps", "starttls"])
def test_a_server_that_hangs_is_given_up(server, scheme, monkeypatch):
    monkeypatch.setattr(connection, "LIMIT_SECONDS", 1)
    people.connect(server, servers=getattr(server, scheme))
    server.process.send_signal(signal.SIGSTOP)
    began = time.monotonic()
    assert DOWN in attempt("anna")[1]
    assert time.monotonic() - began < 20


@pytest.mark.timeout(60, method="thread")
def test_a_server_that_hangs_after_accepting_starttls_is_given_up(monkeypatch):
    pytest.importorskip("ldap")
    monkeypatch.setattr(connection, "LIMIT_SECONDS", 1)
    with socket.create_server(("127.0.0.1", 0)) as listener, ThreadPoolExecutor() as threads:
        opening = threads.submit(
            connection.Connection, parse_server(f"ldap://127.0.0.1:{listener.getsockname()[1]}"), ""
        )
        with listener.accept()[0] as client:
            client.recv(100)
            client.sendall(bytes.fromhex("300c02010178070a010004000400"))
            assert isinstance(opening.exception(20), DirectoryError)


@pytest.mark.parametrize("scheme", ["ldaps", "starttls"])
def test_a_connection_that_takes_time_works(server, scheme, monkeypatch):
    """On loopback, connections take no time. With a full queue, the system repeats the request after a second."""
    monkeypatch.setattr(connection, "LIMIT_SECONDS", 60)
    real = parse_server(getattr(server, scheme))
    with socket.create_server(("127.0.0.1", 0), backlog=0) as listener, ThreadPoolExecutor() as threads:
        slow = replace(real, port=listener.getsockname()[1])
        directory = Directory(servers=[str(slow)], ca_certificate=server.authority.pem, search_account=ANNA)
        with socket.create_connection(listener.getsockname()):
            opening = threads.submit(connection.connect, directory, PASSWORD)
            while f":{slow.port:04X} 02 " not in Path("/proc/net/tcp").read_text() and not opening.done():  # SYN_SENT
                time.sleep(0.01)
            listener.accept()[0].close()
        listener.settimeout(60)
        threads.submit(relay.copy, listener.accept()[0], real.port)
        with opening.result() as opened:
            assert not opened.refusal(ANNA, PASSWORD)


def test_the_next_server_is_used_if_one_is_down(server, closed_port):
    people.connect(server, servers=f"{closed_port}\n{server.ldaps}")
    assert sign_in("anna")


def test_people_confirm_with_their_own_password_also_under_another_name(server):
    server.add_person("admin-2", password="of-another-person")
    server.change(STAFF, member=[server.add_person("admin"), f"cn=admin-2,{BASE}"])
    browser = attempt("EXAMPLE\\admin")[0]
    assert "The password is wrong" in confirm(browser, "of-another-person").text
    server.stop()
    assert DOWN in confirm(browser, PASSWORD).text
    server.start()
    assert "ccon_" in confirm(browser, PASSWORD).text


REMOVALS = {
    "deleted": lambda server: server.delete(ANNA),
    "left the group": lambda server: server.change(STAFF, member=server.search_account),
    "locked": lambda server: server.change(ANNA, pwdAccountLockedTime="000001010000Z"),
    "expired": lambda server: server.change(ANNA, shadowExpire="1"),
    "replaced": lambda server: (server.delete(ANNA), server.add_person("anna")),
}


@pytest.mark.parametrize("removal", REMOVALS)
def test_a_removed_person_loses_sessions_and_tokens(server, removal):
    browser, token = attempt("anna")[0], token_of("anna")
    check_everybody()
    assert (is_signed_in(browser), works(token)) == (True, True)
    REMOVALS[removal](server)
    check_everybody()
    assert (is_signed_in(browser), works(token)) == (False, False)
    assert AuditEntry.objects.get(details__access="ended").way == "directory"
    assert str(sign_in("anna")) != "anna"


def test_leaving_one_group_takes_only_its_rights(server):
    cluster = stored_cluster.add()
    operators = server.add_group("operators", ANNA)
    GroupGrant.objects.create(group=map_group(operators, "operators"), cluster=cluster, tier=2)
    map_group(operators, "administrators", makes_superuser=True)
    browser, page = attempt("anna")[0], reverse("roles", args=[cluster.slug])
    user_of(browser).groups.add(Group.objects.create(name="own"))
    assert browser.get(page).status_code == 200
    server.delete(operators)
    check_everybody()
    assert browser.get(page).status_code == 404
    assert {group.name for group in user_of(browser).groups.all()} == {"readers", "own"}


def test_access_outlasts_an_outage_only_for_the_chosen_time(server):
    browser, token = attempt("anna")[0], token_of("anna")
    server.stop()
    CompanyAccount.objects.update(checked_at=timezone.now() - timedelta(minutes=55))
    check_everybody()
    assert (is_signed_in(browser), works(token)) == (True, True)
    assert "Check failed" in people.administrator().get(reverse("access-sign-in")).text
    CompanyAccount.objects.update(checked_at=timezone.now() - timedelta(minutes=61))
    check_everybody()
    assert (is_signed_in(browser), works(token)) == (False, False)
    server.start()
    check_everybody()
    assert (is_signed_in(browser), works(token), Directory.objects.get().problem) == (False, True, "")


@pytest.mark.parametrize("wrong", [{"base": f"ou=typo,{BASE}"}, {"group_base": "dc=typo"}, {"search_password": "typo"}])
def test_wrong_settings_remove_no_person(server, wrong):
    browser = attempt("anna")[0]
    people.connect(server, **wrong)
    check_everybody()
    assert is_signed_in(browser)
    assert Directory.objects.get().problem
    assert DOWN in attempt("anna")[1]
    assert steps(server, **wrong)[0] == [True, True, False, None, None, None]


def test_an_error_about_one_person_does_not_keep_others_from_being_removed(server, monkeypatch):
    server.change(STAFF, member=[ANNA, server.add_person("bert")])
    assert sign_in("bert")
    browser = attempt("anna")[0]
    server.delete(ANNA)
    monkeypatch.setattr(worker.accounts, "admit", lambda *arguments: 1 / 0)
    check_everybody()
    assert (is_signed_in(browser), Directory.objects.get().problem) == (False, "failed")


def test_one_process_checks_at_a_time_and_an_interrupted_check_stays_due(server):
    sign_in("anna")
    stop = Event()
    stop.set()
    assert [worker.check_if_due(stop), worker.check_if_due(), worker.check_if_due()] == [False, True, False]
    Directory.objects.update(claimed_at=timezone.now() - worker.INTERVAL)
    assert worker.check_if_due()


def test_the_test_shows_each_step_and_stores_nothing(server):
    GroupGrant.objects.create(group=Group.objects.get(name="readers"), tier=2)
    results, page = steps(server, person="ANNA", name="Other", search_password="")
    assert results == [True] * 6
    assert all(text in page for text in (ANNA, STAFF, "readers", "Operator", "valid until"))
    assert (Directory.objects.get().name, CompanyAccount.objects.count()) == ("Example", 0)


def test_the_test_names_the_step_that_fails(server, closed_port):
    server.add_group("other", server.add_person("bert"))
    assert steps(server, servers=closed_port)[0] == [False, None, None, None, None, None]
    assert "Use ldaps:// for port 636" in steps(server, servers=server.starttls.replace("ldap:", "ldaps:"))[1]
    assert steps(server, person="carl")[0] == [True, True, True, False, None, None]
    assert steps(server, person="bert")[0] == [True, True, True, True, True, False]


def test_the_password_of_the_search_account_is_never_shown_or_logged(server):
    assert PASSWORD not in people.administrator().get(reverse("directory")).text
    assert PASSWORD not in str(list(AuditEntry.objects.values()))
    assert PASSWORD.encode() not in bytes(Secret.objects.get().ciphertext)


def test_removing_the_directory_ends_access_and_connecting_it_again_keeps_accounts(server):
    browser = attempt("anna")[0]
    anna = user_of(browser)
    assert "1 person loses access" in people.administrator().get(reverse("directory-remove")).text
    people.administrator().post(reverse("directory-remove"))
    assert (is_signed_in(browser), sign_in("anna"), Secret.objects.count()) == (False, None, 0)
    people.connect(server)
    map_group(STAFF)
    assert sign_in("anna") == anna


@pytest.mark.timeout(60, method="thread")
def test_a_connection_that_hangs_in_its_handshake_can_be_closed(monkeypatch):
    pytest.importorskip("ldap")
    monkeypatch.setattr(connection, "LIMIT_SECONDS", 1)
    with socket.create_server(("127.0.0.1", 0)) as silent:
        address = parse_server(f"ldaps://127.0.0.1:{silent.getsockname()[1]}")
        with pytest.raises(DirectoryError), connection.Connection(address, "") as opened:
            opened.refusal("cn=anna", "password")


@pytest.mark.timeout(60, method="thread")
def test_the_library_itself_gives_up_an_address_that_does_not_answer(monkeypatch):
    """Only then can it try the other addresses of a name. A full queue drops requests for a connection."""
    pytest.importorskip("ldap")
    monkeypatch.setattr(connection, "LIMIT_SECONDS", 1)
    monkeypatch.setattr(connection, "call_within", lambda _seconds, function, *arguments: function(*arguments))
    with socket.create_server(("127.0.0.1", 0), backlog=0) as full:
        address = parse_server(f"ldap://127.0.0.1:{full.getsockname()[1]}")
        with socket.create_connection(full.getsockname()), pytest.raises(DirectoryError):
            connection.Connection(address, "")
