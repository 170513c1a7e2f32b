"""Declare what follows an action for pending e-mails and templates."""

from __future__ import annotations

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail import FEATURE
from secretariat.features.members.models import Contact, CustomField, Party
from secretariat.hookspecs.database import effect


@effect(FEATURE, follows=(Party, Contact))
def redirect_pending_emails(unit: WriteUnit) -> None:
    from secretariat.features.mail import address_change_sync

    address_change_sync.redirect_pending_emails(unit)


@effect(FEATURE, follows=(CustomField,))
def follow_renamed_fields(unit: WriteUnit) -> None:
    from secretariat.features.mail import custom_field_sync

    if unit.kind == "do":
        custom_field_sync.follow_renamed_fields(unit)
