"""When the console stops relying on notifications, and when it relies on them again."""

from datetime import UTC, datetime
from time import monotonic

import pytest

from clustermgr.backends.windows.observing.delivery import BEATS_OF_GRACE, CHANGES_FOR_TRUST, Delivery
from clustermgr.backends.windows.reads import Part, Read, Reply
from clustermgr.backends.windows.tables import Table


def after(steps):
    """A step that begins with N is a read that finds the role on this node."""
    delivery = Delivery()
    for step in steps.split():
        if step == "subscribe":
            delivery.begin()
        elif step == "event":
            delivery.hear([{"EventObjectName": "WEB"}])
        elif step == "wait":
            for _ in range(BEATS_OF_GRACE):
                delivery.beat()
        else:
            tables = {"groups": Table("groups", ("Name", "State", "OwnerNode"), [["web", 0, step]])}
            delivery.compare(Reply(Read(Part.CLUSTER), tables, 1, datetime.now(UTC)), monotonic())
    return delivery


@pytest.mark.parametrize(
    ("steps", "is_unreliable"),
    [
        ("subscribe N1 N2 wait", True),
        ("subscribe event N1 N2 wait", True),
        ("subscribe N1 N2 wait event N1", True),
        ("subscribe N1 N1 wait", False),
        ("subscribe N1 event N2 wait", False),
        ("subscribe N1 N2 event wait", False),
        ("subscribe N1 subscribe N2 wait", False),
        ("subscribe N1 N2 wait" + " event N1 event N2" * (CHANGES_FOR_TRUST // 2), False),
    ],
)
def test_only_a_change_without_notification_ends_the_trust(steps, is_unreliable):
    assert after(steps).is_unreliable is is_unreliable


@pytest.mark.parametrize(
    ("name", "state", "owner", "is_unread"),
    [("WEB", 0, "N1", False), ("web", 1, "N1", True), ("web", 0, "N2", True), ("new", 0, "N1", True)],
)
def test_a_difference_needs_a_read_unless_one_has_shown_it(name, state, owner, is_unread):
    difference = {"EventObjectType": 3, "EventObjectName": name, "EventNewState": state, "EventNode": owner}
    assert after("subscribe event N1").is_unread(difference) is is_unread
