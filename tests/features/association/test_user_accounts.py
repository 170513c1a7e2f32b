"""Test the user accounts: who is working, what each role refuses, and that one user keeps the full role."""

import json
import shutil
from collections.abc import Iterator
from contextlib import closing
from datetime import UTC, date, datetime
from pathlib import Path

import pytest
from sqlalchemy import func, select, update

from secretariat.application import Application
from secretariat.bootstrap import new_association, open_association
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.roles import Permission, Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.errors import RoleError, UnknownUserError
from secretariat.features.association.commands import UpdateAssociation
from secretariat.features.association.user_accounts import SaveUserAccount
from secretariat.features.ledger.models import Account, Transaction
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.rules.members import State
from tests.helpers import member_imports
from tests.helpers.cli.runner import Run
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.import_files import csv_file
from tests.helpers.services.tickets_sample import HELLOASSO, build_list_import, prepare_workshop, ticket


@pytest.fixture
def marie(tmp_path: Path, clock: FixedClock) -> Iterator[Application]:
    """Yield a club at Marie's computer, to which she has added Paul as treasurer."""
    with closing(new_association(tmp_path / "club.secretariat", Settings(actor="Marie"), clock=clock)) as app:
        create_club(app)
        app.users.save(SaveUserAccount(name="Paul", role=Role.MONEY))
        yield app


def set_role(app: Application, name: str, role: Role) -> None:
    user = app.users.find(name)
    app.users.save(SaveUserAccount(id=user.id, version=user.version, name=name, role=role))


def count_transactions(app: Application) -> int:
    with app.store.read() as unit:
        return unit.session.scalar(select(func.count(Transaction.id))) or 0


def test_adding_the_first_user_also_adds_the_current_person_and_undo_removes_both(marie: Application) -> None:
    assert [(user.name, user.role) for user in marie.users.users] == [("Marie", Role.FULL), ("Paul", Role.MONEY)]

    marie.undo()
    assert list(marie.users.users) == []
    assert not marie.users.must_ask
    assert marie.store.role == Role.FULL


def test_two_users_cannot_have_names_that_differ_only_by_case(marie: Application) -> None:
    with pytest.raises(ValidationError):
        marie.users.save(SaveUserAccount(name="paul", role=Role.FULL))


def test_last_full_user_is_neither_demoted_nor_removed_even_by_undo(marie: Application) -> None:
    for change in (lambda: set_role(marie, "Marie", Role.MONEY), lambda: marie.users.remove(marie.users.users[0].id)):
        with pytest.raises(UserError, match=r"Everything|Tout"):
            change()

    # Once Marie is demoted, undoing Paul's promotion would leave nobody with the full role.
    set_role(marie, "Paul", Role.FULL)
    promotion = marie.history()[0].id
    set_role(marie, "Marie", Role.SECRETARIAT)
    marie.users.identify("Paul")
    with pytest.raises(UserError, match=r"Everything|Tout"):
        marie.undo(promotion)


def test_computer_asks_for_its_user_once_and_remembers_for_any_copy_of_the_file(
    marie: Application, tmp_path: Path
) -> None:
    settings = Settings(actor="paul")
    with closing(open_association(marie.store.target, settings, clock=marie.clock)) as paul:
        assert paul.users.must_ask
        assert paul.users.suggest_user() == paul.users.find("Paul")
        with pytest.raises(UnknownUserError):
            add_person(paul, "Anne Roy")

        paul.users.identify("Paul")
        add_person(paul, "Anne Roy")
        assert paul.history()[0].actor == "Paul"

    marie.close()
    copy = shutil.copy(marie.store.target, tmp_path / "newer.secretariat")
    with closing(open_association(copy, settings, clock=marie.clock)) as paul:
        assert not paul.users.must_ask
        assert paul.store.role == Role.MONEY


def test_role_change_and_removal_of_a_user_reach_another_open_window(marie: Application) -> None:
    with closing(open_association(marie.store.target, Settings())) as paul:
        paul.users.identify("Paul")
        set_role(marie, "Paul", Role.READ_ONLY)
        paul.store.poll()
        with pytest.raises(RoleError, match="Marie"):
            add_person(paul, "Anne Roy")

        marie.users.remove(marie.users.find("Paul").id)
        paul.store.poll()
        assert paul.users.must_ask
        assert paul.store.is_read_only


@pytest.mark.parametrize("role", list(Role))
def test_upkeep_at_opening_is_never_refused_and_a_reader_writes_nothing(marie: Application, role: Role) -> None:
    add_person(marie, "Luc Bon")
    marie.members.change_state(
        ChangeState(party_id=add_person(marie, "Anne Roy"), state=State.RESIGNED, since=date(2027, 8, 31))
    )
    set_role(marie, "Paul", role)

    next_season = FixedClock(datetime(2027, 9, 2, 10, tzinfo=UTC))
    with closing(open_association(marie.store.target, Settings(), clock=next_season)) as paul:
        assert not paul.store.has_written
        paul.users.identify("Paul")
        assert len(marie.store.poll()) == (0 if role is Role.READ_ONLY else 1)
        assert len(paul.dues.debts()) >= 1


def test_sql_statement_that_bypasses_the_journal_is_still_checked_against_the_role(marie: Application) -> None:
    marie.store.role = Role.SECRETARIAT
    with pytest.raises(RoleError), marie.store.write() as unit:
        unit.session.execute(update(Account).values(name="Autre"))
    assert "Autre" not in [account.name for account in marie.ledger.accounts()]


def test_secretary_imports_members_without_payments_which_a_second_import_adds(
    marie: Application, tmp_path: Path
) -> None:
    rows = [("Nom", "Prénom", "Tarif", "Payé 2026-2027"), ("Morel", "Eva", "Normal", "40")]
    file = csv_file(tmp_path / "liste.csv", rows)
    marie.store.role = Role.SECRETARIAT
    assert "Marie" in member_imports.import_file(marie, file, dry_run=True).notes[0]
    assert member_imports.import_file(marie, file).to_create == 1
    assert count_transactions(marie) == 0

    marie.store.role = Role.MONEY
    assert member_imports.import_file(marie, file).to_create == 0
    assert count_transactions(marie) == 1


def test_secretary_imports_tickets_without_payments_which_a_second_import_adds(app: Application) -> None:
    event = prepare_workshop(app)
    lines = (HELLOASSO, ticket(1, "Eva Morel", "eva@example.org"))
    before = count_transactions(app)

    app.store.role = Role.SECRETARIAT
    app.tickets.import_participants(build_list_import(event, *lines, records_payments=False))
    assert len(app.events.registrations(event)) == 1
    assert count_transactions(app) == before

    app.store.role = Role.FULL
    app.tickets.import_participants(build_list_import(event, *lines))
    assert len(app.events.registrations(event)) == 1
    assert count_transactions(app) == before + 1


def test_commands_run_as_the_remembered_user_or_the_one_given_by_option(run: Run, tmp_path: Path) -> None:
    file = tmp_path / "a.secretariat"
    backup = tmp_path / "b.secretariat"
    run("new", file, "--name", "Essai")
    assert run("--db", file, "users", "add", "Paul", "money").code == 0
    assert run("--db", file, "backup", backup).code == 0

    # The option names the user of one command: a treasurer may not switch a feature.
    assert "Trésorerie" in run("--db", file, "--user", "Paul", "features", "off", "press").err
    assert run("--db", file, "users", "set", "paul", "secretariat").code == 0

    # The remembered user runs the later commands: a secretary may not restore a backup.
    assert run("--db", file, "users", "use", "Paul").code == 0
    users = json.loads(run("--db", file, "users", "list", "--json").out)
    assert [(user["name"], user["role"]) for user in users if user["is_you"]] == [("Paul", "secretariat")]
    assert "Secrétariat" in run("restore", backup, file).err


def test_refusal_names_the_permitted_users_with_the_specific_role_first(marie: Application) -> None:
    marie.store.role = Role.SECRETARIAT
    assert marie.store.find_refusal(Permission.MONEY).endswith("demandez à Paul ou à Marie.")
    assert marie.store.find_refusal(Permission.ADMINISTRATION).endswith("demandez à Marie.")


def test_reader_is_sent_to_somebody_who_may_make_the_change(marie: Application) -> None:
    marie.store.role = Role.READ_ONLY
    with pytest.raises(RoleError, match=r"demandez à Marie\.$"):
        marie.users.save(SaveUserAccount(name="Sam", role=Role.FULL))


@pytest.mark.parametrize(
    "change", [{"iban": "FR7699999000010001234567809"}, {"bic": "AAAAFRPPXXX"}, {"account_holder": "Sam"}]
)
def test_bank_details_need_the_treasurer(marie: Application, change: dict[str, str]) -> None:
    def update(role: Role, **values: str) -> None:
        marie.store.role = role
        marie.association.update_association(copy_fields(UpdateAssociation, marie.association.detail(), **values))

    with pytest.raises(RoleError, match="Paul"):
        update(Role.SECRETARIAT, **change)
    update(Role.MONEY, **change)

    # The secretary may still save other settings, with the bank details unchanged.
    update(Role.SECRETARIAT, city="Riom")
