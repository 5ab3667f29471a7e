"""The page Connection offers the endpoint, filled in for the cluster, and says when the installed one is old."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.utils import timezone

from clustermgr.backends.windows.endpoint.files import Endpoint, write_endpoint
from clustermgr.backends.windows.module_code import CURRENT_VERSION
from clustermgr.backends.windows.observing.source_status import SourceStatus
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.tables import parse_tables
from clusters.models import Cluster, Source
from clusters.presenters.lists.summary import contact_of
from tests.connections.windows.wizard import text
from tests.winlab import module

PAGE = "/clusters/lab/connection/endpoint/"
OPTIONS = {"nodes": {"N1": {"host": "127.0.0.1"}}, "user": "console@corp.example", "endpoint": "WsfcConsole"}


@pytest.fixture
def cluster(db):
    return Cluster.objects.create(slug="lab", name="lab", backend="windows", options=OPTIONS)


def test_the_form_begins_with_the_account_of_the_cluster(superuser, cluster):
    assert r'name="readers" value="corp.example\console"' in superuser.get(PAGE).content.decode()
    Cluster.objects.update(options=OPTIONS | {"acts": True})
    assert r'name="operators" value="corp.example\console"' in superuser.get(PAGE).content.decode()


def test_the_download_has_the_files_of_the_command(superuser, cluster, tmp_path):
    write_endpoint(tmp_path, Endpoint(r"CORP\O'Brien", r"CORP\Operators", r"CORP\wsfc$", with_programs=True))
    entered = {
        "readers": r" CORP\O'Brien",
        "operators": r"'CORP\Operators'",
        "account": r"CORP\wsfc$",
        "programs": "on",
    }
    archive = ZipFile(BytesIO(superuser.get(PAGE, entered).content))
    written = {str(path.relative_to(tmp_path)): path.read_bytes() for path in tmp_path.rglob("*.ps*")}
    assert {name: archive.read(name) for name in archive.namelist()} == written


def test_operators_need_no_readers(superuser, cluster):
    archive = ZipFile(BytesIO(superuser.get(PAGE, {"operators": r"CORP\console"}).content))
    assert b"WsfcReader" not in archive.read("WsfcConsole.pssc")


@pytest.mark.slow_variants
@pytest.mark.parametrize(("readers", "error"), [("", "Enter readers or operators."), ("console", "Enter the domain")])
def test_a_wrong_name_is_explained(superuser, cluster, readers, error):
    response = superuser.get(PAGE, {"readers": readers})
    assert response.status_code == 422
    assert error in response.context["form"].non_field_errors()[0]


def test_an_old_endpoint_is_named_until_it_is_replaced(superuser, cluster):
    status = SourceStatus(parse_options(OPTIONS))

    def errors_after(version):
        begin = f'{{"table":"begin","columns":["Module"],"rows":[[{version}]]}}'
        status.record_reply(Read(Part.GROUPS), parse_tables([begin], "begin"), "N1")
        return [source for source in status.sources(None) if source.error]

    (source,) = errors_after(CURRENT_VERSION - 1)
    error = {"code": source.error.code, "params": source.error.params}
    Source.objects.create(cluster=cluster, name=source.name, error=error, failing_since=timezone.now())
    assert contact_of(cluster).failing_since is None
    assert "The JEA endpoint on N1 is outdated" in text(superuser.get("/clusters/lab/connection/"))
    assert not errors_after(module.VERSION)
    assert module.VERSION == CURRENT_VERSION


@pytest.mark.parametrize(("choice", "roles"), [({}, 0), ({"shutdowns": "on"}, 2)])
def test_the_roles_see_shutdowns_only_on_request(superuser, cluster, choice, roles):
    archive = ZipFile(BytesIO(superuser.get(PAGE, {"readers": r"CORP\a", "operators": r"CORP\b", **choice}).content))
    assert sum(b"Get-WsfcShutdown" in archive.read(name) for name in archive.namelist() if ".psrc" in name) == roles
