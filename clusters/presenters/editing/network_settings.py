"""The page with the settings of one network, and the order of the networks for live migration."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.permits import Rights
from clusters.domain.commands import CLUSTER, Command, SetMigrationNetworks, SetNetwork
from clusters.domain.editing.networks import automatic_metrics, migration_mb_s, refusal
from clusters.domain.items import Interface, Network, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.migration_networks import migration_networks
from clusters.domain.state import State
from clusters.domain.states import NetworkState, NetworkUse, RoleType
from clusters.models import Cluster
from clusters.presenters.actions.links import PAGES, refusal_text
from clusters.presenters.impacts import ShownImpact, present_impact
from clusters.presenters.words import states, values
from clusters.presenters.words.action_texts import ChoiceText
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import CHOICES
from clusters.presenters.words.sentences import sentence

AUTOMATIC = "0"
SLOWER = 4
"""A network is called slow if another selected one is this many times as fast."""


@dataclass(frozen=True, slots=True)
class NetworkValues:
    """The values of the form, in the form of commands. `migration` are the networks for live migration, in order."""

    name: str
    use: str
    metric: str
    migration: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class NetworkRow:
    """A network in the table, or in the order for live migration."""

    id: str
    name: str
    href: str
    mark: states.StateMark
    use: str
    subnet: str
    metric: str
    rank: str
    detail: str  # its speed and use, in the order for live migration
    information: str
    is_selected: bool
    is_last: bool = False  # of those that are selected


@dataclass(frozen=True, slots=True)
class Summary:
    """What saving would change, what to consider, and why the cluster would refuse it."""

    changes: tuple[str, ...]
    warnings: tuple[str, ...]
    refusal: str = ""
    impact: ShownImpact | None = None
    risk: int = 0  # decides whether a second person must approve


@dataclass(frozen=True, slots=True)
class SettingsPage:
    """The content of `clusters/networks/networksettings.html`. A part that cannot be changed has the reason."""

    network: Network
    connected: str
    rows: tuple[NetworkRow, ...]
    entered: NetworkValues
    seen: NetworkValues
    uses: tuple[tuple[str, ChoiceText], ...]
    automatic_metric: str
    order: tuple[NetworkRow, ...]
    network_refusal: str
    migration_refusal: str
    summary: Summary


def stored_settings(state: State, network: Network) -> NetworkValues:
    """Return the present values."""
    metric = AUTOMATIC if network.automatic_metric else str(network.metric)
    return NetworkValues(
        network.name, network.use.value, metric, tuple(chosen.id for chosen in migration_networks(state))
    )


def commands(network: Network, seen: NetworkValues, entered: NetworkValues) -> tuple[Command, ...]:
    """Return the commands for what the user has changed since the page was opened."""
    names = [name for name in ("name", "use", "metric") if getattr(seen, name) != getattr(entered, name)]
    changed = tuple((name, getattr(entered, name)) for name in names)
    found: list[Command] = [SetNetwork(network.id, changed)] if changed else []
    if seen.migration != entered.migration:
        found.append(SetMigrationNetworks(entered.migration))
    return tuple(found)


def conflicts(state: State, network: Network, seen: NetworkValues, entered: NetworkValues) -> tuple[str, ...]:
    """Return what somebody else has changed meanwhile, and the user would overwrite."""
    stored = stored_settings(state, network)
    text = _("Somebody else has changed this: %(setting)s. Save again to replace it.")
    return tuple(
        text % {"setting": f"{label}: {_text(state, name, getattr(stored, name))}"}
        for name, label in _labels()
        if getattr(stored, name) not in (getattr(seen, name), getattr(entered, name))
        and getattr(seen, name) != getattr(entered, name)
    )


def summarize(state: State, network: Network, seen: NetworkValues, entered: NetworkValues) -> Summary:
    """Return what saving would change."""
    changes = tuple(
        f"{label}: {_text(state, name, getattr(seen, name))} → {_text(state, name, getattr(entered, name))}"
        for name, label in _labels()
        if getattr(seen, name) != getattr(entered, name)
    )
    wanted = commands(network, seen, entered)
    names = names_of(state)
    refused = next(filter(None, (refusal(state, command) for command in wanted)), None)
    assessed = Assessment(() if refused else wanted, state)
    effects = (sentence(effect, names) for effect in assessed.content_effects)
    warnings = (*effects, *_slow_networks(state, entered.migration))
    return Summary(changes, warnings, sentence(refused, names), present_impact(assessed.harms, state), assessed.risk)


def present_page(
    cluster: Cluster, state: State, network: Network, rights: Rights, seen: NetworkValues, entered: NetworkValues
) -> SettingsPage:
    """Return the page for one network, with the entered values."""
    adapters = [interface for interface in state.all(Interface) if interface.network == network.id]
    up = sum(adapter.state is NetworkState.UP for adapter in adapters)
    networks = sorted(state.all(Network), key=lambda network: network.name)
    rows = tuple(_row(cluster, state, listed, network) for listed in networks)
    by_id = {row.id: row for row in rows}
    chosen = [by_id[identity] for identity in entered.migration if identity in by_id]
    unselected = [row for row in rows if row.id not in entered.migration]
    used = [replace(other, use=NetworkUse(entered.use)) if other.id == network.id else other
            for other in state.all(Network)]  # fmt: skip
    is_reported = network.automatic_metric and network.metric and entered.use == network.use
    return SettingsPage(
        network=network,
        connected=_("%(up)s of %(all)s nodes connected") % {"up": up, "all": len(adapters)},
        rows=rows,
        entered=entered,
        seen=seen,
        uses=tuple((answer, text) for (question, answer), text in CHOICES.items() if question == "use"),
        automatic_metric=str(network.metric if is_reported else automatic_metrics(used)[network.id] or "–"),
        order=tuple(
            [replace(row, is_selected=True, is_last=row is chosen[-1]) for row in chosen]
            + [replace(row, is_selected=False) for row in unselected]
        ),
        network_refusal=refusal_text("set-network", state, Key("network", network.id), rights),
        migration_refusal=refusal_text("set-migration-networks", state, CLUSTER, rights),
        summary=summarize(state, network, seen, entered),
    )


def _labels() -> Sequence[tuple[str, str]]:
    return (
        ("name", _("Name")),
        ("use", _("Cluster Use")),
        ("metric", _("Metric")),
        ("migration", _("Networks for live migration")),
    )


def _text(state: State, name: str, value: str | tuple[str, ...]) -> str:
    if isinstance(value, tuple):
        names = {network.id: network.name for network in state.all(Network)}
        return ", ".join(names.get(identity, identity) for identity in value) or "–"
    if name == "use":
        return values.word(values.NETWORK_USES, value)
    return _("automatic") if name == "metric" and value == AUTOMATIC else value or "–"


def _row(cluster: Cluster, state: State, network: Network, shown: Network) -> NetworkRow:
    return NetworkRow(
        id=network.id,
        name=network.name,
        href=PAGES["set-network"](cluster.slug, key_of(network)),
        mark=states.mark(states.NETWORK, network.state),
        use=values.word(values.NETWORK_USES, network.use),
        subnet=network.subnet or "–",
        metric=str(network.metric or "–"),
        rank=str(network.migration_rank or "–"),
        detail=_detail(network),
        information=sentence(network.information, names_of(state)),
        is_selected=network.id == shown.id,
    )


def _detail(network: Network) -> str:
    is_unused = network.use is NetworkUse.NONE
    use = _("not used by the cluster") if is_unused else values.word(values.NETWORK_USES, network.use)
    return f"{values.speed(network.speed_mbit)} · {use}" if network.speed_mbit else use


def _slow_networks(state: State, chosen: tuple[str, ...]) -> Iterator[str]:
    """Yield a warning for each selected network that is much slower than another one."""
    networks = [network for network in state.all(Network) if network.id in chosen and network.speed_mbit]
    fastest = max((network.speed_mbit for network in networks), default=0)
    machines = (role.known_memory_mb for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE)
    memory_mb = max(machines, default=0)
    text = _(
        "%(network)s is slow for live migration. A virtual machine with %(memory)s needs about %(slow)s there "
        "instead of %(fast)s."
    )
    for network in networks:
        if memory_mb and network.speed_mbit * SLOWER <= fastest:
            slow, fast = (duration(memory_mb / migration_mb_s(speed)) for speed in (network.speed_mbit, fastest))
            yield text % {"network": network.name, "memory": values.memory(memory_mb), "slow": slow, "fast": fast}
