"""Make user actions safe to retry: a repeated service call returns its earlier result.

The window gives each action a ``RetryableOperation``. Every write unit is a numbered step recorded in the journal,
which shows after a lost connection whether the step was committed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any, NamedTuple, TypeVar, cast
from uuid import uuid4

from secretariat.core.errors import InfrastructureError

S = TypeVar("S")

_current: ContextVar[RetryableOperation | None] = ContextVar("operation", default=None)


class StepAlreadyDoneError(BaseException):
    """Signal internally that a step already ran; ``result`` is what its service call returned."""

    def __init__(self, result: Any) -> None:
        super().__init__()
        self.result = result


class _CallResult(NamedTuple):
    """Hold what a service call returned, and the last step that it made."""

    value: Any
    last_step: int


class RetryableOperation:
    """Track one user action, identified by ``number``, so that it can be retried after a failure."""

    def __init__(self) -> None:
        self.number = uuid4().hex
        self._step = 0
        self._results: dict[int, _CallResult] = {}  # by step
        self._uncertain_steps: dict[int, InfrastructureError] = {}
        self._call_depth = 0

    @contextmanager
    def activate(self) -> Iterator[None]:
        """Make the service calls in the block the steps of this operation, counted from the first."""
        self._step = 0
        token = _current.set(self)
        try:
            yield
        finally:
            _current.reset(token)

    def next_step(self, is_journaled: Callable[[str], bool]) -> str:
        """Return the id of the next write unit, or raise ``StepAlreadyDoneError`` if it already ran."""
        self._step += 1
        step = self._step
        number = f"{self.number}-{self._step}"

        if step in self._results and (step not in self._uncertain_steps or is_journaled(number)):
            self._uncertain_steps.pop(step, None)
            earlier = self._results[step]
            self._step = earlier.last_step
            raise StepAlreadyDoneError(earlier.value)

        self._results.pop(step, None)
        self._uncertain_steps.pop(step, None)
        return number

    def mark_step_uncertain(self, fault: InfrastructureError) -> bool:
        """Record that the connection was lost while committing the current step.

        Returns false outside a service call, in which case the caller must raise the error itself.
        """
        if self._call_depth:
            self._uncertain_steps[self._step] = fault
        return bool(self._call_depth)

    def call(self, method: Callable[..., Any], *args: Any, **kwargs: Any) -> Any:
        """Make a service call, or return its earlier result if its steps were already committed."""
        first = self._step + 1
        self._call_depth += 1
        try:
            result = method(*args, **kwargs)
        except StepAlreadyDoneError as done:
            return done.result
        finally:
            self._call_depth -= 1

        # A retry skips all the steps of this call at once, and returns the same result.
        steps = range(first, self._step + 1)
        self._results |= dict.fromkeys(steps, _CallResult(result, last_step=self._step))
        for step in steps:
            if step in self._uncertain_steps:
                raise self._uncertain_steps[step]
        return result


def get_current_operation() -> RetryableOperation:
    """Return the active operation, or a new one for a call that will not be retried."""
    return _current.get() or RetryableOperation()


class _IdempotentProxy:
    def __init__(self, service: object) -> None:
        self._service = service

    def __getattr__(self, name: str) -> Any:
        attribute = getattr(self._service, name)
        if name.startswith("_") or not callable(attribute):
            return attribute

        @wraps(attribute)
        def call(*args: Any, **kwargs: Any) -> Any:
            operation = _current.get()
            return attribute(*args, **kwargs) if operation is None else operation.call(attribute, *args, **kwargs)

        return call


def make_idempotent(service: S) -> S:
    """Wrap a service so that retrying an operation does not repeat its committed calls."""
    return cast(S, _IdempotentProxy(service))
