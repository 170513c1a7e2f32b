"""One user action: a service call away from the window, and what is said when it cannot be granted."""

from __future__ import annotations

import sys
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

from PySide6.QtCore import QObject
from PySide6.QtWidgets import QWidget
from shiboken6 import isValid

from secretariat.base.errors import EnvironmentFault, OpenAgain, Refusal, SamePayment
from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.directory.places import SameFile
from secretariat.store.operations import Operation
from secretariat.ui.gestures import hold

if TYPE_CHECKING:
    from secretariat.ui.context import UiContext
    from secretariat.ui.jobs import Job, Lane
    from secretariat.ui.widgets.sending import Sending

T = TypeVar("T")
C = TypeVar("C")


class Sent(Protocol):
    """A form, or whatever is typed in and sent like one."""

    sending: Sending


class _Action:
    """Follows one job to its end; may begin again after a fault of the computer, as the same operation."""

    def __init__(
        self,
        context: UiContext,
        work: Callable[[Progress], Any],
        on_done: Callable[[Any], Any] | None,
        on_refused: Callable[[Refusal], Any] | None,
        lane: Lane,
        title: str,
        owner: QObject | None,
        operation: Operation,
        sending: Sending | None = None,
    ) -> None:
        self._operation, self._sending = operation, sending
        self._context, self._work, self._lane, self._title = context, work, lane, title
        self._on_done, self._on_refused = on_done, on_refused
        self._owner, self._app = owner, context.app

    def start(self) -> Job:
        job = self._context.runner.submit(
            self._run,
            lane=self._lane,
            title=self._title,
            on_done=self._done,
            on_failed=self._failed,
        )
        if self._lane == "database":
            hold(job)
        if self._sending is not None and isValid(self._sending):
            self._sending.follow(job)
        return job

    def _run(self, progress: Progress) -> Any:
        with self._operation.carried_out():
            return self._work(progress)

    def _is_answered(self) -> None:
        if self._sending is not None and isValid(self._sending):
            self._sending.forget()

    def _has_listener(self) -> bool:
        return self._owner is None or isValid(self._owner)

    def _done(self, result: object) -> None:
        self._is_answered()
        if not self._has_listener():
            if self._sending is not None:
                self._sending.forget_draft()
        elif self._on_done is not None:
            self._on_done(result)

    def _failed(self, error: BaseException) -> None:
        if isinstance(error, Refusal):
            self._is_answered()
            if self._on_refused is not None and self._has_listener():
                self._on_refused(error)
            else:
                self._context.notify(str(error), kind="refused")
        elif isinstance(error, EnvironmentFault):
            self._say_fault(error)
        else:
            sys.excepthook(type(error), error, error.__traceback__)

    def _say_fault(self, fault: EnvironmentFault) -> None:
        """Offer what can help; nothing is tried again in a file that was closed meanwhile."""
        context, verb = self._context, _("Try again")
        call: Callable[[], Any] = self.start
        if isinstance(fault, OpenAgain):
            verb, call = _("Open it again"), lambda: context.go_to(SameFile())
        context.notify(str(fault), kind="warning", action=verb if context.app is self._app else "", on_action=call)


def act(
    context: UiContext,
    work: Callable[[Progress], T],
    *,
    on_done: Callable[[T], Any] | None = None,
    on_refused: Callable[[Refusal], Any] | None = None,
    lane: Lane = "database",
    title: str = "",
    owner: QObject | None = None,
    is_quiet: bool = False,
) -> Job:
    """Run ``work(progress)`` in a lane, then ``on_done(result)`` in the GUI thread.

    A refusal goes to ``on_refused``, or is said in the notice bar; a fault of the computer is said with what can help;
    a bug goes to ``sys.excepthook``. ``title`` is shown with the progress of a long action. Nothing is answered once
    ``owner`` was destroyed. No notice tells of what ``is_quiet``: the screen shows it, or nobody asked for it.
    """
    if owner is None:
        bound = getattr(on_done, "__self__", None)
        owner = bound if isinstance(bound, QObject) else None
    operation = Operation()
    if is_quiet:
        context.notices.quiet.add(operation.number)
    return _Action(context, work, on_done, on_refused, lane, title, owner, operation).start()


def is_another(context: UiContext, over: QWidget, same: SamePayment) -> bool:
    """Ask whether money that looks recorded already is to be recorded too."""
    return context.ask(over, _("Is this another payment?"), str(same), verb=_("Record it too"))


def send(
    context: UiContext,
    form: Sent,
    command: C,
    call: Callable[[C], T],
    *,
    on_done: Callable[[T], Any] | None = None,
    on_refused: Callable[[Refusal], Any] | None = None,
    title: str = "",
    owner: QObject,
    is_quiet: bool = False,
) -> Job:
    """Have the ``command`` that was typed in a form carried out by ``call``: once, however often it is sent.

    Until it is answered, sending the form again is the same gesture. After a fault of the computer, the same command
    is the same operation: what was recorded after all is not recorded twice.
    """
    sending = form.sending
    if sending.job is not None:
        return sending.job
    operation = sending.operation(command)
    if is_quiet:
        context.notices.quiet.add(operation.number)

    def work(_progress: Progress) -> T:
        return call(command)

    return _Action(context, work, on_done, on_refused, "database", title, owner, operation, sending).start()
