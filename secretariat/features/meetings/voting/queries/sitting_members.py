"""Load who sits on a committee before an election to it."""

from __future__ import annotations

from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.models import Committee
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.committees.queries.mandates import load_mandate_rows, select_seats
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    CommitteeKind,
    MandateFunction,
    list_held_offices,
)
from secretariat.features.committees.terms import is_open_ended, is_term_due, select_last_known
from secretariat.features.meetings.voting.rows import SittingMember


@document_language()
def load_sitting_members(session: Session, committee: Committee, day: date) -> tuple[SittingMember, ...]:
    """Load who sat on a committee on the eve of a date, including those whose term ran out while awaiting it."""
    eve = day - timedelta(days=1)
    # However old the last known board is, an election is the occasion to say what became of it.
    running = [replace(row, in_office_until=None) for row in select_last_known(load_mandate_rows(session, eve), eve)]
    officers = {
        row.person_id: row
        for row in running
        if row.committee_kind is CommitteeKind.BUREAU and row.function is not MandateFunction.MEMBER
    }

    seats = select_seats(committee, running, eve)
    departures = load_departure_reasons(session, seats, day) if seats else {}

    members = []
    for mandate in seats:
        office_mandate = officers.get(mandate.person_id, mandate) if committee.kind in GOVERNING_KINDS else mandate
        offices = list_held_offices(office_mandate.function, office_mandate.given_title)
        members.append(
            SittingMember(
                person_id=mandate.person_id,
                organisation_id=mandate.organisation_id,
                name=mandate.person,
                offices=offices,
                title=office_mandate.title if offices else office_mandate.given_title,
                is_undated=office_mandate.starts_on == SINCE_ALWAYS,
                is_due=mandate.committee_id == committee.id and is_term_due(mandate, day),
                is_open_ended=is_open_ended(mandate),
                has_own_seat=mandate.committee_id == committee.id,
                has_departed=mandate.id in departures,
            )
        )
    return tuple(members)
