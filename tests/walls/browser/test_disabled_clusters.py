"""An open wall follows when its clusters are disabled and enabled."""

import pytest
from playwright.sync_api import expect

from tests.support.console_process import Console

pytestmark = [pytest.mark.browser, pytest.mark.thorough]


@pytest.fixture
def console(tmp_path):
    with Console(tmp_path).prepare().serve() as own:
        yield own


def test_the_notice_comes_and_goes_also_for_the_last_cluster(sign_in, console):
    console.manage("shell", "-c", "Wall.objects.create(name='All', slug='all', all_clusters=True)")
    page = sign_in()
    page.goto("/wall/all/")
    answer = page.locator("#wall-answer")
    for slugs, notice in ((["utrecht"], "1 cluster is disabled."), (["utrecht", "amsterdam"], "2 clusters are")):
        console.manage("shell", "-c", f"Cluster.objects.filter(slug__in={slugs}).update(enabled=False)")
        expect(answer).to_contain_text(notice)
        console.manage("shell", "-c", "Cluster.objects.update(enabled=True)")
        expect(answer).not_to_contain_text("disabled", timeout=20_000)
