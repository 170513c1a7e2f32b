"""What the death of a contact ends, in whichever organisation's name it was held."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.base.formats import full_day_month
from secretariat.base.i18n import _
from secretariat.bodies.records import Mandate
from secretariat.bodies.rules import GROUPS
from secretariat.events.records import Registration
from secretariat.lives.reads.departures import departure, mandates, next_board, places, seat_title
from secretariat.lives.rows import Belonging, Departure
from secretariat.members.records import Contact, Membership, Party
from secretariat.members.rules import ENDED


def bereavement(session: Session, contact_id: int, on: date, today: date) -> Departure:
    """What is to be settled when the person of a contact died on a day; only the successor is a choice.

    Raises ``NotFound``.
    """
    had, person_id = departure(session, contact_id, on, today), session.get_one(Contact, contact_id).person_id
    held, ends = mandates(session, on, Mandate.person_id == person_id), _("Ends that day")
    if (board := next_board(session, today)) is None:
        vacant = _("Ends that day; a task reminds you of the vacant seat")
    else:
        vacant = _(
            "Ends that day; the vacant seat goes on the board's agenda of {date}", date=full_day_month(board.held_on)
        )
    return replace(
        had,
        registrations=tuple(_withdrawn(session, person_id, today)),
        clubs=tuple(_told(mandate.id, body.name, ends) for mandate, body in held if body.kind in GROUPS),
        seats=tuple(
            _told(mandate.id, seat_title(session, mandate, body), vacant)
            for mandate, body in held
            if body.kind not in GROUPS
        ),
        others=(
            *(
                _told(each.id, _("Contact of {name}", name=session.get_one(Party, each.organisation_id).name), ends)
                for each in posts(session, person_id, on)
                if each.id != contact_id
            ),
            *([_told(own.id, _("Member in person"), ends)] if (own := own_membership(session, person_id)) else []),
        ),
    )


def posts(session: Session, person_id: int, on: date) -> list[Contact]:
    """Where a person is a contact on a day, or was to be later."""
    query = select(Contact).where(Contact.person_id == person_id, Contact.until.is_(None) | (Contact.until >= on))
    return list(session.scalars(query.order_by(Contact.id)))


def own_membership(session: Session, person_id: int) -> Membership | None:
    """That which a person has in his own name, unless it has ended."""
    query = select(Membership).where(Membership.party_id == person_id, Membership.state.not_in(ENDED))
    return session.scalars(query.order_by(Membership.id.desc())).first()


def _withdrawn(session: Session, person_id: int, today: date) -> Iterator[Belonging]:
    for row, title, paid in places(session, today, Registration.person_id == person_id):
        said = _("Withdrawn; the first page reminds you of the {amount} paid", amount=paid)
        yield _told(row.id, title, said if paid else _("Withdrawn: neither reminder nor badge"))


def _told(id_: int, title: str, detail: str) -> Belonging:
    return Belonging(id=id_, title=title, detail=detail, is_open=False)
