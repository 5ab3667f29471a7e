"""A display that starts before the console gets an error from nginx, and has to try again by itself."""

import ssl
from urllib.error import HTTPError
from urllib.request import urlopen

import pytest

from tests.servers.proxy import HOST, SECONDS, SITE, nginx
from tests.support.free_ports import free_port
from tests.support.source_code import ROOT

pytestmark = pytest.mark.servers


@pytest.mark.usefixtures("only_this_computer")
@pytest.mark.parametrize(("path", "refresh"), [("/wall/", "10"), ("/wall/noc/", "10"), ("/walls/", None), ("/", None)])
def test_only_the_error_page_of_a_wall_reloads(tmp_path, path, refresh):
    with nginx(tmp_path, SITE.replace("127.0.0.1:8000", f"127.0.0.1:{free_port()}")) as proxy:
        trust = ssl.create_default_context(cafile=proxy.certificate)
        with pytest.raises(HTTPError) as refused:
            urlopen(f"https://{HOST}:{proxy.https}{path}", timeout=SECONDS, context=trust)
        with refused.value as answer:
            assert (answer.status, answer.headers["Refresh"]) == (502, refresh)


def test_the_proxy_of_the_containers_has_the_same_lines():
    lines = [line.partition("#")[0].strip() for line in SITE.splitlines() if "$wall_retry" in line]
    configuration = (ROOT / "container/proxy/nginx.conf").read_text(encoding="utf-8")
    assert [line in configuration for line in lines] == [True, True]
