"""Actions without a dialog: a second click does nothing while the first is in progress."""

import re

from django.test import Client

from clusters.models import Operation

POSTS = re.compile(r"<button[^>]*hx-post=[^>]*/do/[^>]*>")


def test_a_second_click_is_ignored_during_the_first_request(alice: Client) -> None:
    buttons = POSTS.findall(alice.get("/clusters/ams/break/").content.decode())
    assert buttons
    assert all('hx-sync="this:drop"' in button for button in buttons)


def test_setting_the_clock_twice_is_one_operation(alice: Client) -> None:
    for _ in range(2):
        alice.post("/clusters/ams/do/set-clock?kind=cluster&key=self", {"speed": "10"})
    assert Operation.objects.count() == 1
