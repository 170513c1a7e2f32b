"""Refuse a kind of members that would hide existing records."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.member_kind import MemberKind
from secretariat.features.members.models import Guardianship, Household, Membership, Party
from secretariat.features.members.rules.members import ENDED, PartyKind


def check_member_kind(session: Session, kind: MemberKind) -> None:
    """Raise ``ValidationError`` for persons while an organisation is a member, or for organisations with families."""
    if not kind.has_organisations:
        _check_no_organisation_is_member(session)
    elif not kind.has_persons:
        _check_no_families(session)


def _check_no_organisation_is_member(session: Session) -> None:
    query = (
        select(Party.name)
        .join(Membership, Membership.party_id == Party.id)
        .where(Party.kind == PartyKind.ORGANISATION, Membership.state.not_in(ENDED), ~Party.is_archived)
    )
    name = session.scalar(query.order_by(Party.sort_key).limit(1))
    if name is not None:
        message = N_("Some members are organisations, such as {name}. Choose “both”, or record their departure.")
        raise ValidationError({"member_kind": UserError(message, name=name)})


def _check_no_families(session: Session) -> None:
    if any(session.scalar(select(table.id).limit(1)) for table in (Household, Guardianship)):
        message = N_("Some members have a household or a guardian. Choose “both” to keep seeing them.")
        raise ValidationError({"member_kind": UserError(message)})
