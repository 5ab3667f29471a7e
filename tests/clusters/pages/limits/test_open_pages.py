"""Open pages and screens notice changed rights, changed tags and moved machines."""

import pytest
from asgiref.sync import sync_to_async
from django.utils import timezone

from clusters.live import consumers
from clusters.models import LimitedPermission
from tests.clusters.live.simulated_browser import Browser
from tests.clusters.live.test_sockets import closed, connect, next_message
from tests.clusters.pages.limits import people
from tests.clusters.pages.limits.oracle import Given
from tests.vms.pages.test_machine_screen import (
    FORBIDDEN,
    MACHINE,
    PATIENCE_SECONDS,
    close_code,
    connected,
    quick_checks,
    screen,
    ticket_of,
)

pytestmark = pytest.mark.django_db(transaction=True)
__all__ = ("connect", "quick_checks", "screen")

CHANGES = {
    "tag": lambda cluster: people.store(cluster, {MACHINE: ("db",)}),
    "node": lambda cluster: people.store(cluster, {}, {MACHINE: "ams-hv05"}),
    "expiry": lambda cluster: LimitedPermission.objects.update(expires_at=timezone.now()),
}


@sync_to_async
def limited(cluster, given=people.USE_WEB):
    people.store(cluster, {MACHINE: ("web",)}, {MACHINE: "ams-hv01"})
    return people.browser_of(people.user_with(given))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("change", CHANGES)
async def test_a_screen_closes_when_its_machine_leaves_the_limit(cluster, screen, change):
    client = await limited(cluster, Given("node", "ams-hv01", "use") if change == "node" else people.USE_WEB)
    first, second = await ticket_of(client), await ticket_of(client)
    async with connected(client, first) as browser:
        assert await browser.receive_from(PATIENCE_SECONDS) == b"RFB 003.008\n"
        await sync_to_async(CHANGES[change])(cluster)
        assert await close_code(browser) == FORBIDDEN
    async with connected(client, second) as browser:
        assert (await browser.receive_output(PATIENCE_SECONDS)).get("code") == FORBIDDEN


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("change", ["changed", "deleted"])
async def test_an_open_page_notices_a_changed_permission(cluster, connect, change):
    socket = await connect(await sync_to_async(Browser)(await limited(cluster), "/clusters/ams/roles/?chip=mine"))
    await socket.connect(PATIENCE_SECONDS)
    await next_message(socket, "at")
    permission = await LimitedPermission.objects.aget()
    if change == "deleted":
        await permission.adelete()
        assert await closed(socket) == consumers.FORBIDDEN
    else:
        permission.limit_value = "db"
        await permission.asave()
        assert await next_message(socket, "resync") == consumers.RESYNC
