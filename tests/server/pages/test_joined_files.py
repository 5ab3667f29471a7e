"""Collected styles and scripts are joined, so that a first page needs few requests."""

import json

import pytest

from clustermgr.server.templatetags.joined_files import JOINED
from tests.support.collected_files import add_static_files
from tests.support.source_code import ROOT


@pytest.mark.thorough
def test_each_joined_file_has_its_sources_in_their_order(tmp_path):
    add_static_files(tmp_path)
    served = json.loads((tmp_path / "static/staticfiles.json").read_bytes())["paths"]
    for name, parts in JOINED.items():
        assert (tmp_path / "static" / served[name]).is_file()
        sources = [(ROOT / "static" / part).read_bytes() for part in parts]
        assert (tmp_path / "static" / name).read_bytes() == b"\n".join(sources)
