"""Sets up status walls and connects screens to them, as administrators do."""

from datetime import UTC, datetime

from django.contrib.auth.models import User

from clustermgr.walls.models import Wall
from clustermgr.walls.services import pairing, screens
from clustermgr.walls.services.pairing import Browser

INCHES = (55, 43, 65, 75, 86)


def connected(count: int, walls: int) -> list[tuple[str, str]]:
    """Connect so many new screens to new walls. Return the address and the cookie of each screen.

    Up to ten walls have different sizes or names of objects, so that the console has to render each of them.
    """
    user, _ = User.objects.get_or_create(username="bench", is_superuser=True)
    number = Wall.objects.count()
    shown = [
        Wall.objects.create(
            name=f"Wall {number + place}",
            slug=f"wall-{number + place}",
            inches=INCHES[place % len(INCHES)],
            masked=place % 2 == 1,
        )
        for place in range(walls)
    ]
    return [_connect(shown[place % walls], f"Screen {place}", user) for place in range(count)]


def _connect(wall: Wall, name: str, user: User) -> tuple[str, str]:
    now = datetime.now(UTC)
    key, code = pairing.show_code({}, Browser("127.0.0.1", "benchmark", "1920 × 1080"), now)
    pairing.approve(code, wall, name, user, now)
    return f"/wall/{wall.slug}/", f"{screens.cookie_name()}={key}"
