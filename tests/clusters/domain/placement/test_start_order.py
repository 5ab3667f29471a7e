"""Start order of roles in sets (C06, C07)."""

from datetime import UTC, datetime, timedelta

from clusters.domain.items import GroupSet
from clusters.domain.placement.start_order import may_start, providers_of, ready_at, roles_before

T0 = datetime(2026, 3, 4, tzinfo=UTC)
DATABASES = GroupSet("A", "A", ("sql1", "sql2"))
WEB = GroupSet("B", "B", ("web",), providers=("A",))


def at(**seconds: float) -> dict[str, datetime]:
    return {role: T0 + timedelta(seconds=value) for role, value in seconds.items()}


def test_a_set_is_ready_its_delay_after_the_last_start() -> None:  # C06
    assert ready_at(DATABASES, at(sql1=0, sql2=5), {}) == T0 + timedelta(seconds=25)


def test_a_set_is_not_ready_before_all_roles_have_started() -> None:
    assert ready_at(DATABASES, at(sql1=0), {}) is None


def test_a_set_can_be_ready_after_some_of_its_roles() -> None:
    one = GroupSet("A", "A", ("sql1", "sql2"), startup_count=1)
    assert ready_at(one, at(sql2=3), {}) == T0 + timedelta(seconds=23)


def test_a_count_above_the_number_of_roles_means_all() -> None:
    many = GroupSet("A", "A", ("sql1",), startup_count=9, startup_delay_s=0)
    assert ready_at(many, at(sql1=1), {}) == T0 + timedelta(seconds=1)


def test_the_trigger_online_waits_until_the_roles_are_online() -> None:
    online = GroupSet("A", "A", ("sql1", "sql2"), trigger="online", startup_delay_s=10)
    assert ready_at(online, at(sql1=0, sql2=0), at(sql1=40)) is None
    assert ready_at(online, {}, at(sql1=40, sql2=60)) == T0 + timedelta(seconds=70)


def test_a_dependent_role_starts_when_the_set_is_ready() -> None:
    began = at(sql1=0, sql2=0)
    assert not may_start("web", [DATABASES, WEB], began, {}, T0 + timedelta(seconds=19.9))
    assert may_start("web", [DATABASES, WEB], began, {}, T0 + timedelta(seconds=20))


def test_a_role_without_dependencies_starts_immediately() -> None:
    assert may_start("sql1", [DATABASES, WEB], {}, {}, T0)


def test_an_empty_set_delays_no_role() -> None:
    assert may_start("web", [GroupSet("A", "A"), WEB], {}, {}, T0)


def test_providers_of_providers_start_first() -> None:  # C07
    front = GroupSet("C", "C", ("lb",), providers=("B",))
    assert roles_before("lb", [front, WEB, DATABASES]) == ("sql1", "sql2", "web")


def test_a_circular_dependency_is_ignored() -> None:
    circle = [GroupSet("A", "A", ("a",), providers=("B",)), GroupSet("B", "B", ("b",), providers=("A",))]
    assert roles_before("a", circle) == ("b",)


def test_a_missing_provider_is_ignored() -> None:
    assert providers_of("web", [WEB]) == ()
