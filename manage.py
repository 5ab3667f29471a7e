#!/usr/bin/env python
"""The command line of the console in a checkout."""

import sys

if __name__ == "__main__":
    if sys.version_info < (3, 15):  # noqa: UP036 (a checkout that was updated keeps its .venv until `make` runs)
        sys.exit("The console needs Python 3.15 or later. Run `make install` (docs/run/upgrading.md).")
    from clustermgr.command import main

    main()
