"""The commands that the console sends to clusters, as values: a module for each subject, like `actions`."""

from clusters.domain.commands.cluster import *
from clusters.domain.commands.contents import *
from clusters.domain.commands.definition import *
from clusters.domain.commands.definition import commands_in
from clusters.domain.commands.disks import *
from clusters.domain.commands.faults import *
from clusters.domain.commands.networks import *
from clusters.domain.commands.nodes import *
from clusters.domain.commands.placement import *
from clusters.domain.commands.quorum import *
from clusters.domain.commands.reports import *
from clusters.domain.commands.resources import *
from clusters.domain.commands.role_configuration import *
from clusters.domain.commands.roles import *
from clusters.domain.commands.upkeep import *
from clusters.domain.commands.values import *

COMMANDS = commands_in(globals())
