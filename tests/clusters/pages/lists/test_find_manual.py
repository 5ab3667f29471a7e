"""The search finds sections of the manual."""

import re

import pytest

from clusters.domain.text.questions import MANUAL_TERMS
from clusters.presenters.documents.index import manual_index

RESET = "access#reset-a-forgotten-password-or-a-lost-second-factor"
NO_START = "machines#a-machine-fails-to-start-or-does-not-start-after-a-failover"
SIGN_IN = "sign-in#a-person-cannot-sign-in-with-a-local-sso-or-active-directory-account"


def results(client, text):
    response = client.get("/find/", {"q": text}, headers={"HX-Request": "true"})
    return [result.hit for group in response.context["groups"] for result in group.results]


def sections(client, text):
    urls = (re.sub(r"\?[^#]*", "", hit.href) for hit in results(client, text) if hit.language)
    return [url.removeprefix("/help/").replace("/#section-", "#").strip("/") for url in urls]


@pytest.mark.parametrize(
    ("text", "section"),
    [
        ("Kerberos", "windows#kerberos"),
        ("Docker", "container"),
        ("Prometheus", "monitoring#prometheus-and-grafana"),
        ("SMTP", "settings#mail-server-smtp"),
        ("Move blocked", "pacemaker-safety#failed-live-migrations-move-blocked"),
        ("restore", "backup"),
        ("SSO", "sign-in"),
        ("MFA", "sign-in#two-factor-authentication-2fa"),
        ("reverse proxy", "install#https-with-a-reverse-proxy-nginx"),
        ("dry-run", "api#dry-run"),
        ("service account", "api#service-accounts"),
        ("JEA endpoint", "windows#install-the-jea-endpoint"),
        ("Django admin", "bulk-edits"),
        ("ansible troubleshooting", "ansible#troubleshooting"),
        ("CLUSTERMGR_PROXIES", "settings#environment-variables"),
        ("retenti", "settings#retention"),
        ("Kerbreos", "windows#kerberos"),
        ("bewaartermijn", "settings#retention"),
        ("JEA-eindpunt installeren", "windows#install-the-jea-endpoint"),
        ("How do I reset the admin password?", RESET),
        ("azure witness", "clusters#configure-the-quorum-witness"),
        ("saml adfs", "sign-in"),
        ("wachtwoord vergeten", RESET),
        ("please forward syslog to QRadar", "audit-log#forward-to-syslog-or-a-siem"),
    ],
)
def test_the_first_section_answers_the_question(alice, text, section):
    assert sections(alice, text)[0] == section


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "section"),
    [
        ("how do I add a user", "access#add-a-user"),
        ("remove the demo clusters", "install#remove-the-demo-or-start-without-it"),
        ("system requirements", "install#system-requirements"),
        ("shut down the whole cluster for a power outage", "clusters#shut-down-and-start-the-whole-cluster"),
        ("revoke token", "api#revoke-a-token"),
        ("uninstall the console", "install#uninstall-the-console"),
        ("add a node", "clusters#add-a-node"),
        ("evict a node", "clusters#remove-evict-a-node"),
        ("cancel a migration", "actions#cancel-a-migration-or-another-operation"),
        ("colleague lost his phone and can't get past 2fa", RESET),
    ],
)
def test_a_task_of_the_first_week_has_its_section(alice, text, section):
    assert sections(alice, text)[0] == section


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("text", "section"),
    [
        ("restart a VM that hangs", "machines#restart-a-machine-that-hangs"),
        ("delete a VM", "machines#remove-or-delete-a-machine"),
        ("rename a VM", "machines#rename-a-machine"),
        ("make a disk bigger", "machines#make-a-disk-bigger"),
        ("vm won't start after failover", NO_START),
        ("VM will not start", NO_START),
        ("live migration is stuck", "actions#cancel-a-migration-or-another-operation"),
        ("delete a cluster", "clusters#remove-or-delete-a-cluster"),
        ("delete a disk", "clusters#remove-or-delete-a-disk"),
        ("delete a network", "clusters#add-or-delete-a-network"),
        ("delete an alert receiver", "alerts#remove-or-delete-an-alert-receiver"),
        ("database does not start after upgrade", "container#troubleshooting"),
        ("node keeps getting fenced", "alerts#a-node-keeps-getting-fenced-or-quarantined"),
        ("not getting alert emails", "alerts#you-are-not-getting-alerts-or-e-mails"),
        ("cluster shows unreachable but it's up", "clusters#a-cluster-is-up-but-shows-as-unreachable"),
        ("rotate the cluster password", "clusters#rotate-the-password-or-key-of-a-cluster"),
        ("colleague can't log in with AD account", SIGN_IN),
        ("console is slow", "monitoring#the-console-is-slow"),
        ("no emials when node fails", "alerts#you-are-not-getting-alerts-or-e-mails"),
        ("databse is down", "monitoring#the-database-is-down-status-503"),
        ("create the postgres database", "processes#create-the-postgresql-database"),
        ("RPO", "replication#how-old-is-a-replica-rpo"),
    ],
)
def test_a_symptom_has_its_section(alice, text, section):
    assert sections(alice, text)[0] == section


def test_the_listing_of_the_source_answers_no_question(alice):
    assert "architecture#the-tree" not in sections(alice, "who restarted this vm last night")[:3]


def test_a_section_is_listed_once_with_the_line_that_has_the_word(alice):
    [hit] = results(alice, "PgBouncer")
    assert (hit.name, hit.where) == ("Requirements for PostgreSQL and Redis", "High availability of the console")
    assert hit.note.startswith("A pooler such as PgBouncer must use its session mode")


def test_headings_come_before_text(alice):
    has_word = ["WinRM" in hit.name for hit in results(alice, "winrm")]
    assert has_word == [True, True, False, False, False, False]


def test_enter_opens_a_page_and_not_the_section_about_it(alice):
    first, *_, last = results(alice, "housekeeping")
    assert first.href == "/housekeeping/"
    assert last.href.startswith("/help/")


def test_the_page_of_results_has_the_sections_too(alice):
    page = alice.get("/find/", {"q": "kerberos"}).content.decode()
    assert re.search(r'href="/help/windows/#section-kerberos" lang="en"', page)


@pytest.mark.parametrize(
    "text", ['"kerberos', "kerberos*", "^kerberos:", "(kerberos OR", "-kerberos AND", "kerberos 🙂"]
)
def test_operators_of_the_index_are_ordinary_text(alice, text):
    assert sections(alice, text)[0] == "windows#kerberos"


@pytest.mark.parametrize("text", ["?!", "the", "xyzzy plugh", "k"])
def test_a_text_without_a_keyword_of_the_manual_finds_no_section(alice, text):
    assert sections(alice, text) == []


@pytest.mark.slow
def test_each_synonym_leads_to_a_term_that_the_manual_has():
    assert not [term for term in MANUAL_TERMS if not manual_index().scores([term])]


def test_a_pipe_of_a_command_is_no_border_of_a_table(alice):
    assert "| Set-AuthenticodeSignature" in results(alice, "Set-AuthenticodeSignature")[0].note


def test_the_name_of_a_machine_does_not_find_the_examples_that_use_it(alice):
    assert manual_index().scores(["sql-prod-01"])
    assert results(alice, "SQL-PROD-01")[0].name == "SQL-PROD-01"
    assert sections(alice, "SQL-PROD-01") == []


def test_a_full_list_gets_three_sections_at_its_end(alice):
    assert [hit.language for hit in results(alice, "cluster")] == [""] * 12 + ["en"] * 3
