"""Test the signature filter of member lists, and the migration of the former field « Charte signée le »."""

from __future__ import annotations

from datetime import date
from importlib import import_module

import pytest
from alembic.migration import MigrationContext
from alembic.operations import Operations

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.features.charters.commands import WithdrawSignature
from secretariat.features.charters.rules import CharterKind, SigningMethod
from secretariat.features.charters.service import ChartersService
from secretariat.features.members.commands import AddMember, EditMember, SaveList
from secretariat.features.members.rules.filter_criteria import Criterion, CriterionOperator
from secretariat.features.members_tab.member_filter_evaluation import build_list_predicate
from secretariat.features.members_tab.member_filter_fields import build_filter_fields, load_date_fields
from tests.helpers.services.charters import SECOND, sign, write
from tests.helpers.services.newsletter_sample import add_newsletter_readers

pytestmark = pytest.mark.both_databases

HAS_SIGNED = Criterion("charter", CriterionOperator.FILLED)


@pytest.fixture
def members(app: Application) -> list[int]:
    """Return the ids of eight new members."""
    add_newsletter_readers(app)
    return [
        app.members.add_member(AddMember(category_id=1, name=f"Société {letter}", joined_on=date(2020, 1, 1)))
        for letter in "ABCDEFGH"
    ]


def list_members(app: Application, *criteria: Criterion) -> set[int]:
    fields = build_filter_fields(app.members.extra_fields(), load_date_fields(app))
    matches = build_list_predicate(criteria, fields, app.today)
    return {row.id for row in app.overview.rows() if matches(row)}


def migrate_again(app: Application) -> None:
    """Run migration 0030, which changes data only, on what the test wrote in the former way."""
    migration = import_module("secretariat.db.migrations.versions.0030_charter_dates_to_signatures")
    with app.store.engine.begin() as connection, Operations.context(MigrationContext.configure(connection)):
        migration.upgrade()


def write_former_field(app: Application, party_id: int, value: str) -> None:
    version = app.members.member(party_id).version
    app.members.edit_member(EditMember(party_id=party_id, version=version, extra={"charter_signed_on": value}))


def test_a_list_gives_the_signatories_of_the_current_version(app: Application, members: list[int]) -> None:
    charter = write(app)
    sign(app, charter, members[7])
    write(app, charter)
    signatures = [sign(app, charter, party_id) for party_id in members[:7]]
    app.service(ChartersService).withdraw(WithdrawSignature(id=signatures[6], withdrawn_on=SECOND))
    manifesto = write(app, title="Manifeste", kind=CharterKind.MANIFESTO)
    sign(app, manifesto, members[7])

    assert list_members(app, HAS_SIGNED) == set(members[:6])
    assert len(app.service(ChartersService).detail(charter).signatories) == 6
    assert list_members(app, Criterion(f"charter.{manifesto}", CriterionOperator.FILLED)) == {members[7]}


def test_with_charters_off_only_a_saved_list_keeps_its_criterion(app: Application, members: list[int]) -> None:
    sign(app, write(app), members[0])
    app.association.set_feature_enabled("charters", False)
    assert load_date_fields(app) == ()

    app.members.save_list(SaveList(name="Signataires", criteria=(HAS_SIGNED,)))
    assert [field.key for field in load_date_fields(app)] == ["charter"]
    assert list_members(app, HAS_SIGNED) == {members[0]}


def test_migration_turns_the_former_dates_into_signatures_of_a_new_charter(
    app: Application, members: list[int]
) -> None:
    existing = write(app)
    app.association.set_feature_enabled("charters", False)
    for party_id, value in zip(members, ("2024-02-03", "2025-05-06", "oui"), strict=False):
        write_former_field(app, party_id, value)
    app.members.save_list(
        SaveList(name="Récents", criteria=(Criterion("extra.charter_signed_on", CriterionOperator.FROM, "2025-01-01"),))
    )

    migrate_again(app)

    charters = app.service(ChartersService)
    migrated = charters.detail(charters.charters()[1].id)
    assert migrated.charter.title == "Charte (dates reprises des fiches)"
    assert charters.detail(existing).signatories == ()
    assert {line.id: line.signatures[0].signed_on for line in migrated.signatories} == {
        members[0]: date(2024, 2, 3),
        members[1]: date(2025, 5, 6),
    }
    assert {line.signatures[0].means for line in migrated.signatories} == {SigningMethod.UNKNOWN}
    assert migrated.published == ()
    assert "charters" in app.enabled_features
    assert [app.members.member(party_id).extra for party_id in members[:3]] == [{}, {}, {"Charte signée le": "oui"}]
    assert list_members(app, *app.members.saved_lists()[0].criteria) == {members[1]}


def test_an_action_that_wrote_the_former_field_is_shown_but_not_undone(app: Application, members: list[int]) -> None:
    write_former_field(app, members[0], "2024-02-03")
    entry_id = app.undo_log.next_undo()
    migrate_again(app)
    (change,) = app.overview.detail(members[0]).history[0].details
    assert "Charte signée le" in change
    with pytest.raises(UserError, match="ne peut pas être défaite"):
        app.undo(entry_id)


def test_a_file_without_the_former_field_gets_no_charter(app: Application, members: list[int]) -> None:
    app.association.set_feature_enabled("charters", False)
    migrate_again(app)
    assert app.service(ChartersService).charters() == ()
    assert "charters" not in app.enabled_features
