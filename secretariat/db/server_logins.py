"""Read what a PostgreSQL login may do, and give each user of an association a login with a role's rights."""

from __future__ import annotations

from typing import Any

from sqlalchemy import Connection, Engine, text

from secretariat.core.errors import InfrastructureError, UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.password_strength import TRIVIAL_PASSWORD_MESSAGE, is_trivial_password
from secretariat.core.roles import Role
from secretariat.core.structs import Struct
from secretariat.db.engines import create_server_engine
from secretariat.db.error_translation import NO_ACCESS_MESSAGE, translating_database_errors
from secretariat.db.errors import MissingDatabaseError

_SHORTEST_PASSWORD = 8
_MAX_LOGIN_BYTES = 63  # PostgreSQL's limit on names
_RIGHTS = text("""
    SELECT current_user AS login, pg_get_userbyid(relowner) AS owner, pg_has_role(relowner, 'USAGE') AS is_owner,
        has_table_privilege(oid, 'SELECT') AS can_read,
        has_table_privilege(to_regclass('journal_entry'), 'INSERT')
            AND current_setting('transaction_read_only') = 'off' AS can_write,
        (SELECT rolcreaterole OR rolsuper FROM pg_roles WHERE rolname = current_user) AS can_create_logins
    FROM pg_class WHERE oid = to_regclass('alembic_version')
""")


class LoginRights(Struct, frozen=True, kw_only=True):
    """Hold what the connected login may do. ``owner`` is the login that owns the tables."""

    login: str
    owner: str
    is_owner: bool  # also true of a superuser and of a member of the owner
    can_read: bool
    can_write: bool
    can_create_logins: bool

    def check_can_upgrade(self) -> None:
        """Raise ``UserError`` unless this login owns the tables and may write."""
        if not (self.is_owner and self.can_write):
            raise UserError(
                N_(
                    "The association must first be upgraded for this version of Secrétariat."
                    " Ask the person whose login is “{owner}” to open it once with this version."
                ),
                owner=self.owner,
            )


def read_login_rights(connection: Connection) -> LoginRights | None:
    """Return the rights of the connected login, or None if the database holds no association."""
    row = connection.execute(_RIGHTS).mappings().first()
    return LoginRights(**row) if row else None


def check_login_can_read(engine: Engine) -> LoginRights | None:
    """Return what :func:`read_login_rights` does. Raises ``InfrastructureError`` if the login may not even read."""
    with engine.connect() as connection:
        rights = read_login_rights(connection)
    if rights is not None and not rights.can_read:
        raise InfrastructureError(NO_ACCESS_MESSAGE)
    return rights


def has_association(url: str, password: str = "") -> bool:
    """Return whether a database exists and holds an association. Raises the errors that opening it would."""
    from secretariat.db.migrate import needs_migration

    engine = create_server_engine(url, password)
    try:
        with translating_database_errors(url):
            if (rights := check_login_can_read(engine)) is None:
                return False
            if needs_migration(engine, url):
                rights.check_can_upgrade()
            with engine.connect() as connection:
                return bool(connection.scalar(text("SELECT EXISTS (SELECT FROM association)")))
    except MissingDatabaseError:
        return False
    finally:
        engine.dispose()


def save_login(connection: Connection, login: str, password: str) -> None:
    """Create a login, or change its password if one is given. Only the password's hash reaches the server.

    Raises ``ValidationError`` about ``login`` or ``password``, or ``UserError`` if the present login may not do this.
    """
    is_reserved = login in ("public", "none") or login.startswith("pg_")
    if is_reserved or len(login.encode()) > _MAX_LOGIN_BYTES or not login.isprintable():
        raise ValidationError({"login": UserError(N_("The server does not accept this login. Choose another one."))})

    exists = _has_login(connection, login)
    if exists and not password:
        return

    rights = _check_is_owner(connection)
    if login != rights.login and not rights.can_create_logins:
        raise UserError(
            N_("Your login may not create logins or change passwords. Ask the server’s administrator for CREATEROLE.")
        )

    mark = f"Secrétariat: {connection.scalar(text('SELECT current_database()'))}"
    comment = text("SELECT shobj_description(oid, 'pg_authid') FROM pg_roles WHERE rolname = :login")
    # Logins belong to the whole server: this one may be somebody's in another association.
    if exists and login != rights.login and connection.scalar(comment, {"login": login}) != mark:
        message = N_("This login already exists on the server. Leave the password empty to use it, or choose another.")
        raise ValidationError({"login": UserError(message)})

    if len(password) < _SHORTEST_PASSWORD:
        error = UserError(N_("Choose a password of at least {count} characters."), count=_SHORTEST_PASSWORD)
        raise ValidationError({"password": error})
    if is_trivial_password(password):
        raise ValidationError({"password": UserError(TRIVIAL_PASSWORD_MESSAGE)})

    driver: Any = connection.connection.driver_connection
    verifier = driver.pgconn.encrypt_password(password.encode(), login.encode(), b"scram-sha-256").decode()
    if exists:
        _execute(connection, "ALTER ROLE {login} PASSWORD {0}", verifier, login=login)
    else:
        statements = "CREATE ROLE {login} LOGIN PASSWORD {0}; COMMENT ON ROLE {login} IS {1}"
        _execute(connection, statements, verifier, mark, login=login)


def grant_role(connection: Connection, login: str, role: Role | None) -> None:
    """Give a login exactly the rights of a role, also on the tables of later migrations; None takes all away.

    Does nothing if the server has no such login. Raises ``UserError`` unless the present login owns the tables, and
    ``ValidationError`` about ``login`` if a limited role is asked for a login that has the owner's rights.
    """
    if not _has_login(connection, login):
        return
    owner = _check_is_owner(connection).owner

    if connection.scalar(text("SELECT pg_has_role(:login, :owner, 'USAGE')"), {"login": login, "owner": owner}):
        if role not in (None, Role.FULL):
            message = N_("“{login}” administers this database: the server cannot limit it. Use another login.")
            raise ValidationError({"login": UserError(message, login=login)})
        return

    statements = _build_grant_statements(role)
    database, schema = connection.execute(text("SELECT current_database(), current_schema()")).one()
    _execute(connection, "; ".join(statements), login=login, owner=owner, database=database, schema=schema)


def _build_grant_statements(role: Role | None) -> list[str]:
    """Return the templates, for ``_execute``, that revoke all of a login's rights and then grant those of a role."""
    if role is Role.READ_ONLY:
        privileges = {"TABLES": "SELECT", "SEQUENCES": "SELECT"}
    else:
        privileges = {"TABLES": "SELECT, INSERT, UPDATE, DELETE", "SEQUENCES": "SELECT, USAGE"}

    by_default = "ALTER DEFAULT PRIVILEGES FOR ROLE {owner} IN SCHEMA {schema}"
    statements = []
    for kind, granted in privileges.items():
        statements += [
            f"REVOKE ALL ON ALL {kind} IN SCHEMA {{schema}} FROM {{login}}",
            f"{by_default} REVOKE ALL ON {kind} FROM {{login}}",
        ]
        if role is not None:
            statements += [
                f"GRANT {granted} ON ALL {kind} IN SCHEMA {{schema}} TO {{login}}",
                f"{by_default} GRANT {granted} ON {kind} TO {{login}}",
            ]

    if role is not None:
        protected = "alembic_version" if role is Role.FULL else "alembic_version, user_account"
        statements += [
            f"REVOKE INSERT, UPDATE, DELETE ON {protected} FROM {{login}}",
            "GRANT CONNECT ON DATABASE {database} TO {login}",
            "GRANT USAGE ON SCHEMA {schema} TO {login}",
        ]
    return statements


def _has_login(connection: Connection, login: str) -> bool:
    query = text("SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = :login AND rolcanlogin)")
    return bool(connection.scalar(query, {"login": login}))


def _check_is_owner(connection: Connection) -> LoginRights:
    """Return the login's rights, or raise ``UserError`` if it does not own the tables.

    PostgreSQL itself answers another login's GRANT or REVOKE with a mere warning.
    """
    rights = read_login_rights(connection)
    assert rights is not None
    if not rights.is_owner:
        raise UserError(
            N_("On this server, only the login “{owner}” can give or take away access. Ask the person who has it."),
            owner=rights.owner,
        )
    return rights


def _execute(connection: Connection, template: str, *texts: str, **names: str) -> None:
    """Run statements that take no parameters, with ``texts`` quoted as literals and ``names`` as identifiers."""
    from psycopg import Error, sql

    statement = sql.SQL(template).format(*texts, **{key: sql.Identifier(name) for key, name in names.items()})
    driver: Any = connection.connection.driver_connection
    try:
        driver.execute(statement)  # not through SQLAlchemy, whose errors quote the statement and so the hash
    except Error as error:
        message = N_("The server refused to change this login (code {code}). Ask its administrator.")
        raise UserError(message, code=error.sqlstate or "08006") from None
