"""Anti-affinity of roles: the constraints that the console writes for shared names, and those of administrators."""

from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.cib import Cib, Definition, read_cib
from clustermgr.backends.pacemaker.state.anti_affinity import PREFERRED, STRICT, AntiAffinity
from clusters.domain.items import Role
from tests.backends.pacemaker.recordings import state, text

OTHERS = (
    '<rsc_colocation id="never-together" rsc="vm1" with-rsc="vm3" score="-INFINITY"/>'
    '<rsc_colocation id="together" rsc="vm1" with-rsc="vm2" score="INFINITY"/>'
    '<rsc_colocation id="spread" score="-50"><resource_set id="s"><resource_ref id="vm2"/><resource_ref id="vm3"/>'
    "</resource_set></rsc_colocation>"
)
PAIR = "console-apart-vm1--vm2"


def configured(cib: str, constraints: str = "", **names: str) -> str:
    """Add constraints, and anti-affinity names of machines, to the configuration."""
    for role, value in names.items():
        pair = f'<nvpair id="{role}-apart" name="console-apart" value="{value}"/>'
        cib = cib.replace(f'<nvpair id="{role}-meta', f'{pair}<nvpair id="{role}-meta', 1)
    return cib.replace("</constraints>", f"{constraints}</constraints>")


def cib_with(constraints: str = "", **names: str) -> Cib:
    return read_cib(configured(text("healthy.cib.xml"), constraints, **names))


def lines(role: str, value: str, cib: Cib, kind: AntiAffinity = PREFERRED) -> list[str]:
    return [" ".join(argv) for argv in kind.write(role, value, cib)]


def test_each_pair_of_roles_with_a_common_name_gets_a_constraint() -> None:
    setting, pairs = lines("vm1", "dc, sql", cib_with(vm2="dc", vm3="web,sql"))
    assert setting.endswith("--set-parameter=console-apart --parameter-value=dc,sql")
    assert f'id="{PAIR}" rsc="vm1" with-rsc="vm2" score="-10000"' in pairs
    assert 'with-rsc="vm3"' in pairs


def test_a_name_that_only_one_role_has_needs_no_constraint() -> None:
    assert len(lines("vm1", "dc", cib_with())) == 1


def test_removing_the_names_removes_the_constraints() -> None:
    cib = cib_with(f'<rsc_colocation id="{PAIR}" rsc="vm2" with-rsc="vm1" score="-10000"/>', vm1="dc", vm2="dc")
    setting, gone = lines("vm1", "", cib)
    assert setting.endswith("--delete-parameter=console-apart")
    assert gone.endswith(f'<rsc_colocation id="{PAIR}" />')


def test_the_setting_is_reached_when_names_and_constraints_exist() -> None:
    constraint = f'<rsc_colocation id="{PAIR}" rsc="vm1" with-rsc="vm2" score="-10000"/>'
    assert PREFERRED.is_written("vm1", "dc", cib_with(constraint, vm1="dc", vm2="dc"))
    assert not PREFERRED.is_written("vm1", "dc", cib_with(vm1="dc", vm2="dc"))
    assert not PREFERRED.is_written("vm1", "", cib_with(constraint, vm1="dc", vm2="dc"))


def test_enforced_anti_affinity_has_its_own_names_and_constraints() -> None:
    cib = cib_with(f'<rsc_colocation id="{PAIR}" rsc="vm2" with-rsc="vm1" score="-10000"/>', vm1="dc", vm2="dc")
    cib = replace(
        cib, definitions={name: with_enforced_name(definition) for name, definition in cib.definitions.items()}
    )
    setting, pair = lines("vm1", "sql", cib, STRICT)
    assert setting.endswith("--set-parameter=console-never-together --parameter-value=sql")
    assert 'id="console-never-together-vm1--vm2" rsc="vm1" with-rsc="vm2" score="-INFINITY"' in pair
    assert PAIR not in pair


def with_enforced_name(definition: Definition) -> Definition:
    """Give vm2 the enforced anti-affinity name "sql"."""
    sql = {"console-never-together": "sql"} if definition.id == "vm2" else {}
    return replace(definition, meta={**definition.meta, **sql})


def test_constraints_of_administrators_are_shown_and_not_changed() -> None:
    cib = cib_with(OTHERS, vm1="dc")
    assert [PREFERRED.read(role, cib) for role in ("vm1", "vm2", "vm3")] == [("dc",), ("spread",), ("spread",)]
    assert [STRICT.read(role, cib) for role in ("vm1", "vm2", "vm3")] == [
        ("never-together",), (), ("never-together",),
    ]  # fmt: skip
    assert STRICT.conflict("vm1", "", cib).code == "colocation-of-others"
    assert not STRICT.conflict("vm1", "never-together", cib)
    assert not [line for line in lines("vm1", "never-together", cib, STRICT) if "rsc_colocation" in line]


def test_a_role_shows_its_anti_affinity() -> None:
    role = state("healthy", cib=lambda cib: configured(cib, OTHERS, vm1="dc,sql")).find(Role, "vm1")
    assert role
    assert (role.anti_affinity, role.apart_always) == (("dc", "sql"), ("never-together",))
