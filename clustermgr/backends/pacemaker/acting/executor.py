"""Runs the programs that change the cluster, on the trusted node or on the node that a command is about.

Configuration travels on standard input: Pacemaker's programs accept only ASCII in their arguments, and Linux accepts no
argument longer than 128 KiB.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from html import unescape

from clustermgr.backends.pacemaker.observing.queries import DEADLINE_SECONDS, OK, change_error
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say

TEXT = "--xml-text"
PIPE = "--xml-pipe"
PACEMAKER = ("cib", "crm_", "stonith_")  # prefixes of the names of its programs
NO_SUCH_OBJECT = 105
DELETE_PARAMETER = "--delete-parameter="
# Pacemaker 2.1.5 to 2.1.7 do not escape these characters in a value that also has characters outside ASCII. The
# configuration is then invalid XML, which Pacemaker's programs can no longer read.
DAMAGING_TEXT = re.compile(r'"([^"]*[^\x00-\x7f"][^"]*&(?:amp|lt|quot);[^"]*)"')


class Executor:
    """`trusted_node` is the name of the node whose view is trusted; "" if there is none."""

    def __init__(self, transports: Mapping[str, Transport]) -> None:
        self.trusted_node = ""
        self._transports = transports

    async def change(
        self,
        argv: Sequence[str],
        accepted_codes: tuple[int, ...] = (),
        on_node: str = "",
        deadline_s: float = DEADLINE_SECONDS,
    ) -> None:
        """Run a program. Raises Refused with the program's own message, or TransportError."""
        node = on_node or self.trusted_node
        if node not in self._transports:
            raise Refused(say("node-address-missing", node=node))
        program, text = _checked(argv)
        finished = await self._transports[node].run(program, deadline_s, text)
        if finished.code == NO_SUCH_OBJECT and await self._was_not_set(node, program, deadline_s):
            return
        if finished.code not in (OK, *accepted_codes):
            raise Refused(change_error(node, program, finished).message)

    async def _was_not_set(self, node: str, argv: Sequence[str], deadline_s: float) -> bool:
        """Return whether the parameter to delete was not set. Since Pacemaker 2.1.8 the exit code is the same as for a
        resource that does not exist."""
        if not any(word.startswith(DELETE_PARAMETER) for word in argv):
            return False
        resource = next(word for word in argv if word.startswith("--resource="))
        query = await self._transports[node].run((argv[0], resource, "--query-xml-raw"), deadline_s)
        return query.code == OK

    async def change_or_raise(
        self,
        argv: Sequence[str],
        accepted_codes: tuple[int, ...] = (),
        on_node: str = "",
        deadline_s: float = DEADLINE_SECONDS,
    ) -> None:
        """Run a program for a user's request. Raises Refused or Unreachable."""
        try:
            await self.change(argv, accepted_codes, on_node, deadline_s)
        except TransportError as error:
            raise Unreachable(error.message) from error

    async def change_all(self, programs: Iterable[Sequence[str]], on_node: str, deadline_s: float) -> None:
        """Run programs one after the other, up to the first that fails. Runs none if Pacemaker does not accept the
        characters in one of them."""
        all_programs = tuple(programs)
        for argv in all_programs:
            _checked(argv)
        for argv in all_programs:
            await self.change_or_raise(argv, on_node=on_node, deadline_s=deadline_s)


def _checked(argv: Sequence[str]) -> tuple[Sequence[str], str]:
    """Return the same as `with_input`. Raises Refused for names and texts that Pacemaker does not accept."""
    program, text = with_input(argv)
    unsupported = next((word for word in program if not word.isascii()), "")
    if unsupported and program[0].startswith(PACEMAKER):
        raise Refused(say("name-not-ascii", name=unsupported.rpartition("=")[2]))
    if damaging := DAMAGING_TEXT.search(text):
        raise Refused(say("text-damages-configuration", text=unescape(damaging[1])))
    return program, text


def with_input(argv: Sequence[str]) -> tuple[Sequence[str], str]:
    """Return the program, and the text for its standard input."""
    if TEXT not in argv:
        return argv, ""
    at = argv.index(TEXT)
    return (*argv[:at], PIPE, *argv[at + 2 :]), argv[at + 1]
