"""List the steps that fill an association, each with the revisions that have its feature."""

from __future__ import annotations

from collections.abc import Callable

from old_version import REVISION, OldVersion

Step = Callable[[OldVersion], None]
STEPS: list[Step] = []


def step(since: str = "0004", until: str = "9999") -> Callable[[Step], Step]:
    def register(function: Step) -> Step:
        if since <= REVISION <= until:
            STEPS.append(function)
        return function

    return register
