"""Test that each user of a server has a login, and that the server itself enforces read-only access."""

from __future__ import annotations

import itertools
from collections.abc import Iterator
from dataclasses import replace

import psycopg
import pytest

from secretariat.application import Application
from secretariat.bootstrap import open_association
from secretariat.core import credentials
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.roles import Role
from secretariat.core.workstation_settings import Settings
from secretariat.db.store import Store
from secretariat.features.association.user_accounts import SaveUserAccount
from secretariat.features.members.models import Category
from tests.helpers.office_server import OfficeServer, run_office_server

pytestmark = pytest.mark.postgresql
PASSWORD = "un  mot d'été 100%"
_numbers = itertools.count()


@pytest.fixture(scope="module")
def office() -> Iterator[OfficeServer]:
    with run_office_server() as server:
        server.execute("CREATE DATABASE model OWNER gestion")
        Store.create(server.url("gestion", "model")).close()
        server.execute("ALTER SYSTEM SET log_statement = 'all'")
        server.execute("SELECT pg_reload_conf()")
        yield server


@pytest.fixture
def app(office: OfficeServer, monkeypatch: pytest.MonkeyPatch) -> Iterator[Application]:
    """Yield a new association, opened by the owner of its tables."""
    monkeypatch.setattr(credentials, "_session_passwords", {})
    name = f"amis{next(_numbers)}"
    office.execute(f"CREATE DATABASE {name} TEMPLATE model OWNER gestion")
    opened = open_association(office.url("gestion", name), Settings(actor="Marie"))
    yield opened
    opened.close_without_backup()


def add_user(app: Application, login: str, role: Role, password: str = PASSWORD) -> int:
    return app.users.save(SaveUserAccount(name=f"Paul {login}", role=role, login=login, password=password))


def change_user(app: Application, user_id: int, **changes: object) -> None:
    user = next(user for user in app.users.list_users() if user.id == user_id)
    command = SaveUserAccount(id=user.id, version=user.version, name=user.name, role=user.role, login=user.login)
    app.users.save(replace(command, **changes))


def open_as(office: OfficeServer, app: Application, login: str, password: str = PASSWORD) -> Application:
    return open_association(office.url(login, app.store.engine.url.database, password), Settings(actor="Autre"))


def is_allowed(office: OfficeServer, app: Application, login: str, statement: str) -> bool:
    """Return whether the server runs a raw statement for a login, outside the program."""
    with psycopg.connect(office.url(login, app.store.engine.url.database), password=PASSWORD) as connection:
        try:
            connection.execute(statement)
        except psycopg.errors.InsufficientPrivilege:
            return False
    return True


def test_a_reader_can_only_read_both_in_raw_sql_and_in_the_program(office: OfficeServer, app: Application) -> None:
    login = 'lé"a; %s {0} --'  # needs quoting in SQL
    add_user(app, login, Role.READ_ONLY)
    assert is_allowed(office, app, login, "SELECT * FROM party")
    for statement in ("UPDATE party SET version = 1", "DELETE FROM journal_entry", "SELECT nextval('party_id_seq')"):
        assert not is_allowed(office, app, login, statement)

    reader = open_as(office, app, login)
    assert (reader.store.person, reader.store.role) == (f"Paul {login}", Role.READ_ONLY)
    assert "Vous ne pouvez que consulter" in str(reader.store.read_only_error)
    reader.close()


def test_a_working_role_writes_everything_but_the_users(office: OfficeServer, app: Application) -> None:
    add_user(app, "tresor", Role.MONEY)
    treasurer = open_as(office, app, "tresor")
    with treasurer.store.write("Added") as unit:
        unit.add(Category(name="Écoles"))
    assert not treasurer.privacy.wipe()
    treasurer.close_without_backup()

    assert not is_allowed(office, app, "tresor", "UPDATE user_account SET role = 'full'")

    # The rights cover tables that are created later.
    with app.store.engine.begin() as connection:  # as a later migration would
        connection.exec_driver_sql("CREATE TABLE later (id bigserial)")
    assert is_allowed(office, app, "tresor", "INSERT INTO later DEFAULT VALUES")


def test_rights_follow_a_change_of_role_its_undo_and_a_removal(office: OfficeServer, app: Application) -> None:
    user_id = add_user(app, "paul", Role.SECRETARIAT)
    change_user(app, user_id, role=Role.READ_ONLY)
    assert not is_allowed(office, app, "paul", "UPDATE party SET version = 1")

    app.undo()
    assert is_allowed(office, app, "paul", "UPDATE party SET version = 1")

    app.users.remove(user_id)
    assert not is_allowed(office, app, "paul", "SELECT * FROM party")
    with pytest.raises(InfrastructureError, match="pas accès"):
        open_as(office, app, "paul")


def test_a_password_can_be_replaced_and_is_written_nowhere(office: OfficeServer, app: Application) -> None:
    change_user(app, add_user(app, "anne", Role.MONEY), password="tout-nouveau")
    open_as(office, app, "anne", "tout-nouveau").close_without_backup()
    log = (office.data.parent / "log").read_bytes()
    assert b"ALTER ROLE" in log
    assert b"tout-nouveau" not in log


@pytest.mark.parametrize(
    ("login", "role", "password", "words"),
    [
        pytest.param("public", Role.MONEY, PASSWORD, "accepte pas", id="reserved name"),
        pytest.param("x" * 64, Role.MONEY, PASSWORD, "accepte pas", id="name too long"),
        pytest.param("new", Role.MONEY, "", "au moins 8", id="no password"),
        pytest.param("new", Role.MONEY, "Chorale2027!", "facile à deviner", id="trivial password"),
        pytest.param("postgres", Role.FULL, PASSWORD, "existe déjà", id="password for an existing login"),
        pytest.param("postgres", Role.READ_ONLY, "", "ne peut pas limiter", id="superuser as a reader"),
    ],
)
def test_an_unusable_login_saves_nothing(app: Application, login: str, role: Role, password: str, words: str) -> None:
    with pytest.raises(UserError, match=words):
        add_user(app, login, role, password)
    assert not app.users.list_users()


def test_creating_a_login_needs_createrole(office: OfficeServer, app: Application) -> None:
    office.execute("ALTER ROLE gestion NOCREATEROLE")
    try:
        with pytest.raises(UserError, match="CREATEROLE"):
            add_user(app, "never", Role.MONEY)
    finally:
        office.execute("ALTER ROLE gestion CREATEROLE")


def test_a_full_user_who_does_not_own_the_tables_can_rename_a_user_but_not_remove_one(
    office: OfficeServer, app: Application
) -> None:
    reader_id = add_user(app, "lecteur", Role.READ_ONLY)
    add_user(app, "adjoint", Role.FULL)
    deputy = open_as(office, app, "adjoint")
    change_user(deputy, reader_id, name="Jean")
    with pytest.raises(UserError, match="gestion"):
        deputy.users.remove(reader_id)
    deputy.close_without_backup()


def test_the_owner_is_not_locked_out_by_giving_herself_another_login(office: OfficeServer, app: Application) -> None:
    add_user(app, "luc", Role.MONEY)
    change_user(app, app.users.current.id, login="marie", password=PASSWORD)
    assert app.store.role is Role.FULL
