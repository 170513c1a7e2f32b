"""List the roles and registrations that a contact's death ends, in all organisations."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_day_month
from secretariat.features.committees.models import Mandate
from secretariat.features.committees.rules import JOINABLE_KINDS
from secretariat.features.events.models import Registration
from secretariat.features.members.models import Contact, Membership, Party
from secretariat.features.members.rules import ENDED
from secretariat.features.merge.queries.employer_change_impact import (
    find_next_board_meeting,
    format_seat_title,
    iter_upcoming_registrations,
    load_current_mandates,
    load_departure_impact,
)
from secretariat.features.merge.rows import ContactAffiliation, DepartureImpact


def load_death_impact(session: Session, contact_id: int, on: date, today: date) -> DepartureImpact:
    """Load the registrations, mandates and other roles that a contact's death on ``on`` would end.

    Only the successor is left to choose. Raises ``NotFoundError``.
    """
    impact, person_id = (
        load_departure_impact(session, contact_id, on, today),
        session.get_one(Contact, contact_id).person_id,
    )
    current_mandates, ends = load_current_mandates(session, on, Mandate.person_id == person_id), _("Ends that day")
    if (board := find_next_board_meeting(session, today)) is None:
        vacant = _("Ends that day; a task reminds you of the vacant seat")
    else:
        vacant = _(
            "Ends that day; the vacant seat goes on the board's agenda of {date}", date=format_day_month(board.held_on)
        )
    return replace(
        impact,
        registrations=tuple(_iter_cancelled_registrations(session, person_id, today)),
        clubs=tuple(
            _build_fixed_affiliation(mandate.id, body.name, ends)
            for mandate, body in current_mandates
            if body.kind in JOINABLE_KINDS
        ),
        seats=tuple(
            _build_fixed_affiliation(mandate.id, format_seat_title(session, mandate, body), vacant)
            for mandate, body in current_mandates
            if body.kind not in JOINABLE_KINDS
        ),
        others=(
            *(
                _build_fixed_affiliation(
                    contact.id, _("Contact of {name}", name=session.get_one(Party, contact.organisation_id).name), ends
                )
                for contact in load_person_contacts(session, person_id, on)
                if contact.id != contact_id
            ),
            *(
                [_build_fixed_affiliation(membership.id, _("Member in person"), ends)]
                if (membership := find_personal_membership(session, person_id))
                else []
            ),
        ),
    )


def load_person_contacts(session: Session, person_id: int, on: date) -> list[Contact]:
    """Load a person's contact records, in all organisations, that are current on a date or later."""
    query = select(Contact).where(Contact.person_id == person_id, Contact.until.is_(None) | (Contact.until >= on))
    return list(session.scalars(query.order_by(Contact.id)))


def find_personal_membership(session: Session, person_id: int) -> Membership | None:
    """Return a person's own membership, or None if there is none or it has ended."""
    query = select(Membership).where(Membership.party_id == person_id, Membership.state.not_in(ENDED))
    return session.scalars(query.order_by(Membership.id.desc())).first()


def _iter_cancelled_registrations(session: Session, person_id: int, today: date) -> Iterator[ContactAffiliation]:
    for row, title, paid in iter_upcoming_registrations(session, today, Registration.person_id == person_id):
        paid_detail = _("Withdrawn; the first page reminds you of the {amount} paid", amount=paid)
        yield _build_fixed_affiliation(
            row.id, title, paid_detail if paid else _("Withdrawn: neither reminder nor badge")
        )


def _build_fixed_affiliation(id_: int, title: str, detail: str) -> ContactAffiliation:
    return ContactAffiliation(id=id_, title=title, detail=detail, is_open=False)
