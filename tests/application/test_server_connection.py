"""Test that a real server is reached over TLS, and that each refusal is explained whatever the server's language."""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

import pytest
from sqlalchemy import text

from secretariat.bootstrap import open_association
from secretariat.core import credentials
from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.server_address import ServerAddress, format_recent_target
from secretariat.core.workstation_settings import Settings
from secretariat.db import server_connection
from secretariat.db.errors import MissingDatabaseError, ReadOnlyError, WrongPasswordError
from secretariat.db.migrate import list_revisions
from secretariat.db.store import Store
from secretariat.features.members.models import Category
from tests.helpers.impostor_server import AUTHENTICATION_REQUESTS, run_impostor
from tests.helpers.office_server import OfficeServer, find_free_port, make_certificate, run_office_server


@pytest.fixture(scope="module")
def office() -> Iterator[OfficeServer]:
    with run_office_server() as server:
        server.execute("CREATE DATABASE amis OWNER gestion")
        Store.create(server.url("gestion", "amis")).close()
        for login in ("reader", "stranger", "outsider", "limited CONNECTION LIMIT 0"):
            server.execute(f"CREATE ROLE {login} LOGIN PASSWORD 'secret'")
        server.execute("GRANT SELECT ON ALL TABLES IN SCHEMA public TO reader", "amis")
        yield server


@pytest.fixture(autouse=True)
def _forget_passwords(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(credentials, "_session_passwords", {})


@pytest.mark.parametrize(
    ("url", "mode"),
    [
        ("postgresql://marie@bureau/amis", "require"),
        ("postgresql://marie@192.168.1.20:5433/amis", "require"),
        ("postgresql://marie@localhost.exemple.fr/amis", "require"),
        ("postgresql://marie@localhost/amis?hostaddr=192.168.1.20", "require"),
        ("postgresql://marie@localhost/amis?host=bureau", "require"),
        ("postgresql://marie@localhost/amis", "prefer"),
        ("postgresql://marie@[::1]/amis", "prefer"),
        ("postgresql://marie@/amis?host=/run/postgresql", "prefer"),
        ("postgresql://marie@bureau/amis?sslmode=disable", "disable"),
        ("postgresql://marie@bureau/amis?sslrootcert=/etc/bureau.crt", "verify-ca"),
        ("postgresql://marie@bureau/amis?sslrootcert=system", "verify-full"),
    ],
)
def test_tls_is_required_except_on_this_computer_or_by_choice(url: str, mode: str) -> None:
    assert ServerAddress.parse(url).tls_mode == mode


def test_an_address_with_odd_names_is_parsed_back_from_its_url() -> None:
    address = ServerAddress(
        host="::1", port=5433, database="l’été ?/", user="a@b:c", options={"sslrootcert": "C:\\a b"}
    )
    assert ServerAddress.parse(address.url) == address


def test_an_address_is_shown_without_its_password() -> None:
    assert format_recent_target("postgresql://marie:secret@bureau/amis") == "amis sur le serveur bureau (marie)"


@pytest.mark.postgresql
class TestOfficeServer:
    def test_the_connection_is_encrypted(self, office: OfficeServer) -> None:
        store = Store.open(office.url("gestion", "amis", sslrootcert=str(office.data / "server.crt")))
        with store.read() as unit:
            assert unit.session.scalar(text("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"))
        store.close()

    @pytest.mark.parametrize(
        ("user", "database", "password", "kind", "words"),
        [
            pytest.param("gestion", "amis", "wrong", WrongPasswordError, "mot de passe", id="wrong password"),
            pytest.param("gestion", "amis", "", WrongPasswordError, "mot de passe", id="no password"),
            pytest.param("nobody", "amis", "secret", WrongPasswordError, "mot de passe", id="unknown login"),
            pytest.param(
                "gestion", "password", "secret", MissingDatabaseError, "pas de base", id="no database named password"
            ),
            pytest.param("stranger", "amis", "secret", InfrastructureError, "pg_hba.conf", id="login not let in"),
            pytest.param("limited", "amis", "secret", InfrastructureError, "trop de connexions", id="connection limit"),
            pytest.param("outsider", "amis", "secret", InfrastructureError, "pas accès", id="no right on the tables"),
        ],
    )
    def test_a_refused_connection_says_why(
        self, office: OfficeServer, user: str, database: str, password: str, kind: type[Exception], words: str
    ) -> None:
        with pytest.raises(kind, match=words) as caught:
            Store.open(office.url(user, database, password))
        assert type(caught.value) is kind

    def test_a_wrong_password_is_recognised_without_libpq_codes(
        self, office: OfficeServer, monkeypatch: pytest.MonkeyPatch
    ) -> None:
        monkeypatch.setattr(server_connection, "_ask_for_sqlstates", lambda _connection: False)
        with pytest.raises(WrongPasswordError):
            Store.open(office.url("gestion", "amis", "wrong"))

    @pytest.mark.parametrize(
        ("method", "mode"), [*((method, "") for method in AUTHENTICATION_REQUESTS), ("clear", "prefer")]
    )
    def test_an_impostor_receives_nothing(self, office: OfficeServer, tmp_path: Path, method: str, mode: str) -> None:
        with run_impostor(tmp_path, method) as (port, received), pytest.raises(InfrastructureError) as caught:
            Store.open(replace(office, port=port).url("gestion", "amis", sslmode=mode))
        assert received == b""
        assert "prouvé son identité" in str(caught.value)

    def test_server_that_is_down_is_reported_as_not_responding(self, office: OfficeServer) -> None:
        with pytest.raises(InfrastructureError, match="ne répond pas"):
            Store.open(replace(office, port=find_free_port()).url("gestion", "amis"))

    def test_another_or_a_missing_certificate_is_refused(self, office: OfficeServer, tmp_path: Path) -> None:
        make_certificate(tmp_path / "other.crt", tmp_path / "other.key")
        for name in ("other.crt", "missing.crt"):
            with pytest.raises(InfrastructureError, match="certificat"):
                Store.open(office.url("gestion", "amis", sslrootcert=str(tmp_path / name)))

    def test_a_server_without_tls_is_used_only_by_choice(self, office: OfficeServer) -> None:
        def switch_tls(state: str) -> None:
            office.execute(f"ALTER SYSTEM SET ssl = {state}")
            office.execute("SELECT pg_reload_conf()")
            while office.execute("SHOW ssl") != [(state,)]:
                time.sleep(0.01)

        switch_tls("off")
        try:
            with pytest.raises(InfrastructureError, match="activer TLS"):
                Store.open(office.url("gestion", "amis"))
            Store.open(office.url("gestion", "amis", sslmode="prefer")).close()
        finally:
            switch_tls("on")

    def test_full_disk_is_reported_as_the_disk_of_the_server(self, office: OfficeServer) -> None:
        store = Store.open(office.url("gestion", "amis"))
        with pytest.raises(InfrastructureError, match="disque du serveur"), store.write("Added") as unit:
            unit.session.execute(text("DO 'BEGIN RAISE disk_full; END'"))
        store.close()

    @pytest.mark.parametrize(
        ("user", "options"), [("reader", {}), ("gestion", {"options": "-c default_transaction_read_only=on"})]
    )
    def test_login_that_cannot_write_opens_the_database_read_only(
        self, office: OfficeServer, user: str, options: dict[str, str]
    ) -> None:
        app = open_association(office.url(user, "amis", **options), Settings())
        assert "Vous ne pouvez que consulter" in str(app.store.read_only_error)

        app.store.read_only_error = None  # as if the right were withdrawn after the opening
        with pytest.raises(ReadOnlyError, match="Vous ne pouvez que consulter") as caught, app.store.write() as unit:
            if user != "reader":
                unit.session.execute(text("SET TRANSACTION READ ONLY"))
            unit.add(Category(name="Écoles"))

        # PostgreSQL's codes for insufficient_privilege and read_only_sql_transaction.
        assert caught.value.__cause__.orig.sqlstate == ("42501" if user == "reader" else "25006")
        app.close_without_backup()

    def test_upgrade_by_a_login_that_does_not_own_the_tables_is_refused_and_names_the_owner(
        self, office: OfficeServer
    ) -> None:
        *_older, previous, head = list_revisions()
        office.execute(f"UPDATE alembic_version SET version_num = '{previous}'", "amis")
        try:
            with pytest.raises(UserError, match=r"gestion.*cette version"):
                Store.open(office.url("reader", "amis"))
        finally:
            office.execute(f"UPDATE alembic_version SET version_num = '{head}'", "amis")
