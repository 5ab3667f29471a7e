"""What the app for the backends adds to the core."""

import clustermgr.backends.pacemaker.words.causes
import clustermgr.backends.pacemaker.words.cluster
import clustermgr.backends.pacemaker.words.drains
import clustermgr.backends.pacemaker.words.hosts
import clustermgr.backends.pacemaker.words.placement_reasons
import clustermgr.backends.pacemaker.words.switching
import clustermgr.backends.windows.words.acting
import clustermgr.backends.windows.words.checks
import clustermgr.backends.windows.words.endpoint
import clustermgr.backends.windows.words.limits
import clustermgr.backends.windows.words.machine_files
import clustermgr.backends.windows.words.machine_settings
import clustermgr.backends.windows.words.machines
import clustermgr.backends.windows.words.migrations
import clustermgr.backends.windows.words.moves
import clustermgr.backends.windows.words.nodes
import clustermgr.backends.windows.words.reading
import clustermgr.backends.windows.words.refusals
import clustermgr.backends.windows.words.roles
import clustermgr.backends.windows.words.screens
import clustermgr.backends.windows.words.state
import clustermgr.backends.windows.words.updates
import clustermgr.backends.windows.words.validation_report  # noqa: F401
from clusters.extending import Extension

EXTENSION = Extension()
