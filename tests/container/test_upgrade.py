"""The volumes of the containers of 1.6.0, with PostgreSQL 15, open whole (docs/run/container.md).

The tests of the installation with Compose follow one another.
"""

import os
import re
import shutil

import pytest

from tests.container.conftest import BASE, IMAGE, NAMES, TAG, build, debian
from tests.container.installation import PROCESSES, started
from tests.container.programs import SECONDS, attempt, is_healthy, run
from tests.container.visits import NODES, pause_a_node, pause_without_open_pages, shows_paused, sign_in, wait_for_page
from tests.processes.waiting import wait_until
from tests.support.source_code import ROOT

pytestmark = [pytest.mark.container, pytest.mark.timeout(3600)]

OLD_BASE, OLD_TAG = "localhost/clustermgr-test-base:bookworm", "test-1.6.0"
ON_DEBIAN_12 = "test-debian-12"
SECRET = "only-a-sample"
SECRETS = "from clusters.credentials import stored_secrets; print(stored_secrets.{})"
TABLES = "SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1"
EXPORT = re.search(r"^podman-compose run .*database/export$", (ROOT / "docs/run/container.md").read_text(), re.M)[0]


def check_out(commit, folder):
    """Write the files of a commit into a new folder, and return it. This needs the whole history."""
    folder.mkdir()
    archive = folder.with_suffix(".tar")
    run("git", "-C", str(ROOT), "archive", f"--output={archive}", commit)
    run("tar", "--extract", f"--file={archive}", f"--directory={folder}")
    return folder


@pytest.fixture(scope="module")
def released(checkout, tmp_path_factory):
    """A checkout of 1.6.0 with its images. Asked for before the network is private, because a build downloads."""
    folder = check_out("b2d0dc9e", tmp_path_factory.mktemp("released") / f"clustermgr-old-{os.getpid()}")
    for target, name in NAMES.items():
        build(folder, target, f"{name}:{OLD_TAG}", debian(OLD_BASE))
    build(checkout, "database", f"{NAMES['database']}:{ON_DEBIAN_12}", OLD_BASE)
    return folder


@pytest.fixture(scope="module")
def installation(released, checkout, private_network):
    """An installation that has run with 1.6.0 and is stopped. Its checkout is updated, but not its images."""
    with started(released, OLD_BASE, OLD_TAG) as installation:
        installation.admin = installation.sign_in()
        installation.paused = pause_without_open_pages(installation.admin)
        installation.execute("console-1", "clustermgr", "shell", "-c", SECRETS.format(f"save('mail', {SECRET!r})"))
        installation.compose("stop", *PROCESSES)
        installation.contents = contents(installation)
        installation.compose("down")
        shutil.copy(checkout / "compose.yaml", released)
        shutil.copytree(checkout / "container", released / "container", dirs_exist_ok=True)
        yield installation


def sql(installation, query):
    return installation.execute("database", "psql", "-U", "console", "-Atc", query)


def contents(installation):
    """Return the number and a digest of the rows of each table, and the value of each sequence."""
    digest = "count(*), md5(string_agg(md5(t::text), '' ORDER BY md5(t::text)))"
    tables = sql(installation, TABLES).splitlines()
    queries = [f"SELECT '{table}', {digest} FROM {table} t" for table in tables]  # noqa: S608 (our own tables)
    sequences = sql(installation, "SELECT sequencename, last_value FROM pg_sequences")
    return sorted([*sql(installation, " UNION ALL ".join(queries)).splitlines(), *sequences.splitlines()])


def in_database_image(installation, tag, *command):
    volume = f"--volume={installation.folder.name}_database:/var/lib/database"
    return attempt("podman", "run", "--rm", "--network=none", volume, f"{NAMES['database']}:{tag}", *command)


def start_database(installation, tag):
    installation.choose_images(BASE, tag)
    installation.compose("up", "-d", "--no-deps", "database")
    is_ready = "podman", "exec", installation.container("database"), "pg_isready", "--host=127.0.0.1"
    wait_until(lambda: attempt(*is_ready).returncode == 0, "the database accepts connections", SECONDS)


def export(installation, tag):
    installation.choose_images(BASE, tag)
    done = attempt("sh", "-c", EXPORT, folder=installation.folder)
    return done.stdout + done.stderr


def assert_refused(installation, tag, reason):
    before = in_database_image(installation, tag, "ls", "/var/lib/database").stdout
    refused = in_database_image(installation, tag, "start")
    assert refused.returncode != 0
    assert reason in refused.stderr
    assert in_database_image(installation, tag, "ls", "/var/lib/database").stdout == before


def test_without_an_export_no_empty_database_is_created(installation):
    assert "the only database" in in_database_image(installation, TAG, "discard", "15").stderr
    assert_refused(installation, TAG, "the volume has the data of PostgreSQL 15, without a current export")
    assert "To export the data of PostgreSQL 15, use an image of that version" in export(installation, TAG)


def test_debian_12_still_works_as_the_base_and_outdates_an_earlier_export(installation):
    assert "is exported" in export(installation, ON_DEBIAN_12)
    start_database(installation, ON_DEBIAN_12)
    assert contents(installation) == installation.contents
    assert "The database is running" in export(installation, ON_DEBIAN_12)
    installation.compose("down")
    assert_refused(installation, TAG, "without a current export")


def test_after_the_export_everything_is_there(installation):
    assert "is exported" in export(installation, OLD_TAG)
    start_database(installation, TAG)
    assert sql(installation, "SHOW server_version").startswith("17.")
    assert contents(installation) == installation.contents
    installation.compose("down")

    installation.up()
    wait_for_page(installation.admin)  # still signed in
    assert shows_paused(installation.admin.get(NODES), installation.paused)
    assert pause_a_node(installation.admin)
    read = SECRETS.format("read('mail')")
    assert installation.execute("console-1", "clustermgr", "shell", "-v0", "-c", read) == SECRET
    installation.execute("console-1", "clustermgr", "checkaudit")
    installation.compose("down")


def test_after_a_return_to_the_old_images_neither_data_is_chosen_silently(installation):
    assert_refused(installation, ON_DEBIAN_12, "data of PostgreSQL 17 that its data of PostgreSQL 15 does not include")
    start_database(installation, OLD_TAG)
    assert contents(installation) == installation.contents
    installation.compose("down")
    assert_refused(installation, TAG, "data of PostgreSQL 15 that its data of PostgreSQL 17 does not include")

    assert "it stays in /var/lib/database/17.discarded-" in in_database_image(installation, TAG, "discard", "17").stdout
    assert "is exported" in export(installation, OLD_TAG)
    start_database(installation, TAG)
    assert contents(installation) == installation.contents
    installation.compose("down")


def test_without_the_old_data_the_old_image_creates_no_empty_database(installation):
    assert "is deleted" in in_database_image(installation, TAG, "discard", "15").stdout
    assert "the only database" in in_database_image(installation, TAG, "discard", "17").stderr
    assert_refused(installation, OLD_TAG, "/var/lib/database/15")
    start_database(installation, TAG)
    assert contents(installation) == installation.contents
    installation.compose("down")


@pytest.mark.usefixtures("released", "private_network")
def test_the_volume_of_one_container_with_sqlite_needs_no_step():
    name = f"clustermgr-old-{os.getpid()}"

    def start(image):
        options = "--publish=127.0.0.1:8000:8000", f"--volume={name}:/var/lib/console"
        run("podman", "run", "--detach", "--replace", "--name", name, *options, image)
        wait_until(lambda: is_healthy(name), "the container is healthy", SECONDS)

    def secrets(call):
        return run("podman", "exec", name, "clustermgr", "shell", "-v0", "-c", SECRETS.format(call))

    try:
        start(f"{NAMES['console']}:{OLD_TAG}")
        admin = sign_in("http://127.0.0.1:8000", run("podman", "exec", name, "cat", "administrator-password"))
        node = pause_without_open_pages(admin)
        secrets(f"save('mail', {SECRET!r})")
        run("podman", "stop", "--time=30", name)
        start(IMAGE)
        assert shows_paused(admin.get(NODES), node)
        assert secrets("read('mail')") == SECRET
    finally:
        attempt("podman", "rm", "--force", "--time=0", name)
        attempt("podman", "volume", "rm", name)
