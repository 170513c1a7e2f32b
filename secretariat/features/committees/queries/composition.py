"""Load each committee's details: its members, the seats to fill and its warnings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.date_arithmetic import add_months
from secretariat.features.association.queries import load_statute_rows
from secretariat.features.association.rows import StatuteRow
from secretariat.features.association.rules import MeetingKind, Statutes, resolve_statutes
from secretariat.features.committees.mandate_warnings import build_committee_warnings, get_payer_id
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.committees.queries.mandates import load_committee_rows, load_mandate_rows, select_seats
from secretariat.features.committees.rows import CommitteeDetail, MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.members.queries.company_groups import load_company_groups

MEETING_KIND_BY_COMMITTEE = {CommitteeKind.BOARD: MeetingKind.BOARD, CommitteeKind.BUREAU: MeetingKind.BUREAU}


def load_committee_statutes(session: Session, kind: CommitteeKind, on: date) -> Statutes:
    """Load the statute rules that apply to a kind of committee on a date."""
    return _resolve_committee_statutes(load_statute_rows(session), kind, on)


def _resolve_committee_statutes(rules: Sequence[StatuteRow], kind: CommitteeKind, on: date) -> Statutes:
    return resolve_statutes(rules, MEETING_KIND_BY_COMMITTEE.get(kind, MeetingKind.COMMISSION), on)


def load_committee_details(session: Session, on: date, assembly_on: date | None) -> tuple[CommitteeDetail, ...]:
    """Load the details of every committee except the assembly, in a constant number of SQL statements.

    ``assembly_on`` is the date of the next general assembly, if known.
    """
    rules = load_statute_rows(session)
    all_mandates = load_mandate_rows(session, on)
    committees = [
        committee for committee in load_committee_rows(session, on) if committee.kind is not CommitteeKind.ASSEMBLY
    ]
    unpaid = _load_unpaid_ids(session, all_mandates, on)
    groups = load_company_groups(session)
    departures = load_departure_reasons(session, [mandate for mandate in all_mandates if mandate.is_sitting], on)
    until = assembly_on or add_months(on, 12)
    # An assembly is not held on the same day every year, and renews the terms that end soon after it.
    last_end_on = add_months(assembly_on, 3) if assembly_on else until

    details = []
    for committee in committees:
        seats = tuple(select_seats(committee, all_mandates, on))
        ending = tuple(row for row in seats if row.last_on is not None and row.last_on <= last_end_on)

        # The assembly elects the board; other committees renew themselves.
        is_governing = committee.kind in GOVERNING_KINDS
        warnings = build_committee_warnings(
            committee,
            [mandate for mandate in all_mandates if mandate.committee_id == committee.id],
            _resolve_committee_statutes(rules, committee.kind, on),
            on=on,
            assembly_on=assembly_on if is_governing else None,
            unpaid=unpaid if is_governing else frozenset(),
            groups=groups,
            departures=departures,
        )

        details.append(
            CommitteeDetail(
                committee=committee,
                seats=seats,
                warnings=warnings,
                ending=ending,
                vacancy_count=max(0, (committee.seats or 0) - len(seats)),
                assembly_on=until,
                has_assembly=assembly_on is not None,
            )
        )
    return tuple(details)


def _load_unpaid_ids(session: Session, mandates: Iterable[MandateRow], on: date) -> frozenset[int]:
    """Load the ids of the people in office, or of the organisations that they represent, whose dues are late."""
    payer_ids = {get_payer_id(row) for row in mandates if row.is_sitting}
    if not payer_ids:
        return frozenset()

    statuses = load_dues_statuses(session, on, payer_ids)
    return frozenset(party_id for party_id, status in statuses.items() if not status.is_up_to_date)
