"""Tests of `ccon`, which is a package of its own and is not installed with the console."""

import sys

from tests.support.source_code import ROOT

PACKAGE = ROOT / "clients" / "ccon"
sys.path.append(str(PACKAGE))
