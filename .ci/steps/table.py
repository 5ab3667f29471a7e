"""All steps, in the order in which they run. Split a step of `make full` that takes more than 40 minutes."""

from dataclasses import replace

from steps.step import Selection, Step

PYTEST = ".venv/bin/pytest -q {options}"
PARALLEL = f"{PYTEST} -n auto --dist worksteal"
POWERSHELL = f".ci/powershell {PYTEST}"
SERVERS = f".ci/servers {PYTEST}"
QUICK_START = ".venv/bin/python .ci/quickstart.py"
MAKE = "env PIP_COMPILE=0 make"  # most files of the packages are never imported, and Python compiles the others

CLIENTS = "powershell,clients"
STORAGE = r"^tests/(clusters/(ledger|operations)|server/backups|\w+/live|auditlog|approvals)/"
PAGES = rf"{STORAGE}|^tests/(\w+/(pages|api)|clusters/admin|accounts/(factors|openid))/"
SIMULATED_PAGES = "^tests/simulation/test_(browsers|many_clusters|one_answer)"
WINDOWS = "^tests/backends/windows/"
WINDOWS_ACTIONS = f"{WINDOWS}(acting|assumptions|storm)/"
STORMS = r"^tests/lab/test_storm.*\[\d+\]"
FIRST_STORMS = r"^tests/lab/test_storm.*\[[1-4]\]"
FURTHER_MACHINES = "^tests/lab/machines/test_(cloning|machine_actions|patch_night|queued_migrations|ties_to_a_node)"
LAB_PARTS = "^tests/lab/(machines/|browser/|guest/|safety/|whole_cluster/|test_storm|test_ordinary_work)"

CI = (
    Step("packages", ".ci/packages"),
    Step("lab-packages", ".ci/packages lab"),
    # An installation uses one processor, so each runs beside a step that has its own copy of the checkout.
    Step("install", f"{MAKE} install", is_concurrent=True),
    Step("quick", f".ci/unprivileged {MAKE} test 'OPTIONS={{options}}'", is_concurrent=True),
    Step("slow", PARALLEL, Selection("ci", "nothing")),
    Step("sign-in", "make .venv/.sign-in", is_concurrent=True),  # after these tests, which must pass without it
    Step("quick-start", ".ci/unprivileged python3.15 .ci/quickstart.py", is_concurrent=True),
    Step("lint", "make lint", is_concurrent=True),
    Step("browsers", PARALLEL, Selection("ci", "browser")),
    # The longest steps come first, so that all processors have work until the end.
    Step("lab", PYTEST, Selection("ci", "lab"), is_concurrent=True),
    Step("clients", POWERSHELL, Selection("ci", CLIENTS), is_concurrent=True),
    Step("servers", SERVERS, Selection("ci", "servers"), is_concurrent=True),
    Step("kill", PYTEST, Selection("ci", "kill"), is_concurrent=True),
    Step("postgresql", SERVERS, Selection("quick", "nothing", STORAGE), is_concurrent=True),
    Step("wheel", f"{QUICK_START} wheel", is_concurrent=True),
)

REPEATED = [step for step in CI if step.name in ("slow", "browsers", "lab", "servers")]
FULL = (
    Step("openid", ".ci/openid"),
    *(replace(step, name=f"ci-{step.name}", is_concurrent=False) for step in REPEATED),
    Step("simulation", PARALLEL, Selection("full", "nothing", "^tests/simulation/", excluding=SIMULATED_PAGES)),
    Step("simulation-pages", PARALLEL, Selection("full", "nothing", SIMULATED_PAGES)),
    Step("variants", PARALLEL, Selection("full", "nothing", excluding=f"^tests/simulation/|{WINDOWS}")),
    Step("windows-actions", PARALLEL, Selection("full", "nothing", WINDOWS_ACTIONS)),
    Step("windows-reading", PARALLEL, Selection("full", "nothing", WINDOWS, excluding=WINDOWS_ACTIONS)),
    Step("kill", f"env KILLS=50 {PYTEST}", Selection("ci,full", "kill")),
    Step("office-packages", ".ci/packages office"),
    Step("clients", f"env EXAMPLES=30 {POWERSHELL}", Selection("ci,full", CLIENTS)),
    Step("servers", SERVERS, Selection("full", "servers")),
    Step("postgresql", f".ci/servers {PARALLEL}", Selection("quick,ci", "nothing", PAGES)),
    Step("installed-from-git", f"{QUICK_START} git"),
    Step("installed-clients", f".ci/powershell {QUICK_START} clients"),
    Step("browsers", PARALLEL, Selection("full", "browser")),
    Step(
        "other-browsers",
        f".ci/browsers {PYTEST} tests/server/other_browsers",
        Selection("full", "other_browsers", "^tests/server/other_browsers/"),
    ),
    Step("lab-machines", PYTEST, Selection("full", "lab", "^tests/lab/machines/", excluding=FURTHER_MACHINES)),
    Step("lab-machines-2", PYTEST, Selection("full", "lab", FURTHER_MACHINES)),
    Step("guest-packages", ".ci/packages guest"),
    Step("lab-guest", PYTEST, Selection("full", "lab", "^tests/lab/guest/", excluding="test_whole_cluster")),
    Step("lab-power", PYTEST, Selection("full", "lab", "^tests/lab/(whole_cluster/|guest/test_whole_cluster)")),
    Step("lab-browser", PYTEST, Selection("full", "lab", "^tests/lab/browser/", excluding="test_night")),
    Step("lab-night", f"{PYTEST} -s", Selection("full", "lab", "^tests/lab/browser/test_night")),
    Step("lab-comparison", f"{PYTEST} -s", Selection("full", "lab", "^tests/lab/safety/test_comparison")),
    Step("lab-safety", PYTEST, Selection("full", "lab", "^tests/lab/safety/", excluding="test_comparison")),
    Step("lab-storms", PYTEST, Selection("full", "lab", FIRST_STORMS)),
    Step("lab-storms-2", PYTEST, Selection("full", "lab", STORMS, excluding=FIRST_STORMS)),
    Step("lab-storm-cases", PYTEST, Selection("full", "lab", "^tests/lab/test_storm", excluding=STORMS)),
    Step("lab-ordinary-work", PYTEST, Selection("full", "lab", "^tests/lab/test_ordinary_work")),
    Step("lab-cluster", PYTEST, Selection("full", "lab", "^tests/lab/", excluding=LAB_PARTS)),
    Step("lab-contract", PYTEST, Selection("full", "lab", excluding="^tests/lab/")),
    Step("processes", f"{PYTEST} -s", Selection("full", "processes")),
    Step("container", f"{PYTEST} -rfEs", Selection("full", "container"), allows_skips=False),
    Step("soak", f"{PYTEST} -s", Selection("full", "soak"), defaults_alone={"SOAK_MINUTES": "30"}),
)

SUITES = {"ci": CI, "full": FULL}
