"""Find which features a test of ``tests/ui`` is about, from the pages, routes and classes that it names."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import fields, is_dataclass
from functools import cache, partial
from types import CodeType, FunctionType, ModuleType
from typing import Any

from secretariat.core.registry import find_feature, get_features
from secretariat.hookspecs.window import DIALOGS, PAGES, SETTINGS_SECTIONS
from tests.helpers.ui.screens import SCREENS


def find_features_of_test(item: Any) -> set[str]:
    """Return the features that a test's parameters name or, failing that, those that its code names."""
    parameters = list(item.callspec.params.values()) if hasattr(item, "callspec") else []
    tables = [value for name, value in vars(item.module).items() if name.isupper() and isinstance(value, dict)]
    cases = [_look_up_case(parameter, [*tables, SCREENS]) for parameter in parameters]
    if features := find_features(cases):
        return features
    # The test may loop over a whole table, as the sweep of dialogs does.
    references = _list_references(item.function, item.function.__code__)
    return find_features([list(value.items()) if isinstance(value, dict) else value for value in references])


def _look_up_case(parameter: object, tables: list[dict[Any, Any]]) -> list[object]:
    """Return a parameter with what it stands for: most sweeps take the keys of a table of openers."""
    if not isinstance(parameter, str):
        return [parameter]
    entries = [table[parameter] for table in tables if parameter in table]
    if not entries:
        return [*parameter.split()]  # a page, then one of its parts

    groups = [entry for entry in entries if isinstance(entry, tuple)]
    screens = []
    for group in groups:
        screens += [SCREENS.get(name) for name in group if isinstance(name, str)]
    return [parameter, *entries, *screens]


def find_features(values: Iterable[object]) -> set[str]:
    """Return the features that own these values, their contents, or what the test helpers among them use."""
    features: set[str] = set()
    pending = list(values)
    seen: dict[int, object] = {}  # holds the values, so that their ids are not reused
    while pending:
        value = pending.pop()
        if id(value) not in seen:
            seen[id(value)] = value
            features.update(_find_owners(value))
            pending.extend(_list_contents(value))
    return features


def _find_owners(value: object) -> Iterator[str]:
    if isinstance(value, str | type):
        yield from _map_screen_owners().get(value, ())

    if isinstance(value, str):
        module = value
    elif isinstance(value, ModuleType):
        module = value.__name__
    else:
        module = getattr(value, "__module__", None) or ""

    if feature := find_feature(module):
        yield feature.name


@cache
def _map_screen_owners() -> dict[object, set[str]]:
    """Map the key and the routes of each page, settings section and dialog to the features that register them."""
    owners = defaultdict(set)
    for name in get_features():
        for spec in (*PAGES.enabled([name]), *SETTINGS_SECTIONS.enabled([name])):
            for key in (spec.key, *spec.routes):
                owners[key].add(name)
        for dialog in DIALOGS.enabled([name]):
            owners[dialog.route].add(name)
    return owners


def _list_contents(value: object) -> Iterable[object]:
    # Dictionaries stay closed: a helper that reads one entry of ``SCREENS`` is not about every feature.
    if isinstance(value, tuple | list):
        return value
    if isinstance(value, partial):
        return [value.func, *value.args, *value.keywords.values()]
    if isinstance(value, type):
        return value.__bases__  # a page also shows the subclasses of its routes
    if is_dataclass(value):
        return [type(value), *(getattr(value, field.name) for field in fields(value))]
    if isinstance(value, FunctionType) and value.__module__.startswith("tests."):
        captured = [cell.cell_contents for cell in value.__closure__ or ()]
        return [value.__defaults__, *captured, *_list_references(value, value.__code__)]
    return []


def _list_references(function: FunctionType, code: CodeType) -> Iterator[object]:
    """Yield the globals and the constants that a function uses, nested functions included."""
    yield from (function.__globals__[name] for name in code.co_names if name in function.__globals__)
    for constant in code.co_consts:
        if isinstance(constant, CodeType):
            yield from _list_references(function, constant)
        else:
            yield constant
