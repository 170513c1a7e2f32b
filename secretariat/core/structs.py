"""Define the base class of rows, commands and other plain values.

A ``msgspec.Struct`` is declared some twenty times faster than a dataclass, which compiles its methods at each start.
Use a dataclass only for what a struct lacks: ``compare``, ``init``, ``metadata`` or ``repr`` on a field, or an ABC.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from functools import cache
from typing import TYPE_CHECKING, Any

import msgspec


@cache
def _describe_fields(kind: type[msgspec.Struct]) -> dict[str, dataclasses.Field[Any]]:
    twin = dataclasses.make_dataclass(kind.__name__, kind.__struct_fields__, init=False, repr=False, eq=False)
    return {field.name: field for field in dataclasses.fields(twin)}


class _FieldDescriptions:
    def __get__(self, _instance: object, kind: type[msgspec.Struct]) -> dict[str, dataclasses.Field[Any]]:
        return _describe_fields(kind)


if TYPE_CHECKING:  # mypy would refuse a frozen subclass of the class below
    from msgspec import Struct as Struct
else:

    class Struct(msgspec.Struct):
        """Hold named values, which ``replace``, ``asdict``, ``astuple`` and ``is_dataclass`` accept.

        ``fields`` gives only their names: read their defaults with ``msgspec.structs.fields``.
        """

        __dataclass_fields__ = _FieldDescriptions()


def to_json_values(value: msgspec.Struct, encode: Callable[[Any], object] | None = None) -> dict[str, Any]:
    """Convert a struct to what JSON gives back once stored, with lists for tuples. ``encode`` converts other types."""
    values: dict[str, Any] = msgspec.json.decode(msgspec.json.encode(value, enc_hook=encode))
    return values


def set_frozen_field(value: object, name: str, content: object) -> None:
    """Set a field of a frozen struct or dataclass, which nothing else may hold yet."""
    if isinstance(value, msgspec.Struct):
        msgspec.structs.force_setattr(value, name, content)
    else:
        object.__setattr__(value, name, content)
