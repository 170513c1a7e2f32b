"""Drive the services of whichever released version is on ``sys.path``.

The versions renamed their modules, methods and fields. So a method is found by its name, and its arguments are built
from its annotations.
"""

from __future__ import annotations

import enum
import importlib
import inspect
import re
import sys
import types
import typing
from collections.abc import Mapping
from contextlib import suppress
from datetime import UTC, datetime
from decimal import Decimal
from functools import cache, cached_property
from pathlib import Path
from typing import Any

import sqlalchemy as sa

import secretariat

PACKAGE = Path(secretariat.__file__).parent
REVISION = max(file.name[:4] for file in PACKAGE.glob("*/migrations/versions/0*.py"))
NOW = datetime(2026, 12, 15, 9, tzinfo=UTC)


@cache
def _read_modules() -> dict[str, str]:
    modules = {}
    for file in sorted(PACKAGE.rglob("*.py")):
        parts = file.relative_to(PACKAGE.parent).with_suffix("").parts
        if not {"ui", "cli", "migrations"} & set(parts):
            modules[".".join(parts).removesuffix(".__init__")] = file.read_text("utf-8")
    return modules


@cache
def find_all(pattern: str) -> list[Any]:
    """Return the public classes and functions whose whole name matches a regular expression."""
    return [
        getattr(importlib.import_module(module), name)
        for module, source in _read_modules().items()
        for name in re.findall(rf"^(?:class|def) ({pattern})\b", source, re.MULTILINE)
    ]


def find(pattern: str) -> Any:
    return find_all(pattern)[0]


def _read_hints(annotated: Any) -> dict[str, Any]:
    hints = {}
    for owner in reversed(getattr(annotated, "__mro__", [annotated])):
        for name, hint in inspect.get_annotations(owner).items():
            hints[name] = Any
            with suppress(NameError):  # imported only for the type checker
                source = getattr(hint, "__forward_arg__", hint)
                hints[name] = eval(source, vars(sys.modules[owner.__module__])) if isinstance(source, str) else hint
    return hints


def convert(value: Any, hint: Any) -> Any:
    """Turn plain values into the enums, amounts and commands of an annotation. Skip fields that a version lacks."""
    origin = typing.get_origin(hint)
    arguments = typing.get_args(hint)
    if origin in (types.UnionType, typing.Union):
        return convert(value, arguments[0])
    if isinstance(value, list):
        return tuple(convert(item, arguments[0] if arguments else Any) for item in value)
    if isinstance(value, dict) and origin in (Mapping, dict):
        return {convert(key, arguments[0]): convert(item, arguments[1]) for key, item in value.items()}
    if isinstance(value, dict) and hint is not Any:
        hints = _read_hints(hint)
        return hint(**{name: convert(item, hints[name]) for name, item in value.items() if name in hints})
    if value is not None and isinstance(hint, type) and issubclass(hint, enum.Enum | Decimal):
        return hint(value)
    return value


class OldVersion:
    """An association, open in the released version with a fixed clock."""

    def __init__(self, target: Path | str, *, is_new: bool = False) -> None:
        find("set_language")("fr")
        settings = find("Settings")(actor="Camille Exemple")
        opener = find("new_association" if is_new else "open_association")
        self.app = opener(target, settings, clock=find("FixedClock")(NOW))

    @cached_property
    def _services(self) -> list[Any]:
        found = [getattr(self.app, name, None) for name in dir(self.app) if not name.startswith("_")]
        for service_class in find_all(r"[A-Z]\w+Service") if REVISION >= "0041" else ():
            if len(inspect.signature(service_class).parameters) == 1:
                found.append(self.app.service(service_class))
        unwrapped = (getattr(each, "_service", each) for each in found)
        return [each for each in unwrapped if type(each).__name__.endswith(("Service", "Desk"))]

    def do(self, action: str, /, *arguments: Any, **fields: Any) -> Any:
        """Call ``Service.method``: the start of a class name and a method's name, each with alternatives after ``|``.

        Without positional arguments, the keywords are the fields of the command that the method takes.
        """
        prefix, _, names = action.rpartition(".")
        methods = [
            getattr(service, name)
            for name in names.split("|")
            for service in self._services
            if re.match(prefix, type(service).__name__) and hasattr(service, name)
        ]
        if not methods:
            raise LookupError(f"Revision {REVISION} has no {action}")

        function = inspect.unwrap(methods[0])
        hints = _read_hints(getattr(function, "__func__", function))
        parameters = [name for name in inspect.signature(methods[0]).parameters if name != "self"]
        if fields and not arguments:
            return methods[0](convert(fields, hints[parameters[0]]))
        values = [convert(value, hints.get(name, Any)) for name, value in zip(parameters, arguments, strict=False)]
        return methods[0](*values, **fields)

    def read_rows(self, query: str) -> list[Any]:
        with self.app.store.read() as unit:
            return list(unit.session.execute(sa.text(query)))

    def read_column(self, query: str) -> list[Any]:
        return [row[0] for row in self.read_rows(query)]

    def read_value(self, query: str) -> Any:
        return self.read_column(query)[0]

    def has_table(self, table: str) -> bool:
        with self.app.store.read() as unit:
            return sa.inspect(unit.session.connection()).has_table(table)

    def type_into(self, table: str, row_id: int, **values: Any) -> None:
        """Set fields of a row through the version's own model, as a form does. Skips the fields that it lacks."""
        models = (mapper.class_ for mapper in find("Party").registry.mappers)
        model = next(each for each in models if each.__tablename__ == table)
        with self.app.store.write("Saisie") as unit:
            row = unit.session.get(model, row_id)
            for name, value in values.items():
                if hasattr(model, name):
                    setattr(row, name, value)
