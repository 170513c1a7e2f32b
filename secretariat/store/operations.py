"""One gesture is one operation with a number: asked again, its service calls answer what they answered before.

The window gives each action of its user an :class:`Operation`. Every write unit is a step of it and writes the step's
number into the journal: after a line that was cut, the journal tells whether the step is there.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, TypeVar, cast
from uuid import uuid4

from secretariat.base.errors import EnvironmentFault

S = TypeVar("S")


class Answered(BaseException):
    """This step was carried out before; ``receipt`` is what its service call answered. Never shown."""

    def __init__(self, receipt: Any) -> None:
        super().__init__()
        self.receipt = receipt


class Operation:
    """What one gesture asks for; may be carried out again after a fault of the computer. ``number`` is its own.

    A gesture made on a ``device`` (« Téléphone 2 ») brings its number. The device is a seat of its own: the journal
    names it, and the window's « Annuler » does not take its actions back.
    """

    def __init__(self, number: str = "", *, device: str = "") -> None:
        self.number, self.device = number or uuid4().hex, device
        self._step = 0
        self._receipts: dict[int, tuple[Any, int]] = {}  # with the last step of the same call
        self._doubts: dict[int, EnvironmentFault] = {}
        self._calls = 0

    @contextmanager
    def carried_out(self) -> Iterator[None]:
        """Service calls within this block are steps of the operation, in the order in which they are made."""
        self._step = 0
        before = _present.set(self)
        try:
            yield
        finally:
            _present.reset(before)

    def next_step(self, is_journaled: Callable[[str], bool]) -> str:
        """The number of the write unit that begins; raises :class:`Answered` when it was carried out before."""
        self._step += 1
        step, number = self._step, f"{self.number}-{self._step}"
        if step in self._receipts and (step not in self._doubts or is_journaled(number)):
            self._doubts.pop(step, None)
            receipt, self._step = self._receipts[step]
            raise Answered(receipt)
        self._receipts.pop(step, None)
        self._doubts.pop(step, None)
        return number

    @property
    def first_step(self) -> str:
        """The number of its first write unit."""
        return f"{self.number}-1"

    def doubt(self, fault: EnvironmentFault) -> bool:
        """The line was cut while the present step was committed, and nobody knows whether it is there.

        False when no service call waits for its answer: the fault is then raised at once.
        """
        if self._calls:
            self._doubts[self._step] = fault
        return bool(self._calls)

    def call(self, method: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """Make one service call, or give its receipt."""
        first = self._step + 1
        self._calls += 1
        try:
            receipt = method(*args, **kwargs)
        except Answered as answered:
            return answered.receipt
        finally:
            self._calls -= 1
        steps = range(first, self._step + 1)
        self._receipts |= dict.fromkeys(steps, (receipt, self._step))
        for step in steps:
            if step in self._doubts:
                raise self._doubts[step]
        return receipt


_present: ContextVar[Operation | None] = ContextVar("operation", default=None)


def present_operation() -> Operation:
    """The operation under way; a new one for a call that nobody will repeat."""
    return _present.get() or Operation()


class _Answering:
    def __init__(self, service: object) -> None:
        self._service = service

    def __getattr__(self, name: str) -> Any:
        found = getattr(self._service, name)
        if name.startswith("_") or not callable(found):
            return found

        @wraps(found)
        def call(*args: Any, **kwargs: Any) -> Any:
            operation = _present.get()
            return found(*args, **kwargs) if operation is None else operation.call(found, *args, **kwargs)

        return call


def answering(service: S) -> S:
    """The service, whose calls are carried out once for each step of an operation."""
    return cast(S, _Answering(service))
