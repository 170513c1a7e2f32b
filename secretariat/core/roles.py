"""Define the four roles and what each may change (docs/design/sharing.md#roles)."""

from enum import StrEnum

from secretariat.core.i18n import N_, TextChoices


class Permission(StrEnum):
    """Name what a change needs."""

    MONEY = "money"
    SECRETARIAT = "secretariat"
    COMMON = "common"  # both working roles have it
    ADMINISTRATION = "administration"  # only the full role has it


class Role(TextChoices):
    """List what a user of an association may be allowed to change. Every role may read everything."""

    FULL = "full", N_("Everything")
    MONEY = "money", N_("Treasury")
    SECRETARIAT = "secretariat", N_("Secretariat")
    READ_ONLY = "read_only", N_("Read only")

    def allows(self, permission: Permission) -> bool:
        return permission in _PERMISSIONS[self]


_PERMISSIONS: dict[Role, frozenset[Permission]] = {
    Role.FULL: frozenset(Permission),
    Role.MONEY: frozenset({Permission.MONEY, Permission.COMMON}),
    Role.SECRETARIAT: frozenset({Permission.SECRETARIAT, Permission.COMMON}),
    Role.READ_ONLY: frozenset(),
}
