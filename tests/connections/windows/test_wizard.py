"""The wizard adds a Windows cluster: it finds the members from one node, and trusts only checked certificates."""

import pytest
from cryptography.hazmat.primitives.serialization import Encoding
from django.core.files.uploadedfile import SimpleUploadedFile
from django.views.debug import ExceptionReporter

from clustermgr.backends.windows.checks import access
from clustermgr.backends.windows.options import parse_options
from clustermgr.connections.presenters.windows_connection import grouped
from clusters.credentials import of_clusters as credentials
from clusters.models import Cluster
from tests.connections.windows.wizard import fields, next_step, text, thumbprint
from tests.winlab.lab import USER
from tests.winlab.server import certificates

PASSED = "All required tests have passed."


def finish(wizard):
    assert PASSED in wizard.run_tests()
    assert fields(wizard.get("finish"), "name") == {"name": "LAB"}
    assert wizard.answer("finish", name="LAB")["Location"] == "/clusters/lab/"
    return Cluster.objects.get()


def file_of(authority):
    return SimpleUploadedFile("authority.cer", authority.public.public_bytes(Encoding.DER))


@pytest.mark.slow
def test_a_cluster_is_added_with_confirmed_certificates_and_without_installation(wizard, windows, superuser):
    wizard.to_tests()
    cluster = finish(wizard)
    nodes = {
        name: {"host": node.full_name.lower(), "port": 5986, "fingerprint": node.certificate.fingerprint}
        for name, node in windows.nodes.items()
    }
    shown = {node.certificate.fingerprint: node.certificate.thumbprint.lower() for node in windows.nodes.values()}
    expected = windows.options(endpoint="", nodes=nodes, cluster_id=windows.view.cluster_id, thumbprints=shown)
    assert cluster.options == expected
    assert grouped(windows.nodes["N2"].certificate.thumbprint) in text(
        superuser.get(f"/clusters/{cluster.slug}/connection/")
    )
    assert (cluster.backend, credentials.decrypt(cluster, "password")) == ("windows", windows.password)
    assert windows.total("refused_logons") == 0


@pytest.mark.slow
def test_a_cluster_is_added_with_its_authority_and_the_endpoint(wizard, windows):
    pem = windows.sign_certificates()
    wizard.node()
    assert next_step(wizard.answer("certificate", how="authority", authority=file_of(windows.authority))) == "access"
    wizard.access(session="endpoint")
    assert next_step(wizard.members(confirms=False)) == "tests"
    settings = parse_options(finish(wizard).options)
    assert (settings.authority, settings.endpoint) == (pem, "WsfcConsole")
    assert [address.fingerprint for address in settings.nodes] == ["", "", ""]


@pytest.mark.slow
def test_http_is_offered_for_a_node_without_https(wizard, windows):
    for node in windows.nodes.values():
        node.start_service([5985])
    page = text(wizard.node())
    assert all(words in page for words in ("does not accept HTTPS", "winrm quickconfig -transport:https", "Use HTTP"))
    wizard.to_access(use_http="yes")
    wizard.access()
    wizard.members()
    settings = parse_options(finish(wizard).options)
    assert (settings.is_https, {address.port for address in settings.nodes}) == (False, {5985})


def test_no_logon_is_possible_before_the_certificate_is_checked(wizard, windows):
    wizard.node()
    other = thumbprint(windows.nodes["N2"])
    assert "The thumbprints differ" in text(wizard.answer("certificate", how="thumbprint", thumbprint=other))
    wrong = wizard.answer("certificate", how="authority", authority=file_of(certificates.authority("Other")))
    assert "does not prove that the certificate belongs to n1.contoso.test" in text(wrong)
    assert next_step(wizard.access()) == "certificate"
    assert windows.total("logons") == windows.total("refused_logons") == 0


@pytest.mark.slow
def test_no_password_goes_to_a_node_whose_certificate_changes_after_the_check(wizard, windows):
    wizard.to_access()
    wizard.first.renew_certificate()
    assert "has changed" in text(wizard.access())
    assert next_step(wizard.access()) == "certificate"
    assert windows.total("logons") == 0


@pytest.mark.slow
def test_members_with_unconfirmed_certificates_get_no_password(wizard, windows):
    wizard.to_access()
    wizard.access()
    assert "Certificate not confirmed yet: N2, N3." in text(wizard.members(confirms=False))
    assert "N2, N3: No trusted authority has signed the certificate of the node" in wizard.run_tests()
    assert windows.nodes["N2"].logons == windows.nodes["N3"].logons == 0


@pytest.mark.slow
def test_a_member_whose_name_is_not_known_gets_another_address(wizard, windows, dns):
    del dns["n3.contoso.test"]
    wizard.to_access()
    wizard.access()
    assert "The name n3.contoso.test of N3 is not known" in text(wizard.get("members"))
    address = windows.nodes["N3"].address
    assert next_step(wizard.members(N3=f" HTTPS://{address}:5986/wsman")) == "members"  # its certificate is new
    assert next_step(wizard.members()) == "tests"
    assert finish(wizard).options["nodes"]["N3"]["host"] == address


@pytest.mark.slow
def test_members_that_are_down_or_left_out_are_warnings(wizard, windows):
    windows.run("fail power N3\nsettle")
    windows.nodes["N3"].stop_service()  # without power it would not answer, which takes long
    wizard.to_access()
    wizard.access()
    assert next_step(wizard.members(N2="")) == "tests"
    page = wizard.run_tests()
    assert all(words in page for words in ("No test has failed, but some", "N2 has no address", "N3 is down"))


@pytest.mark.slow
def test_the_name_of_the_cluster_is_only_used_to_find_the_nodes(wizard, dns):
    dns["lab.contoso.test"] = wizard.first.address
    wizard.to_access(address="LAB.contoso.test")
    wizard.access()
    assert wizard.draft.nodes()["N1"] == {
        "host": "n1.contoso.test", "port": 5986, "fingerprint": wizard.first.certificate.fingerprint,
    }  # fmt: skip


@pytest.mark.slow
def test_members_of_a_node_that_was_entered_by_its_address_get_the_domain_of_the_cluster(wizard):
    wizard.to_access(address=wizard.first.address)
    wizard.access()
    hosts = [node["host"] for node in wizard.draft.nodes().values()]
    assert hosts == [wizard.first.address, "n2.contoso.test", "n3.contoso.test"]


@pytest.mark.slow
def test_the_password_is_in_no_page_session_or_log(wizard, windows, caplog):
    caplog.set_level("DEBUG")
    wizard.to_access()
    pages = [wizard.access(user="a|b"), wizard.access(session="endpoint", endpoint="Missing")]
    assert next_step(wizard.access(password="")) == "members"  # it need not be typed again
    pages += [wizard.get(step) for step in ("access", "members", "tests", "finish")]
    everything = [*(page.content.decode() for page in pages), str(dict(wizard.browser.session)), caplog.text]
    assert not [found for found in everything if windows.password in found]


@pytest.mark.slow
def test_the_password_is_in_no_error_report(wizard, windows, monkeypatch):
    monkeypatch.setattr(access, "membership", lambda tables: 1 / 0)
    wizard.to_access()
    wizard.browser.raise_request_exception = False
    failed = wizard.access()
    report = ExceptionReporter(failed.wsgi_request, *failed.exc_info).get_traceback_html()
    assert "ZeroDivisionError" in report
    assert windows.password not in report


@pytest.mark.slow
def test_another_first_node_needs_the_password_again(wizard, windows):
    wizard.to_tests()
    wizard.first = windows.nodes["N2"]
    wizard.to_access()
    before = windows.total("logons")
    assert "Enter the password of the account." in text(wizard.access(password=""))
    assert windows.total("logons") == before


@pytest.mark.slow
def test_failed_tests_need_a_confirmation(wizard, windows):
    wizard.to_tests()
    assert "Select this check box" in text(wizard.answer("finish", name="LAB"))
    added = wizard.answer("finish", name="LAB", anyway="on", acts="yes", self_test="on")
    assert added["Location"] == "/clusters/lab/self-test/"
    assert Cluster.objects.get().options["acts"] is True


@pytest.mark.parametrize("step", ["certificate", "access", "members", "tests", "finish"])
def test_later_steps_lead_to_the_first_open_one(superuser, step):
    superuser.post("/clusters/add/", {"backend": "windows"})
    assert next_step(superuser.post(f"/clusters/add/{step}/", {"user": USER})) == "node"


def test_windows_is_preselected_with_its_steps_until_another_type_is_chosen(superuser):
    page = superuser.get("/clusters/add/")
    assert 'value="windows" checked' in page.text
    assert [step.name for step, _url, _is_done in page.context["steps"]][:3] == ["kind", "node", "certificate"]
    superuser.post("/clusters/add/", {"backend": "pacemaker"})
    assert 'value="pacemaker" checked' in superuser.get("/clusters/add/").text
