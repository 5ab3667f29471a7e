"""Copies stay apart from real clusters: their pages offer nothing else, and "all clusters" leaves them out."""

import re
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.urls import reverse

from clustermgr.bulk.forms.settings_sheet import SettingsSheet
from clustermgr.bulk.forms.sheet_lines import Destination
from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clustermgr.rehearsals.services import copies
from clustermgr.walls.models import Wall
from clusters.access import permissions
from clusters.domain.commands import RenameCluster
from clusters.domain.requests.scopes import Scope
from clusters.live import page_views
from clusters.models import Cluster, Copy, Operation, Role
from clusters.operations import services
from tests.clusters.live.page_updates import update_page
from tests.clusters.live.simulated_browser import Browser
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, SUPERUSER_ADDRESSES, address
from tests.fixtures.pages import cluster, pretend  # noqa: F401 (fixtures)
from tests.rehearsals.copies.originals import browser_of
from tests.support import sample_cluster, sample_incident
from tests.support.api_client import ApiClient
from vms.models import VirtualMachine

MACHINES = "/admin/vms/virtualmachine/"
LINK_TO_ORIGINAL = re.compile(
    r'<a [^>]*href="/clusters/ams/(rehearsals/)?(\?at=[^"]*)?">(<svg[^>]*><use[^>]*></svg>)?\w+ \w* ?the original'
)


@pytest.fixture
def root(db):
    return User.objects.create_superuser("root")


@pytest.fixture
def browser(root):
    return browser_of(root)


@pytest.fixture
def copy(cluster, root):  # noqa: F811
    """A copy with the objects of the original."""
    origin = Copy(original=cluster, original_name=cluster.name, taken_at=sample_cluster.NOON, setup="cluster nodes=2")
    added = copies.add_copy(origin, root, "Trial", "UTC")
    sample_cluster.store(added)
    return added


def named_clusters(html):
    return set(re.findall(r"(?<!/static)/clusters/([\w-]+)/", html)) - {"add"}


def search(browser, text, page):
    """Search as the dialog on this page does."""
    target = unescape(re.search(r'hx-get="(/find/[^"]*)"', browser.get(page).text)[1])
    separator = "&" if "?" in target else "?"
    headers = {"HX-Request": "true", "HX-Current-URL": f"http://testserver{page}"}
    return browser.get(f"{target}{separator}q={text}", headers=headers).text


@pytest.mark.thorough
def test_no_address_of_a_copy_offers_anything_on_another_cluster(copy, browser, root):
    for one in Cluster.objects.all():
        number = sample_incident.store(one, sample_incident.incident()).pk
    addresses = [address(name, "trial") for name in CLUSTER_ADDRESSES] + [reverse("incident", args=["trial", number])]
    addresses += [
        reverse(name, args=["trial", *args[1:]]) for name, args in SUPERUSER_ADDRESSES.items() if "ams" in args
    ]
    pages = 0
    for path in addresses:
        answer = browser.get(path, follow=True)
        html = "" if answer.streaming else answer.content.decode(errors="replace")
        assert named_clusters(LINK_TO_ORIGINAL.sub("", html)) <= {"trial"}, path
        if 'class="copy-band"' in html:
            pages += 1
            assert 'hx-get="/find/?copy=trial"' in html, path
        view = page_views.view_of(path, permissions.audience(root), "en")
        assert view is None or view.clusters == (copy.pk,), path
    assert pages > 30


@pytest.mark.thorough_variants
@pytest.mark.parametrize("text", ["", "shut down dc-02", "dc-0", "drain", "ams", "quorum"])
def test_the_search_finds_either_the_copy_or_the_real_clusters(copy, browser, text):
    assert named_clusters(search(browser, text, "/clusters/trial/roles/")) == {"trial"}
    assert named_clusters(search(browser, text, "/clusters/ams/roles/")) == {"ams"}
    assert "trial" not in named_clusters(search(browser, text, "/"))


@pytest.mark.slow
def test_the_page_of_results_and_a_disabled_copy_do_not_find_the_original(copy, browser):
    html = browser.get("/find/?q=shut down dc-02&copy=trial").text
    assert named_clusters(LINK_TO_ORIGINAL.sub("", html)) == {"trial"}
    assert "copy-band" in html
    registration.set_enabled(copy, False)
    assert not named_clusters(search(browser, "shut down dc-02", "/clusters/trial/connection/"))


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["do/stop-machine", "properties/"])
def test_a_dialog_names_its_cluster_on_a_page_of_another_one(copy, browser, path):
    services.add_cluster("utr", "hv-utr", "simulator")

    def title(page):
        headers = {"HX-Request": "true", "HX-Current-URL": f"http://testserver/clusters/{page}/roles/"}
        html = browser.get(f"/clusters/ams/{path}?kind=role&key=dc-02", headers=headers).text
        return re.search(r'id="dialog-title"[^>]*>\s*([^<]*)', html)[1]

    assert title("utr") == f"hv-ams: {title('ams')}"


@pytest.mark.slow
def test_a_failure_of_a_copy_is_on_no_page_about_all_clusters(copy, browser, root):
    Wall.objects.create(name="Room", slug="room")
    paths = ("/wall/room/", "/handover/", "/incidents/", "/clusters/ams/roles/", "/look-back/", "/")
    pages = [Browser(browser, path) for path in paths if path != "/look-back/"]
    sample_incident.store(copy, sample_incident.incident())
    sample_cluster.store(copy, without=("dc-01",))
    for page in pages:
        assert "trial" not in update_page(page, root).casefold(), page.address
    for path in paths[:-1]:
        assert (
            "trial"
            not in re.sub(
                '<option.*?</option>|id="link-trial"((?!badge).)*?</a>', "", browser.get(path).text
            ).casefold()
        ), path
    assert [shown for shown, _origin in browser.get("/clusters/ams/recordings/").context["copies"]] == [copy]
    start = browser.get("/")
    assert [row.slug for row in start.context["shown"].rows] == ["ams"]
    assert [shown for shown, _origin in start.context["copies"]] == [copy]
    assert len(browser.get("/incidents/?cluster=trial").context["incidents"].open) == 1


def test_a_wall_shows_a_copy_that_it_selects(copy, browser):
    Wall.objects.create(name="Course", slug="course", all_clusters=False).clusters.add(copy)
    assert "Trial (copy)" in browser.get("/wall/course/").text


@pytest.mark.slow
@pytest.mark.parametrize(("path", "model"), [(MACHINES, VirtualMachine), ("/admin/clusters/role/", Role)])
def test_lists_with_bulk_edits_have_a_copy_only_on_request(copy, browser, path, model):
    def listed(query):
        return {row.cluster.slug for row in browser.get(f"{path}?q=DC{query}").context["cl"].queryset}

    assert (listed(""), listed(f"&cluster__id__exact={copy.pk}")) == ({"ams"}, {"trial"})
    everything = {"action": "change-settings", "select_across": "1", "_selected_action": model.objects.first().pk}
    preview = browser.post(f"{path}?q=DC", {**everything, "index": "0"})
    assert preview.status_code == 200
    assert "Trial" not in preview.text


def test_files_of_settings_have_a_copy_only_on_request(copy, browser):
    assert "Trial" not in browser.get(f"{MACHINES}export/").text
    assert "hv-ams" not in browser.get(f"{MACHINES}export/?cluster__id__exact={copy.pk}").text
    clusters = list(Cluster.objects.all())
    for line, changed in (("DC-02,Trial,Low", ["trial"]), ("DC-02,ams,Low", ["ams"]), ("DC-02,,Low", [])):
        read = SettingsSheet(f"Name,Cluster,Startup priority\n{line}", Destination(clusters))
        assert [one.slug for one in read.selection] == changed


def test_programs_get_copies_with_a_mark(copy, root):
    api = ApiClient(root, Scope.READ)
    assert {one["id"]: one["is_copy"] for one in api.get("me").json()["clusters"]} == {"ams": False, "trial": True}
    assert [bool(one["copy_of"]) for one in api.get("clusters").json()["items"]] == [False, True]


@pytest.mark.slow
def test_a_copy_is_deleted_without_its_name_and_the_password(copy, browser):
    path = "/clusters/trial/connection/remove/"
    assert path in browser.get("/clusters/trial/").text
    assert path in search(browser, "remove copy", "/clusters/trial/")
    assert "Delete the copy Trial" in browser.get(path).text
    assert browser.post("/clusters/ams/connection/remove/").status_code == 422
    assert browser.post(path).status_code == 302
    assert [one.slug for one in Cluster.objects.all()] == ["ams"]


def test_a_name_that_was_taken_after_the_first_check_is_refused(copy, root):
    original = Cluster.objects.get(slug="ams")
    for attempt in (
        lambda: copies.add_copy(Copy(taken_at=sample_cluster.NOON), root, "TRIAL", "UTC"),
        lambda: registration.add(Registration("other", "trial", "simulator", {})),
        lambda: registration.rename(original, "trial", root),
        lambda: services.request(original, RenameCluster("trial"), root),
    ):
        with pytest.raises(services.Refused) as refused:
            attempt()
        assert refused.value.message.code == "cluster-name-in-use"
    assert sorted(one.name for one in Cluster.objects.all()) == ["Trial", "hv-ams"]
    assert not Operation.objects.exists()
