"""The lists of `ccon help`: the common commands on one screen, those of a topic, and all."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from ccon.commands import IN_CLUSTER, Command, Words
from ccon.help.explaining import command_rows, section
from ccon.help.forms import USUAL_FORMS

EVERYTHING = ("all", "list", "show")
TASKS = {
    "Begin": "login clusters me completion logout",
    "Look": "nodes machines roles disks networks search",
    "Find problems": "incidents events check validations logs",
    "Maintain nodes": "pause-drain restart-node resume-fail-back patch",
    "Start and stop": "start-role shut-down save turn-off stop-role",
    "Move": "live-migrate quick-migrate move-role move-storage",
    "Change machines": "create-machine set-machine",
    "Follow the work": "operations wait watch approvals",
    "Send any request": "api",
}
TOPICS = {
    "simulation": "faults copies copy rehearsals setup",
    "maintenance": "patching validations validation logs windows updating housekeeping",
    "machine": "machines machine checkpoint migrate replication guest inventory files balancing",
    "node": "node nodes",
    "storage": "disk disks pools storage volume",
    "role": "role roles resource resources affinity rule sets",
    "network": "network networks interfaces",
    "monitoring": "incidents events operations changes silences alert history comparison readings search watch wait",
    "cluster": "clusters check",
    "console": "",
}
"""The words and kinds of objects by which a command belongs to a topic. The first topic that fits counts."""
OTHER_TOPICS = {
    "quiet-hours": "monitoring",
    **dict.fromkeys("save shut-down shut-down-forced turn-off delete-saved-state cancel-migration".split(), "machine"),
    **dict.fromkeys("set-offline-action set-monitoring reset-monitored refresh-configuration".split(), "machine"),
    **dict.fromkeys("remove-answer-file start-test-failover stop-test-failover move-storage".split(), "machine"),
    **dict.fromkeys("add-start-set change-start-set remove-start-set".split(), "role"),
    **dict.fromkeys("set-clock set-life change-outside".split(), "simulation"),
}

Commands = Mapping[Words, Command]


def overview(commands: Commands) -> Iterator[str]:
    """Yield at most 23 lines of 80 characters."""
    yield from ("Usage: ccon [-c CLUSTER] COMMAND [ARGUMENT...] [OPTION...]", "", "Common commands, by task:")
    for task, names in TASKS.items():
        if known := [USUAL_FORMS.get(name, name) for name in names.split() if (name,) in commands]:
            yield f"  {task:21} {', '.join(known)}"
    topics = sorted(TOPICS)
    yield from (
        "",
        "Example: ccon -c amsterdam pause-drain AMS-HV02 --check",
        "",
        "More help:",
        "  ccon COMMAND --help   what a command does, and its options",
        f"  ccon help TOPIC       {', '.join(topics[:5])},",
        f"                        {', '.join(topics[5:])}",
        "  ccon help all         all commands",
        "",
        "Exit codes: 0 done, 1 failed or refused, 2 wrong use, 3 still running.",
    )


def all_commands(commands: Commands) -> Iterator[str]:
    for topic in sorted(TOPICS, key=lambda topic: (topic == "simulation", topic)):
        yield from topic_of([topic], commands)
    others = [words for words, command in commands.items() if words == command.words and words[0] in USUAL_FORMS]
    rows = sorted((" ".join(words), f"See {USUAL_FORMS[words[0]]}.") for words in others)
    yield from section("Commands that have a more usual form", rows)


def topic_of(words: Sequence[str], commands: Commands) -> Iterator[str]:
    """Yield the commands of the topic, or those that begin with words that are no command themselves."""
    name = " ".join(words)
    listed = [command for known, command in commands.items() if known == command.words]
    if name in TOPICS:
        of_topic = (c for c in listed if _topic(c) == name and c.words[0] not in USUAL_FORMS)
        yield from section(f"Commands of the topic {name}", command_rows(of_topic))
    elif tuple(words) not in commands:
        yield from section("Commands", command_rows(c for c in listed if c.words[: len(words)] == tuple(words)))


def _topic(command: Command) -> str:
    if command.tag == "Simulation":
        return "simulation"
    marks = {*command.words[0].split("-"), *command.kinds}
    fitting = (topic for topic, words in TOPICS.items() if marks.intersection(words.split()))
    usual = "cluster" if command.path.startswith(IN_CLUSTER) else "console"
    return OTHER_TOPICS.get(command.words[0]) or next(fitting, usual)
