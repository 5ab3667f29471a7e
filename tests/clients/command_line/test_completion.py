"""Tab completes commands, options and names; a completed name is one argument, whatever it contains."""

import os
import pty
import shutil
import subprocess

import pytest

from tests.clients.command_line.program import SECONDS, environment_with_program

NAME = "SQL [prod]: Größe’s '$(echo x)' \"a\\b\"!"
OBJECTS = {"items": [{"id": "1", "name": NAME}, {"id": "2", "name": "SQL\x1b[2J"}], "next": None}
POWERSHELL = """
ccon completion powershell | Out-String | Invoke-Expression
$line = ''
foreach ($typed in 'ccon conf', ' --mo', ' f', ' sql') {
    $line += $typed
    $found = TabExpansion2 $line $line.Length
    $line = $line.Substring(0, $found.ReplacementIndex) + $found.CompletionMatches[0].CompletionText
}
Invoke-Expression $line
"""


@pytest.mark.parametrize(
    ("typed", "offered"),
    [
        ("c", ["check", "completion", "configure"]),
        ("-c ams incidents ", ["acknowledge", "acknowledge-all"]),
        ("configure A --m", ["--memory-mb", "--mode"]),
        ("configure A --mode ", ["Fast", "slow"]),
        ("configure --mode=s", ["--mode=slow"]),
        ("show machine sq", [NAME]),
        ("show machine A ", []),
    ],
)
def test_the_next_word_is_offered(run, scripted, monkeypatch, typed, offered):
    scripted.will_answer(OBJECTS)
    monkeypatch.setenv("CCON_WORDS", f"ccon {typed}".replace(" ", "\n"))
    assert [line.partition("\t")[0] for line in run("complete").out.splitlines()] == offered


def test_without_a_console_the_own_commands_are_offered(run, monkeypatch):
    monkeypatch.delenv("CCON_URL")
    monkeypatch.setenv("CCON_WORDS", "ccon\nlogi")
    assert run("complete").out.startswith("login\t")


@pytest.fixture
def environment(scripted, tmp_path):
    scripted.will_answer(OBJECTS)
    variables = {"CCON_URL": scripted.url, "CCON_TOKEN": "ccon_1_secret", "CCON_CLUSTER": "ams", "TERM": "xterm"}
    return environment_with_program(tmp_path, **variables)


@pytest.mark.clients
@pytest.mark.parametrize(
    ("shell", "typed"),
    [
        ("bash --norc", "conf\t--mode=f\tsql\t"),
        ("bash --norc", "configure --mode fast 'SQL [\t"),
        ("bash --norc", 'configure --mode fast "SQL [\t'),
        ("bash --norc", "configure --mode fast SQL\\ [prod]:\t"),
        ("zsh -f", "conf\t--mode=f\tsql\t"),
    ],
)
def test_a_unix_shell_completes_a_command(scripted, environment, shell, typed):
    name = shell.split()[0]
    if not shutil.which(name):
        pytest.skip(f"{name} is not installed")
    prepare = "autoload compinit; compinit -D -u; " if name == "zsh" else ""
    keyboard, terminal = pty.openpty()
    with os.fdopen(keyboard, "wb", 0) as keys, os.fdopen(terminal, "r+b", 0) as screen:
        keys.write(f'{prepare}eval "$(ccon completion {name})"\nccon {typed}\nexit\n'.encode())
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), screen)
        subprocess.run([*shell.split(), "-i"], env=environment, timeout=SECONDS, start_new_session=True, **streams)
    assert scripted.received[-1].body == {"objects": [NAME], "mode": "Fast"}


@pytest.mark.thorough
@pytest.mark.clients
@pytest.mark.skipif(not shutil.which("pwsh"), reason="PowerShell 7 is not installed")
def test_powershell_completes_a_command(scripted, environment):
    subprocess.run(["pwsh", "-NoProfile", "-Command", POWERSHELL], env=environment, timeout=SECONDS, check=True)
    assert scripted.received[-1].body == {"objects": [NAME], "mode": "Fast"}
