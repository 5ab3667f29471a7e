"""Long updates are compressed for browsers that offer it. The library `websockets` reads them as a browser would."""

import pytest
from django.conf import settings
from websockets.extensions.permessage_deflate import ClientPerMessageDeflateFactory
from websockets.frames import Frame, Opcode
from websockets.sync.client import connect

from benchmarks.support.sockets import live_address
from clustermgr.server.web_server.websocket_messages import MIN_COMPRESSED_CHARACTERS, encode, encode_compressed

PATIENCE_SECONDS = 120
ROW = '<div class="row">Büro & Lager 漢 {}</div>'


@pytest.mark.parametrize("rows", [200, 20_000])
def test_each_long_message_can_be_read_without_the_earlier_ones(rows):
    text = "".join(map(ROW.format, range(rows)))
    wire = encode_compressed(text)
    reader = ClientPerMessageDeflateFactory().process_response_params([], [])
    payload = wire[{126: 4, 127: 10}.get(wire[1], 2) :]
    assert wire[0] == 0xC1  # the last part of a compressed text
    assert reader.decode(Frame(Opcode.TEXT, payload, rsv1=True)).data.decode() == text
    assert len(wire) < len(encode(text)) / 5


def test_a_short_message_is_not_compressed():
    text = "x" * (MIN_COMPRESSED_CHARACTERS - 1)
    assert encode_compressed(text) == encode(text)


@pytest.mark.thorough
def test_browsers_with_and_without_compression_receive_the_same_updates(console, slug):
    loaded, cookie = console.ask("load", slug=slug, nodes=3, roles=100), console.ask("session")["cookie"]
    path, message = live_address(console.port, f"/clusters/{slug}/roles/", cookie)

    def opened(**options):
        host = f"127.0.0.1:{console.port}"
        address, headers = f"ws://{host}{path}", {"Cookie": cookie}
        return connect(address, origin=f"http://{host}", additional_headers=headers, proxy=None, **options)

    def rows_at(browser, seq):
        while f"{loaded['cluster']}:bench:{seq}" not in (text := browser.recv(PATIENCE_SECONDS)):
            pass
        return text.count('role="row"')

    compresses = not settings.PLAIN_WEB_SERVER
    small_window = [ClientPerMessageDeflateFactory(server_max_window_bits=10)]
    with opened() as usual, opened(compression=None) as plain, opened(extensions=small_window) as limited:
        browsers = usual, plain, limited
        assert [bool(browser.protocol.extensions) for browser in browsers] == [compresses, False, False]
        for browser in browsers:
            browser.send(message)
            rows_at(browser, 1)
        for changes in (100, 30, 40):
            seq = console.ask("commit", cluster=loaded["cluster"], changes=changes)["seq"]
            assert min(rows_at(browser, seq) for browser in browsers) >= changes


@pytest.mark.parametrize("size", [0, 125, 126, 65535, 65536])
def test_a_message_has_the_frame_that_another_library_writes(size):
    assert encode("x" * size) == Frame(Opcode.TEXT, b"x" * size).serialize(mask=False)
