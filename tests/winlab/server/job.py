"""One pipeline in a session."""

import logging
import threading
import uuid
from collections.abc import Generator
from typing import TYPE_CHECKING, Any

import psrpcore
from psrpcore import types

from tests.winlab.server.output import PS, Error, Pause, binding_error, net_object, thrown

if TYPE_CHECKING:
    from tests.winlab.server.session import Session

NO_SCRIPTS = "The syntax is not supported by this runspace. This can occur if the runspace is in no-language mode."
UNCHECKED = ("Get-Command", "Measure-Object", "Out-Default", "Select-Object")  # exist in every endpoint


class Job:
    """One pipeline: runs the answer function, and sends what it yields."""

    def __init__(self, session: Session, key: uuid.UUID | None) -> None:
        self.session, self.psrp = session, psrpcore.ServerPipeline(session.pool, key)
        self.is_stopping = self.is_done = False

    def start(self, commands: list[Any]) -> None:
        threading.Thread(target=self._run, args=[commands], name="winlab", daemon=True).start()

    def _run(self, commands: list[Any]) -> None:
        self.psrp.state = types.PSInvocationState.Running
        with self.session.changed:
            runspaces = self.session.pool.max_runspaces
            self.session.changed.wait_for(lambda: self.is_stopping or self in self.session.begun[:runspaces])
        error = None
        while commands and not self.is_stopping:
            if error:  # the next statement runs nevertheless
                self._write(error)
            length = 1 + next(place for place, command in enumerate(commands) if command.end_of_statement)
            error, commands = self._run_statement(commands[:length]), commands[length:]
        state = "Stopped" if self.is_stopping else "Failed" if error else "Completed"
        notes = {"PipelineState": types.PSInvocationState[state].value}
        notes |= {"ExceptionAsErrorRecord": error.record()} if error else {}
        with self.session.changed:
            self.psrp.prepare_message(net_object([], notes=notes), types.PSRPMessageType.PipelineState)
            self.is_done = True
            self.session.begun.remove(self)
            self.session.queue_messages()

    def _run_statement(self, commands: list[Any]) -> Error | None:
        """Return the error that ended it."""
        items, stopped = self._items(commands), None
        try:
            while True:
                if self.is_stopping and not stopped:
                    text, kind = "The pipeline has been stopped.", f"{PS}PipelineStoppedException"
                    stopped = Error(text, "PipelineStopped", types.ErrorCategory.OperationStopped, cause=kind)
                    self._write(items.throw(stopped))
                else:
                    self._write(next(items))
        except StopIteration:
            return stopped
        except Error as error:
            return error
        except Exception as error:
            logging.exception("The answer function failed")
            return thrown(repr(error))

    def _items(self, commands: list[Any]) -> Generator[Any]:
        steps = [(str(command), {str(key): value for key, value in command.parameters}) for command in commands]
        if not commands[0].is_script:
            problems = self.session.server.check([list(step) for step in steps if step[0] not in UNCHECKED])
        else:
            problems = [] if self.session.is_ordinary else [("ScriptsNotAllowed", NO_SCRIPTS)]
        for error_id, text in sorted(problems, key=lambda problem: not problem[0])[:1]:
            name = next((name for name, _ in steps if name in text), steps[0][0])
            error = binding_error(name, error_id or "RefusedByTestServer", text)
            if error_id != "InputObjectNotBound":
                raise error
            yield error
            return
        yield from self.session.server.respond(self.session, steps) or ()

    def _write(self, item: Any) -> None:
        with self.session.changed:
            if isinstance(item, Pause):
                self.session.changed.wait_for(lambda: self.is_stopping or item.until(), item.seconds)
            elif callable(item):
                item(self.psrp)
            else:
                item = item.record() if isinstance(item, Error) else item
                stream = getattr(item, "PSTypeNames", [""])[0].removeprefix(PS)  # for example ErrorRecord
                kind = types.PSRPMessageType.__members__.get(stream, types.PSRPMessageType.PipelineOutput)
                self.psrp.prepare_message(item, kind)
            self.session.queue_messages()
