"""Test that no source file repeats a list of the tables, fields or menu actions declared elsewhere."""

from __future__ import annotations

import ast
import inspect
import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import fields, is_dataclass

import pytest

import secretariat.application  # noqa: F401 (declares every table)
from secretariat.db.migrate import get_migrations_folder
from secretariat.db.model_base import Base
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.fields.importable_fields import FIELDS
from secretariat.hookspecs.window import MENU_ENTRIES
from secretariat.shell.ui import menu_entries
from tests.helpers.discovery import (
    find_calls,
    parse_module,
    read_sources,
    resolve,
)

COLUMNS = {column.name for table in Base.metadata.tables.values() for column in table.columns}
MENU_ACTIONS = re.findall(r'(?:MenuAction|anytime)\(\s*"(\w+)"', inspect.getsource(menu_entries))
# Each kind of name, with the number from which a collection counts as a list. Two fields are only a pair.
DECLARED = (
    (2, {*Base.metadata.tables}),
    (2, {*MENU_ACTIONS, *(entry.name for entry in MENU_ENTRIES.all())}),
    (3, COLUMNS | {field.key for field in FIELDS}),
)


def _get_elements(node: ast.AST) -> list[ast.expr | None]:
    if isinstance(node, (ast.Tuple, ast.List, ast.Set)):
        return [*node.elts]
    if isinstance(node, ast.Dict):
        return node.keys
    if isinstance(node, ast.Call) and getattr(node.func, "id", "") not in ("Table", "Index", "UniqueConstraint"):
        return [*node.args]
    return []


def _find_name_lists(source: str) -> Iterator[int]:
    """Yield the line numbers of collections that consist mostly of declared names.

    Dicts inside functions count as data rows and are skipped, unless they are used directly for a lookup. The fields
    that a copy by name leaves out are skipped too: the copy itself fails when their list is incomplete.
    """
    nodes = [*ast.walk(ast.parse(source))]
    functions = [node for node in nodes if isinstance(node, (ast.FunctionDef, ast.Lambda))]
    rows = {child for function in functions for child in ast.walk(function) if isinstance(child, ast.Dict)}
    rows -= {node.value for node in nodes if isinstance(node, (ast.Subscript, ast.Attribute))}
    left_out = {node.value for node in nodes if isinstance(node, ast.keyword) and node.arg in ("skipped", "defaulted")}

    for node in nodes:
        elements = [] if node in rows or node in left_out else _get_elements(node)
        if not elements:
            continue
        texts = {child.value for child in elements if isinstance(child, ast.Constant) and isinstance(child.value, str)}
        if any(len(texts & names) >= max(minimum, len(texts) / 2) for minimum, names in DECLARED):
            yield getattr(node, "lineno", 0)


def test_no_source_lists_tables_fields_or_actions_that_are_declared_elsewhere() -> None:
    """A new one is then added in one place: take the others from ``columns``, ``fields()`` or a mark beside them."""
    assert all(names for _minimum, names in DECLARED)
    violations = [
        f"{module}:{line}"
        for module, source in read_sources().items()
        if get_migrations_folder().name not in module.split(".")  # a schema written out
        and module != "secretariat.db.former_names"  # names that are no longer declared
        # Rules about some fields, which a library cannot import.
        and module not in ("secretariat.importing.member_lists", "secretariat.importing.headerless_lists")
        # The keys of a form's own fields, which it shows and hides in groups.
        and module != "secretariat.features.meetings.ui.election_dialog"
        # Kinds of mailing, some of which are named like the table of the paper that they carry.
        and module != "secretariat.features.mail.rules.kinds"
        for line in _find_name_lists(source)
    ]
    assert not violations, violations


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
        ("copy_fields(Place, row, defaulted=('street', 'postcode', 'city'))", False),
        ("REACHED = ('phone', 'mobile')", False),
        ("Index('ix_party', 'street', 'postcode', 'city')", False),
    ],
)
def test_only_collections_of_declared_names_are_reported_as_lists(source: str, is_list: bool) -> None:
    assert any(_find_name_lists(source)) == is_list


def test_every_field_of_a_saved_command_is_a_column_or_is_read_by_the_action() -> None:
    """A field under any other name would be accepted and never saved."""
    used_names = defaultdict(set)
    for call in find_calls(WriteUnit.save):
        model = resolve(call.module, call.node.args[0]) if call.node.args else None
        if not hasattr(model, "__table__"):  # a method of the same name on another class
            continue

        parameter = ast.unparse(call.node.args[2])
        if parameter not in call.parameter_types:  # a command nested in the one that the action takes
            parameter = next(name for name, annotation in call.parameter_types.items() if is_dataclass(annotation))
        columns = {column.name for column in model.__table__.columns}
        read_attributes = {
            node.attr
            for node in ast.walk(parse_module(call.module))
            if isinstance(node, ast.Attribute) and getattr(node.value, "id", None) == parameter
        }
        used_names[call.caller, call.parameter_types[parameter]] |= columns | read_attributes

    assert len(used_names) > 15
    for (action, command), names in used_names.items():
        assert {field.name for field in fields(command)} <= names, action
