"""The only differences between the pages of a simulated cluster and those of the same cluster read through the lab."""

import re
from difflib import ndiff
from typing import NamedTuple

from tests.backends.windows.unreported import ONLY_IN_WINDOWS


class Permitted(NamedTuple):
    """On the pages whose title begins with `pages`, text that matches is left out."""

    reason: str
    pages: str
    text: str


def _line(start):
    return rf"^(?:{start}).*"


EVENT_COUNT = r"(?:\d+ (?:critical|errors?|warnings?)(?:, )?)+|No errors or warnings"
PERMITTED = (
    Permitted("the test has two users and two walls", "", r"^(?:Wall of \w+|\w (?:simulator|windows) Reader)$"),
    Permitted("incidents are numbered across clusters", "incident", r"Incident \d+"),
    Permitted("one is simulated", "", r"^Break panel$| (?:sim|real)$| not simulated$|.* · (?:simulated|real)$"),
    Permitted("Windows has other events, and logs some on each node", r"events|\w+ .* events", ".+"),
    Permitted("the same holds for their number", "", rf"(?:{EVENT_COUNT})(?: in the last 24 hours)?"),
    Permitted("a simulated share needs no path", "", r" \\\\files\.contoso\.test\\witness"),
    Permitted("only Windows has these core resources", "overview", _line(r"[^/]+ / (?:Name|Status|Type):")),
    Permitted(
        "each has properties that the other lacks", "overview",
        _line(r"RootMemoryReserved:|Description:|Domain:|RecentEventsResetTime:|\d\d$"),
    ),
    Permitted("the simulator leaves it out", "role|disk", _line("Created:|Processor compatibility:|Path:|Firmware:")),
    Permitted("those of machines are not read", "role .* where", "(?: · )?possible owners not read"),
    Permitted("on Windows, this tab asks the guest, so every running machine has it", "role", " Services inside"),
    Permitted("the same holds for its page", "role .* guests", ".+"),
    Permitted("Windows measures only machines, so a cluster without any lacks this column", "roles", "^Processor$"),
    Permitted("the simulator invents it", "role", _line("Computer name:")),
    Permitted("a simulated adapter has no MAC address", "role", r" (?:[0-9a-f]{2}:){5}[0-9a-f]{2}$"),
    Permitted("causes have their own test", "role", _line(r"Reason:|Last move:|Moving|.* / Why:")),
    Permitted("the same holds for these lists of moves", "start|wall", _line(r"Moved |.* → .* Why$")),
    Permitted("without its own operation, the console guesses why a role stayed", "board", r"(?<= GB) [A-Z].*\.$"),
    Permitted("Windows does not say why a node is down", "", r"The node is down\.|^Down$"),
    Permitted("only its log says that it was stopped", "", r"The Cluster service on \S+ was stopped\."),
    Permitted("no flag explains a quarantine", "", r"The node left the cluster too often and may not return[^.]*\."),
    Permitted("the simulator has no functional level", "", _line("Note The cluster has functional level")),
    Permitted("only a simulator knows when a failure began", "", r"(?:after|[Ll]asted):? (?:[\d.]+ (?:s|min|h) ?)+"),
)  # fmt: skip

SAME_ON_PAGES = frozenset({
    *ONLY_IN_WINDOWS, "cluster.alive", "cluster.properties.RootMemoryReserved", "cluster.traits", "fault", "file",
    "host-offer.has_tpm", "network.speed_mbit", "node.information", "node.until", "resource.information",
    "resource.restarts", "role.failovers", "role.home", "role.information",
    "vm.blackout_ms", "vm.dirty_mb_s", "vm.disks.name", "vm.guest_shutdown", "vm.migration_failure",
    "vm.protected_network", "vm.started_at", "witness.checked_at",
})  # fmt: skip
"""A difference in these fields of the state excuses no line. In any other, it excuses those of its object."""

SUMMARIES = re.compile("start|overview|wall|board|tree|capacity|incident")
"""These pages sum up all objects and incidents. They are not compared if one object or incident is excused."""
UNANNOUNCED = frozenset({"stop-node", "shut-down-node", "stop-cluster", "patch", "patch-node"})
"""Commands of scenarios that are maintenance if a console sends them, and incidents if it only sees their effect."""
OTHER_MOVES = {("P24-affinity-rules", "2012R2"): "a user moves a role at the moment when its node is drained"}
OTHER_INCIDENTS = {
    "F21-settings-changed-outside-the-cluster": "Windows does not report settings that the cluster has not read",
    "F04-two-nodes-that-cannot-reach-each-other": "incidents that begin at the same moment have no certain order",
    "P16-the-first-available-preferred-owner": "the role moves again before the console sees it running",
    "S-a-node-without-power-does-not-finish-saving": "Windows does not say whether a move ended or a failover began",
    "S-nodes-are-added-also-after-an-eviction": "the role moves again before the console sees it running",
}


def unexplained(simulated, windows, reasons, differences, *, has_other_incidents=False):
    """Return the lines that differ without permission, and the number of lines that are the same.

    `reasons` are sentences that explain a state: Windows has less exact ones. `differences` are the fields that Windows
    does not report in this state, each with the name of its object.
    """
    names = {part for field, name in differences if field not in SAME_ON_PAGES for part in re.split("[@/]", name)}
    excused = re.compile("|".join(rf"(?<![\w-]){re.escape(name)}(?![\w-])" for name in names if name) or "^$")
    found, same = [], 0
    for title in {**simulated, **windows}:
        if (names or has_other_incidents) and SUMMARIES.match(title):
            continue
        ours, theirs = (_cleaned(title, pages.get(title, ["(no page)"]), reasons) for pages in (simulated, windows))
        for line in [f"  {line}" for line in ours] if ours == theirs else ndiff(ours, theirs):
            same += line[0] == " "
            if line[0] in "+-" and not excused.search(f"{title} {line}"):
                found.append(f"{title}: {line}")
    return found, same


def _cleaned(title, lines, reasons):
    patterns = [re.escape(reason) for reason in sorted(reasons, key=len, reverse=True)]
    patterns += [permitted.text for permitted in PERMITTED if re.match(permitted.pages, title)]
    for pattern in map(re.compile, patterns):
        lines = [pattern.sub("", line).strip() for line in lines]
    # A fact or a cell without a value is not shown.
    return [" ".join(line.split()) for line in lines if line.strip() and not line.rstrip().endswith(":")]
