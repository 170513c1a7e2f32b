"""Test that a text field needs only its declaration to be edited, listed, exchanged, merged and erased."""

from __future__ import annotations

import sqlite3
from contextlib import closing
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.personal_data import ErasurePolicy
from secretariat.db.sharing.typed_values import read_typed_values
from secretariat.features.members.commands import AddMember, EditMember, SaveCategory
from secretariat.features.members.fields.importable_fields import FIELDS, MemberImportField
from secretariat.features.members.personal_data import PERSONAL_DATA_SPECS
from secretariat.features.members.rules.field_definitions import PARTY_FACTS
from secretariat.features.members.rules.members import PartyKind
from secretariat.features.merge.commands import MergeRecords
from tests.helpers import member_imports
from tests.helpers.services.import_files import create_association

TEXT_FIELDS = [
    field
    for field in FIELDS
    if field.key in PARTY_FACTS and field.form and field.tense is None and field.read is collapse_spaces
]
VALUE = "Zanzibar"

pytestmark = pytest.mark.parametrize("field", TEXT_FIELDS, ids=lambda field: field.key)


@pytest.fixture
def party_id(app: Application, field: MemberImportField) -> int:
    """Add a member, then fill in the field."""
    create_association(app)
    app.members.save_category(SaveCategory(name="Actif"))
    party_id = _add_member(app, field)
    app.members.edit_member(EditMember(party_id=party_id, version=None, **{field.key: VALUE}))
    return party_id


def _add_member(app: Application, field: MemberImportField) -> int:
    category_id = app.members.categories()[0].id
    if field.form is PartyKind.PERSON:
        command = AddMember(kind=PartyKind.PERSON, first_name="Anne", last_name="Roux", category_id=category_id)
    else:
        command = AddMember(name="Alizé", category_id=category_id)
    return app.members.add_member(command)


@pytest.mark.usefixtures("party_id")
def test_an_edit_is_in_the_list_and_the_history(app: Application, field: MemberImportField) -> None:
    (row,) = app.overview.rows()
    assert row.get_field(field.key) == VALUE

    entry_id = app.history(limit=1)[0].id
    assert any(VALUE in line for line in app.overview.describe_changes([entry_id])[entry_id])
    with closing(sqlite3.connect(app.store.target)) as version:
        assert VALUE in [value.text for value in read_typed_values(version, entry_id)]


def test_an_export_imported_again_restores_the_value(
    app: Application, field: MemberImportField, party_id: int, tmp_path: Path
) -> None:
    file = tmp_path / "members.csv"
    app.overview.export_members(file)
    app.undo()
    assert getattr(app.overview.detail(party_id).detail, field.key) == ""

    member_imports.import_file(app, file)
    assert getattr(app.overview.detail(party_id).detail, field.key) == VALUE


def test_a_merge_keeps_the_value_of_the_absorbed_record(
    app: Application, field: MemberImportField, party_id: int
) -> None:
    kept_id = _add_member(app, field)
    app.merge.merge(MergeRecords(kept_id=kept_id, absorbed_id=party_id))
    assert getattr(app.overview.detail(kept_id).detail, field.key) == VALUE


def test_erasure_blanks_the_column(field: MemberImportField) -> None:
    (policy,) = (column.policy for column in PERSONAL_DATA_SPECS[0].facts if column.attribute.key == field.key)
    assert policy is ErasurePolicy.ERASED
