"""The error of a library is no description. Only the pages of the connection add it."""

import ssl
from types import SimpleNamespace

import pytest

from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.windows.options import Authentication
from clustermgr.backends.windows.remoting.causes import failure
from clusters.domain.messages import say
from clusters.presenters.words.sentences import sentence, sentence_with_original

EOF = "[SSL: UNEXPECTED_EOF_WHILE_READING] EOF occurred in violation of protocol (_ssl.c:1006)"


@pytest.mark.parametrize(
    ("error", "beginning"),
    [
        (ssl.SSLEOFError(8, EOF), "The connection to N1 was lost."),
        (ConnectionResetError(104, "Connection reset by peer"), "The connection to N1 was lost."),
        (ssl.SSLError(1, "[SSL: WRONG_VERSION_NUMBER] wrong version number"), "No encrypted connection"),
        (KeyError("RecordId"), "The console cannot read a reply of N1."),
    ],
)
def test_the_error_of_a_library_stays_beside_the_sentence(error, beginning):
    settings = SimpleNamespace(authentication=Authentication.NTLM)
    message = failure(error, SimpleNamespace(name="N1", host="n1", port=5986), settings).message
    assert sentence(message).startswith(beginning)
    assert str(error) not in sentence(message)
    assert sentence_with_original(message) == f"{sentence(message)} Original message: {error}"


def test_stored_messages_lose_their_raw_error_too():
    assert "SSL" not in sentence(say("windows-connection-lost", node="N1", reason=EOF))


def test_the_same_holds_for_the_xml_of_pacemaker():
    with pytest.raises(UnreadableOutput) as raised:
        read_monitor("<pacemaker-result")
    assert "line 1" not in sentence(raised.value.message)
    assert "line 1" in sentence_with_original(raised.value.message)
