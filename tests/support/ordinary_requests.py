"""Requests that an administrator makes on a healthy cluster, none of which the console may refuse as not safe."""

FOR_MACHINES = (
    "start-role", "start-role", "shut-down", "save", "live-migrate-best", "quick-migrate-best", "restart-machine",
)  # fmt: skip


def ordinary_request(random, machines, node_states, *, is_node_busy):
    """Return an action and its objects. At most one node is out of service, and only after its drain."""
    if is_node_busy or random.random() < 0.6:
        return random.choice(FOR_MACHINES), random.sample(machines, random.randint(1, 3))
    away = [name for name, state in node_states.items() if state != "up"]
    if not away:
        return "pause-drain", [random.choice(sorted(node_states))]
    if node_states[away[0]] == "down":
        return "start-node", away[:1]
    return random.choice(("resume", "resume-fail-back", "restart-node", "stop-node")), away[:1]
