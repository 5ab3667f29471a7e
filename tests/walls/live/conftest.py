from tests.fixtures.live import (  # noqa: F401
    administrator,
    client,
    cluster,
    console,
    consoles,
    empty_caches,
    notifications_without_time_limit,
    page,
    slug,
)
