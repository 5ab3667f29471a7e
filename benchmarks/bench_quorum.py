"""Measures the processor time for a lost quorum with 64 nodes and 8,000 virtual machines.

40 nodes lose their power, and return in two halves. The console evaluates each observation.
After the loss, after the return, and after each of three live migrations, it renders the incident, the handover and
the board.
"""

import sys
from functools import partial
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import arguments, report
from benchmarks.support.steps import run_steps

if __name__ == "__main__":
    report("quorum", arguments(__doc__).parse_args(), partial(run_steps, "lost_quorum.py"))
