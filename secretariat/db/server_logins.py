"""Read what a PostgreSQL login may do, and give each user of an association a login with a role's rights."""

from __future__ import annotations

from dataclasses import dataclass

from sqlalchemy import Connection, Engine, text

from secretariat.core.errors import InfrastructureError, UserError
from secretariat.core.i18n import N_
from secretariat.db.errors import NO_ACCESS_MESSAGE

_RIGHTS = text("""
    SELECT current_user AS login, pg_get_userbyid(relowner) AS owner, pg_has_role(relowner, 'USAGE') AS is_owner,
        has_table_privilege(oid, 'SELECT') AS can_read,
        has_table_privilege(to_regclass('journal_entry'), 'INSERT')
            AND current_setting('transaction_read_only') = 'off' AS can_write,
        (SELECT rolcreaterole OR rolsuper FROM pg_roles WHERE rolname = current_user) AS can_create_logins
    FROM pg_class WHERE oid = to_regclass('alembic_version')
""")


@dataclass(frozen=True, slots=True, kw_only=True)
class LoginRights:
    """Hold what the connected login may do. ``owner`` is the login that owns the tables."""

    login: str
    owner: str
    is_owner: bool  # also true of a superuser and of a member of the owner
    can_read: bool
    can_write: bool
    can_create_logins: bool

    def check_can_upgrade(self) -> None:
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
