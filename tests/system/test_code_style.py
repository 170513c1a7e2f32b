"""Test that the code follows the style rules of CONTRIBUTING.md that Ruff cannot check."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import PurePosixPath

import pytest

from tests.helpers.project_files import read_project_files

READER_NAME = re.compile(r"_?(find|load|ask)(_|$)")
WRITING_CALL = re.compile(
    r"(unit|session)\.(add|add_\w+|defer|save|edit|delete|touch|label|take_number|insert_\w+|notices\.\w+)$|store\.write\w*$"
)


def is_packed(assignment: ast.Assign) -> bool:
    """Return whether a statement has the form ``a, b = x, y`` and is not a swap."""
    if not isinstance(assignment.value, ast.Tuple):
        return False
    values = assignment.value.elts
    if any(isinstance(value, ast.Starred) for value in values):
        return False
    return any(
        isinstance(target, ast.Tuple) and set(map(ast.unparse, target.elts)) != set(map(ast.unparse, values))
        for target in assignment.targets
    )


def is_writing_reader(function: ast.FunctionDef) -> bool:
    """Return whether a function is named as a reader, yet calls a writing method of the unit of work or the store."""
    if not READER_NAME.match(function.name):
        return False
    return any(
        isinstance(node, ast.Call) and WRITING_CALL.search(ast.unparse(node.func)) for node in ast.walk(function)
    )


def find_violations(path: str, source: str) -> Iterator[tuple[int, str]]:
    """Yield the line number and description of each style violation in a file."""
    file_name = PurePosixPath(path).name
    if "_and_" in file_name:
        yield 1, "_and_ in a file name"
    for node in ast.walk(ast.parse(source, path)):
        if isinstance(node, ast.Assign) and is_packed(node):
            yield node.lineno, "packed assignment"
        elif isinstance(node, ast.IfExp):
            if any(isinstance(inner, ast.IfExp) and inner is not node for inner in ast.walk(node)):
                yield node.lineno, "nested conditional expression"
            elif node.end_lineno != node.lineno:
                yield node.lineno, "conditional expression on several lines"
        elif file_name == "__init__.py" and isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef):
            yield node.lineno, "definition in __init__.py"
        elif isinstance(node, ast.FunctionDef) and is_writing_reader(node):
            yield node.lineno, "find_, load_ or ask_ function that writes"


@pytest.mark.parametrize(
    ("path", "source", "expected"),
    [
        ("a.py", "a, b = 1, 2", ["packed assignment"]),
        ("a.py", "a, b = b, None", ["packed assignment"]),
        ("a.py", "a[0], b.c = b.c, a[0]", []),
        ("a.py", "a, b = pair", []),
        ("a.py", "a = 1 if b else 2", []),
        ("a.py", "a = 1 if b else f(2 if c else 3)", ["nested conditional expression"]),
        ("a.py", "a = (1 if b\n else 2)", ["conditional expression on several lines"]),
        ("a/__init__.py", "def f(): ...", ["definition in __init__.py"]),
        ("a/__init__.py", "class A: ...", ["definition in __init__.py"]),
        ("a/__init__.py", "FEATURE = Feature()", []),
        ("a.py", "def _find_a(unit): unit.add(a)", ["find_, load_ or ask_ function that writes"]),
        ("a.py", "def ask_a(unit): unit.notices.append(a)", ["find_, load_ or ask_ function that writes"]),
        ("a.py", "def load_a(unit): ids.add(unit.get(A, 1))", []),
        ("a.py", "def get_or_create_a(unit): unit.add(a)", []),
        ("a_and_b.py", "", ["_and_ in a file name"]),
    ],
)
def test_only_the_forbidden_forms_are_reported(path: str, source: str, expected: list[str]) -> None:
    assert [description for _line, description in find_violations(path, source)] == expected


def test_the_project_has_no_style_violation() -> None:
    violations = [
        f"{path}:{line}: {description}"
        for path, source in read_project_files(".py", ".spec").items()
        for line, description in find_violations(path, source)
    ]
    assert not violations, "\n".join(violations)
