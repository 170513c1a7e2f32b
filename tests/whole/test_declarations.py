"""Tables, fields and actions are named where they are declared: no source lists their names once more."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path

import pytest

import secretariat.application
from secretariat.members.transfer.fields import FIELDS
from secretariat.store.base import Base
from secretariat.ui.menus import ACTIONS

SOURCES = Path(secretariat.application.__file__).parents[1]
COLUMNS = {column.name for table in Base.metadata.tables.values() for column in table.columns}
# From how many names on they are a list: two fields are a pair (« phone or mobile »).
DECLARED = (
    (2, {*Base.metadata.tables}),
    (2, {action.name for action in ACTIONS}),
    (3, COLUMNS | {field.key for field in FIELDS}),
)


def _side_by_side(node: ast.AST) -> list[ast.expr | None]:
    if isinstance(node, (ast.Tuple, ast.List, ast.Set)):
        return [*node.elts]
    if isinstance(node, ast.Dict):
        return node.keys
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") not in ("Table", "Index", "UniqueConstraint"):
        return [*node.args]
    return []


def _lists(source: str) -> Iterator[int]:
    """The lines on which declared names stand side by side, with hardly anything else.

    A dict made in a function is a row, or what a form shows: each name has its value there, unless it is looked up.
    """
    nodes = [*ast.walk(ast.parse(source))]
    functions = [node for node in nodes if isinstance(node, (ast.FunctionDef, ast.Lambda))]
    rows = {each for function in functions for each in ast.walk(function) if isinstance(each, ast.Dict)}
    rows -= {node.value for node in nodes if isinstance(node, (ast.Subscript, ast.Attribute))}
    for node in nodes:
        found = [] if node in rows else _side_by_side(node)
        texts = {each.value for each in found if isinstance(each, ast.Constant) and isinstance(each.value, str)}
        if any(len(texts & names) >= max(least, len(texts) / 2) for least, names in DECLARED):
            yield getattr(node, "lineno", 0)


def test_no_source_lists_tables_fields_or_actions_that_are_declared_elsewhere() -> None:
    """A new one is then added in one place: take the others from ``columns``, ``fields()`` or a mark beside them."""
    wrong = [
        f"{path.relative_to(SOURCES)}:{line}"
        for path in sorted(SOURCES.rglob("*.py"))
        if "migrations" not in path.parts  # a schema written out
        for line in _lists(path.read_text(encoding="utf-8"))
    ]
    assert not wrong, wrong


@pytest.mark.parametrize(
    ("source", "is_list"),
    [
        ("PLACE = ('street', 'postcode', 'city')", True),
        ("def f(row):\n return [getattr(row, name) for name in {'street', 'postcode', 'city', 'room'}]", True),
        ("SHOWN = {'phone': phone, 'siret': siret, 'iban': iban}", True),
        ("def f(key):\n return {'phone': phone, 'siret': siret, 'iban': iban}[key]", True),
        ("def f(key):\n return {'phone': phone, 'siret': siret, 'iban': iban}.get(key)", True),
        ("unit.changed(Event, 'starts_at', 'place', 'city')", True),
        ("OWNED = ('party_address', 'headcount')", True),
        ("MENU = ('undo', 'redo')", True),
        ("def f(row):\n return {'street': row.street, 'postcode': row.postcode, 'city': row.city}", False),
        ("REACHED = ('phone', 'mobile')", False),
        ("Index('ix_party', 'street', 'postcode', 'city')", False),
    ],
)
def test_what_a_list_of_declared_names_is(source: str, is_list: bool) -> None:
    assert any(_lists(source)) == is_list


def _lost(path: Path) -> Iterator[tuple[str, set[str]]]:
    """By action that writes a request into a row by the names that both have: the fields that go nowhere."""
    module = import_module(".".join(path.relative_to(SOURCES.parent).with_suffix("").parts).removesuffix(".__init__"))
    tree = ast.parse(path.read_text(encoding="utf-8"))
    read = {
        node.attr for node in ast.walk(tree) if isinstance(node, ast.Attribute) and ast.unparse(node.value) == "command"
    }
    for action in (node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef)):
        calls = [node for node in ast.walk(action) if isinstance(node, ast.Call)]
        kinds = [ast.unparse(call.args[0]) for call in calls if ast.unparse(call.func) == "unit.save"]
        if kinds:
            request = next(ast.unparse(each.annotation or each) for each in action.args.args if each.arg == "command")
            columns = {column.name for kind in kinds for column in getattr(module, kind).__table__.columns}
            yield action.name, {*getattr(module, request).__dataclass_fields__} - columns - read


def test_every_field_of_a_request_is_a_column_of_its_row_or_is_read_by_the_action() -> None:
    """One that is called otherwise would be typed, accepted, and never written."""
    saving = [path for path in SOURCES.rglob("*.py") if "unit.save(" in path.read_text(encoding="utf-8")]
    found = dict(each for path in saving for each in _lost(path))
    assert len(found) > 15
    assert not {action: lost for action, lost in found.items() if lost}
