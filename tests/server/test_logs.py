"""A repeated error does not fill the log."""

import logging

from clustermgr.server.log_filter import RepetitionFilter


def record(created, text="the disk is full"):
    made = logging.LogRecord("console", logging.ERROR, "", 0, "%s", (text,), None)
    made.created = created
    return made


def test_the_same_message_is_written_once_a_minute():
    repeated = RepetitionFilter()
    assert [second for second in range(121) if repeated.filter(record(second))] == [0, 60, 120]


def test_the_next_message_says_how_many_were_omitted():
    repeated, later = RepetitionFilter(), record(60)
    for second in range(60):
        repeated.filter(record(second))
    assert repeated.filter(later)
    assert later.getMessage() == "the disk is full (59 more since the last one)"


def test_other_messages_are_written():
    repeated = RepetitionFilter()
    assert repeated.filter(record(0))
    assert repeated.filter(record(1, "the network is down"))


def test_a_message_with_wrong_parameters_is_no_error():
    faulty = record(0)
    faulty.args = ("one", "too many")
    assert RepetitionFilter().filter(faulty)
