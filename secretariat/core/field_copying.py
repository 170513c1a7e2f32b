"""Copy fields by name between objects."""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection
from dataclasses import fields
from functools import cache
from typing import Any, Final, TypeVar

T = TypeVar("T")


class Unchanged(enum.Enum):
    """Define the sentinel for a field that an update command leaves unchanged."""

    KEPT = "kept"


UNCHANGED: Final = Unchanged.KEPT


def with_optional_fields(source: type, *, exclude: Collection[str] = ()) -> Callable[[type[T]], type[T]]:
    """Return a class decorator that adds the missing fields of ``source``, defaulting to ``UNCHANGED``.

    Place it below ``@dataclass``.
    """

    def decorate(request: type[T]) -> type[T]:
        for spec in fields(source):
            if spec.name not in request.__annotations__ and spec.name not in exclude:
                request.__annotations__[spec.name] = Any
                setattr(request, spec.name, UNCHANGED)
        return request

    return decorate


def copy_fields(kind: type[T], source: object, /, **overrides: Any) -> T:
    """Create an instance of ``kind`` from the same-named attributes of ``source`` and from ``overrides``.

    Do not use it for a row that carries money or votes; call the constructor with named fields. mypy checks nothing
    here, and a field that is renamed on one side silently takes its default.
    """
    copied = {name: getattr(source, name) for name in _find_common_fields((kind, type(source)), *overrides)}
    return kind(**copied, **overrides)


@cache
def _find_common_fields(kinds: tuple[type, type], *excluded: str) -> tuple[str, ...]:
    kind, source = kinds
    names = getattr(kind, "__dataclass_fields__", kind.__annotations__)
    return tuple(name for name in names if name not in excluded and hasattr(source, name))
