"""Measures the processor time for finding problems: after one change among 8,000 machines, and in 1,000 idle clusters.

A change is stored and evaluated, and the summary of its cluster is made, as for the strip of any open page. That is
repeated while a node is drained. The idle clusters are evaluated as after a restart, and then for ten minutes.
"""

import sys
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import arguments, report
from benchmarks.support.steps import run_steps

if __name__ == "__main__":
    report("problems", arguments(__doc__).parse_args(), partial(run_steps, "problems.py"))
