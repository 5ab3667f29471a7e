# Every verb of this project. `make` alone lists them. Only Python 3.15 or later and make are needed; root only for the lab.

PYTHON ?= python3
HOST ?= 127.0.0.1
PORT ?= 8000
VERB ?= up
PART :=
STEP :=
OPTIONS :=
PARTS = $(sort $(shell find tests -name 'test_*.py' | cut -d / -f 2) $(patsubst tests/%/__init__.py,%,$(wildcard tests/backends/*/__init__.py)))
BIN := .venv/bin
NOVNC := static/novnc/LICENSE.txt
export HOST PORT
unexport PYTHONDONTWRITEBYTECODE  # each of the many programs would compile all modules again

.PHONY: help run install test coverage lint check bench full libraries pictures generate recorder lab winlab

help: ## list what can be made
	@awk -F ':.*## ' '/^[a-z]+:.*## / { printf "  make %-9s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

run: .venv/.runtime $(NOVNC) ## install what is missing, then start the console with its demo on HOST:PORT (127.0.0.1:8000)
	@exec $(BIN)/python manage.py run

install: .venv/.development $(NOVNC) ## make .venv with everything that running, testing and checking need

test: .venv/.development $(NOVNC) ## quick tests: no browser, no server, no root; PART=walls runs one folder of tests/, also its slow ones
	@find "tests/$(PART)" -name 'test_*.py' 2>/dev/null | grep -q . || \
		{ echo "There is no part '$(PART)'. Choose one of these, or a folder in one: $(PARTS)" >&2; exit 2; }
	$(BIN)/pytest -q -n auto --dist worksteal $(OPTIONS) $(if $(PART),tests/$(PART),--level=quick --needs=nothing)

coverage: ## the same tests with branch coverage; the report is htmlcov/index.html
	@$(MAKE) --no-print-directory test OPTIONS="--cov --cov-report=html --cov-report=term:skip-covered $(OPTIONS)"

lint: .venv/.development ## lint, format, types, migrations
	$(BIN)/ruff check .
	$(BIN)/ruff format --check .
	$(BIN)/python .ci/templates --check
	$(BIN)/oxfmt --check static
	$(BIN)/oxlint --deny-warnings --no-error-on-unmatched-pattern
	$(BIN)/mypy
	$(BIN)/python manage.py makemigrations --check --dry-run

check: lint ## the same, and the tests of layers, style, documents and PowerShell syntax
	$(BIN)/pytest -q tests/project tests/powershell/test_syntax.py

bench: .venv/.development ## measure: every benchmark prints its figures as JSON
	@for bench in benchmarks/bench_*.py; do $(BIN)/python $$bench --json || exit 1; done

full: .venv/.sign-in ## everything that takes long: storms, kills, browsers, real servers, PowerShell, the lab (root); STEP=kill runs one step
	@.ci/full $(STEP)

libraries: .venv/.development $(NOVNC) ## test live pages with the newest Daphne and Twisted, the releases before, and on the plain way
	$(BIN)/python .ci/libraries

pictures: .venv/.development $(NOVNC) ## take the pictures of the README and the manual again; needs Chromium
	$(BIN)/python -m tests.pictures

generate: recorder ## write all generated files again: API schema, client listings, column styles, parity.md, states.md
	$(BIN)/python -m tests.project.generate

recorder: .venv/.development ## write Export-ClusterRecording.ps1 again, after a change of the module or the self-test
	$(BIN)/python -m clustermgr.backends.windows.recorder.script clients/powershell/Export-ClusterRecording.ps1

lab: ## start the real three-node cluster of tests/lab, as root; VERB=status or VERB=stop (docs/developers/tests.md)
	@tests/lab/lab $(VERB)

winlab: .venv/.development ## start a simulated cluster that answers like Windows; options in ARGS (docs/developers/tests.md)
	@exec $(BIN)/python -m tests.winlab $(ARGS)

# Without compiling, because the console imports only a few of the modules.
.venv/.runtime: requirements.txt
	@.ci/virtualenv $(PYTHON)
	@echo "Installing what the console needs into .venv ..."
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check --no-compile -r requirements.txt
	@touch $@

.venv/.development: requirements.txt requirements-dev.txt
	@.ci/virtualenv $(PYTHON)
	@echo "Installing what running, testing and checking need into .venv ..."
	@$(BIN)/python -m pip install --quiet --disable-pip-version-check -r requirements.txt -r requirements-dev.txt
	@touch .venv/.runtime $@

# The extras `ldap` and `kerberos`, which are compiled (.ci/packages installs what they need), and an OpenID provider.
# The compiler does not optimize, because that takes minutes.
.venv/.sign-in: .venv/.development tests/accounts/openid/provider/package-lock.json
	@CFLAGS="-O0 -g0" $(BIN)/python -m pip install --quiet --disable-pip-version-check django-auth-ldap==5.4.0 \
		python-ldap==3.4.8 gssapi==1.12.0 krb5==0.10.0
	@.ci/openid
	@touch $@

# Without a network, the console works without the screens of virtual machines, and the next call tries again.
$(NOVNC): clustermgr/server/novnc.py
	@echo "Installing noVNC, which shows the screens of virtual machines ..."
	@$(BIN)/python manage.py installnovnc
