"""Load each committee's members, vacancies and warnings on a date (CA-5)."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_statute_rows
from secretariat.features.association.rules import MeetingKind, Statutes, resolve_statutes
from secretariat.features.committees.queries import load_committee_rows, load_mandate_rows
from secretariat.features.committees.queries.mandate_warnings import build_committee_warnings
from secretariat.features.committees.rows import CommitteeDetail, MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind, select_in_office
from secretariat.features.dues.queries import load_dues_statuses
from secretariat.features.members.models import Party

MEETING_KIND_BY_COMMITTEE = {CommitteeKind.BOARD: MeetingKind.BOARD, CommitteeKind.BUREAU: MeetingKind.BUREAU}


def load_committee_statutes(session: Session, kind: CommitteeKind, on: date) -> Statutes:
    """Load the statute rules that apply to a kind of committee on a date."""
    return resolve_statutes(load_statute_rows(session), MEETING_KIND_BY_COMMITTEE.get(kind, MeetingKind.COMMISSION), on)


def load_committee_details(session: Session, on: date, assembly_on: date | None) -> tuple[CommitteeDetail, ...]:
    """Load the details of every committee except the assembly, in a constant number of SQL statements.

    ``assembly_on`` is the date of the next general assembly, if known.
    """
    rules = load_statute_rows(session)
    mandates_by_committee: dict[int, list[MandateRow]] = {}
    for mandate in load_mandate_rows(session, on):
        mandates_by_committee.setdefault(mandate.body_id, []).append(mandate)
    committees = [
        committee for committee in load_committee_rows(session, on) if committee.kind is not CommitteeKind.ASSEMBLY
    ]
    payers = {
        row.organisation_id or row.person_id
        for rows in mandates_by_committee.values()
        for row in rows
        if row.is_sitting
    }
    statuses = load_dues_statuses(session, on, payers) if payers else {}
    unpaid = frozenset(party_id for party_id, status in statuses.items() if not status.is_up_to_date)
    groups = _load_company_groups(session)
    until = assembly_on or add_months(on, 12)
    details = []
    for body in committees:
        mandates = mandates_by_committee.get(body.id, [])
        seats = tuple(select_in_office(mandates, on))
        # The assembly elects the board; other committees renew themselves.
        ending = tuple(row for row in seats if row.last_on is not None and row.last_on <= until)
        details.append(
            CommitteeDetail(
                body=body,
                seats=seats,
                warnings=build_committee_warnings(
                    body,
                    mandates,
                    resolve_statutes(rules, MEETING_KIND_BY_COMMITTEE.get(body.kind, MeetingKind.COMMISSION), on),
                    on=on,
                    assembly_on=assembly_on if body.kind in GOVERNING_KINDS else None,
                    unpaid=unpaid if body.kind in GOVERNING_KINDS else frozenset(),
                    groups=groups,
                ),
                ending=ending,
                vacancy_count=max(0, (body.seats or 0) - len(seats)),
                assembly_on=until,
                has_assembly=assembly_on is not None,
            )
        )
    return tuple(details)


def _load_company_groups(session: Session) -> dict[int, tuple[int, str]]:
    """Return ``(group id, group name)`` by organisation id; a parent company belongs to its own group."""
    parent = alias(Party, "parent")
    query = select(Party.id, parent.id, parent.name).join(parent, parent.id == Party.parent_id)
    groups: dict[int, tuple[int, str]] = {}
    for party_id, group_id, name in session.execute(query):
        groups[party_id] = groups[group_id] = (group_id, name)
    return groups


def find_company_group(session: Session, organisation_id: int) -> tuple[int, str] | None:
    """Return the ``(id, name)`` of an organisation's group of companies, or None."""
    return _load_company_groups(session).get(organisation_id)
