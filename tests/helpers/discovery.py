"""Find the program's modules, classes and calls as live objects, so that tests survive renames and moves."""

from __future__ import annotations

import ast
import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass, is_dataclass
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

import secretariat
import secretariat.features.members.commands

UI = "ui"
"""The ``layer`` of all screens: ``secretariat.ui`` and the ``ui`` package of each feature."""


@cache
def read_sources(layer: str = "") -> dict[str, str]:
    """Read the source of the modules with ``layer`` in their dotted name, by that name, without importing any."""
    folder = Path(secretariat.__path__[0])
    sources = {}
    for file in sorted(folder.rglob("*.py")):
        parts = file.relative_to(folder.parent).with_suffix("").parts
        if not layer or layer in parts:
            sources[".".join(parts).removesuffix(".__init__")] = file.read_text(encoding="utf-8")
    assert sources, f"no source in {folder}"
    return sources


def find_modules(pattern: str | re.Pattern[str], layer: str = "") -> set[ModuleType]:
    """Import the modules whose source matches a pattern. Spell our own names in it with ``name_pattern``."""
    return {import_module(name) for name, source in read_sources(layer).items() if re.search(pattern, source)}


def name_pattern(*targets: Any) -> str:
    """Build a regular expression that matches the name of any of these classes or functions."""
    return f"(?:{'|'.join(target.__name__ for target in targets)})"


def attribute_name(access: Callable[[], object]) -> str:
    """Return ``"field"`` for ``lambda: Class.field``, which refactoring tools follow, unlike a string."""
    class_name, name = access.__code__.co_names
    owner = access.__globals__[class_name]
    assert hasattr(owner, name) or name in owner.__dataclass_fields__, f"{class_name} has no {name}"
    return name


@cache
def parse_module(module: ModuleType) -> ast.Module:
    """Parse the source of one of the program's modules."""
    return ast.parse(read_sources()[module.__name__])


def find_subclasses(base: type, layer: str) -> set[type]:
    """Find the direct and indirect subclasses of a class that a layer defines."""
    modules = {import_module(name).__name__ for name in read_sources(layer)}
    classes = base.__subclasses__()
    for subclass in classes:  # the list grows, so that the loop reaches indirect subclasses
        classes.extend(subclass.__subclasses__())
    subclasses = {subclass for subclass in classes if subclass.__module__ in modules}
    assert subclasses, f"no subclass of {base}"
    return subclasses


def find_commands() -> set[type]:
    """Find the dataclasses that the command modules of all features define."""
    layer = secretariat.features.members.commands.__name__.rpartition(".")[2]
    commands = set()
    for name in read_sources():
        if layer not in name.split("."):
            continue
        for value in vars(import_module(name)).values():
            if isinstance(value, type) and is_dataclass(value) and value.__module__ == name:
                commands.add(value)
    assert commands
    return commands


@cache
def _list_imports(module: ModuleType) -> dict[str, tuple[str, str]]:
    """Map each name that a module imports from the program to its module and its original name."""
    imports = {}
    for node in ast.walk(parse_module(module)):
        if isinstance(node, ast.ImportFrom) and node.module in read_sources():
            for alias in node.names:
                imports[alias.asname or alias.name] = (node.module, alias.name)
    return imports


def resolve(module: ModuleType, node: ast.AST | None) -> Any:
    """Return the global or imported object that a dotted name denotes in a module, else ``None``."""
    if isinstance(node, ast.Attribute):
        parent = resolve(module, node.value)
        return getattr(parent, node.attr, None) if isinstance(parent, ModuleType | type) else None
    if not isinstance(node, ast.Name):
        return None
    if node.id not in vars(module) and node.id in _list_imports(module):  # imported inside a function
        origin, name = _list_imports(module)[node.id]
        return resolve_name(f"{origin}.{name}")
    return vars(module).get(node.id)


def find_imported(module: ModuleType, *targets: Any) -> set[Any]:
    """Find which of these classes and functions a module uses without defining them."""
    used = {id(resolve(module, node)) for node in ast.walk(parse_module(module))}
    return {target for target in targets if id(target) in used and target.__module__ != module.__name__}


def find_importers(*targets: Any) -> set[ModuleType]:
    """Find the modules that use any of these classes and functions without defining it."""
    return {module for module in find_modules(name_pattern(*targets)) if find_imported(module, *targets)}


@dataclass(frozen=True)
class CallSite:
    """A call in the program. ``partial(f, x)`` counts as ``f(x)``."""

    module: ModuleType
    scopes: tuple[ast.ClassDef | ast.FunctionDef, ...]
    node: ast.Call

    def __repr__(self) -> str:
        return f"{self.module.__name__}:{self.node.lineno}"

    @property
    def target(self) -> Any:
        """The class or function called; ``None`` for a method of an instance."""
        return resolve(self.module, self.node.func)

    @property
    def caller(self) -> Any:
        """The outermost function or method around the call; for a constructor, its class."""
        owner: Any = self.module
        for scope in self.scopes:
            if isinstance(scope, ast.FunctionDef):
                return owner if scope.name == "__init__" else getattr(owner, scope.name)
            owner = getattr(owner, scope.name)
        return owner

    @property
    def parameter_types(self) -> dict[str, Any]:
        """The annotated class of each parameter of the functions around the call."""
        types = {}
        for scope in self.scopes:
            if isinstance(scope, ast.FunctionDef):
                for parameter in (*scope.args.args, *scope.args.kwonlyargs):
                    types[parameter.arg] = resolve(self.module, parameter.annotation)
        return types

    def is_call_of(self, target: Any) -> bool:
        """Tell whether this calls a class, function or method. Methods are recognised by their name alone."""
        if "." in target.__qualname__:
            return isinstance(self.node.func, ast.Attribute) and self.node.func.attr == target.__name__
        return self.target is target

    def list_nested_calls(self) -> list[CallSite]:
        """List the calls made in the arguments of this one."""
        return list(_walk_calls(self.module, self.scopes, self.node))


def _walk_calls(module: ModuleType, scopes: tuple[Any, ...], parent: ast.AST) -> Iterator[CallSite]:
    for node in ast.iter_child_nodes(parent):
        if isinstance(node, ast.Call):
            call = node
            if resolve(module, node.func) is partial:
                call = ast.copy_location(ast.Call(node.args[0], node.args[1:], node.keywords), node)
            yield CallSite(module, scopes, call)
        is_scope = isinstance(node, ast.ClassDef | ast.FunctionDef)
        yield from _walk_calls(module, (*scopes, node) if is_scope else scopes, node)


@cache
def list_calls(module: ModuleType) -> tuple[CallSite, ...]:
    """List every call in a module, in source order."""
    return tuple(_walk_calls(module, (), parse_module(module)))


@cache
def find_calls(target: Any, layer: str = "") -> tuple[CallSite, ...]:
    """Find the calls of a class, function or method, and fail if there is none."""
    modules = sorted(find_modules(rf"{target.__name__}\b", layer), key=lambda module: module.__name__)
    calls = tuple(call for module in modules for call in list_calls(module) if call.is_call_of(target))
    assert calls, f"nothing calls {target}"
    return calls
