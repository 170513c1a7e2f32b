"""Declare what follows an action on users."""

from __future__ import annotations

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association import FEATURE
from secretariat.features.association.models import UserAccount
from secretariat.hookspecs.database import check, effect


@effect(FEATURE, follows=(UserAccount,))
def update_server_rights(unit: WriteUnit) -> None:
    from secretariat.features.association import user_accounts

    user_accounts.update_server_rights(unit)


@check(FEATURE, follows=(UserAccount,))
def keep_full_user(unit: WriteUnit) -> None:
    from secretariat.features.association.user_accounts import check_full_user_remains

    check_full_user_remains(unit)
