"""Query the officers, their changes and the declarations due to the prefecture (AG-38)."""

from __future__ import annotations

from collections.abc import Iterable
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import add_months
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.rules import Territory
from secretariat.features.committees.models import Declaration, Mandate
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import DeclarationRow, MandateRow, OfficerRow, OfficersDiff
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    PROTOCOL_ORDER,
    CommitteeKind,
    MandateFunction,
    SignaturePower,
    compute_declaration_deadline,
    compute_precedence,
)
from secretariat.features.members.models import Party

# Older changes are only history: they were declared at the time, or never will be.
_LOOKBACK_MONTHS = 12


def load_officers(session: Session, on: date) -> tuple[OfficerRow, ...]:
    """Load the board and bureau members at the end of a date, each person once, in order of rank."""
    return _build_officer_rows(session, _load_officer_mandates(session, on), on)


def load_officers_change(session: Session, since: date, on: date) -> OfficersDiff:
    """Compare the officers at the end of ``since`` with those at the end of ``on``."""
    mandates = _load_officer_mandates(session, on)
    before = {officer.person_id: officer for officer in _build_officer_rows(session, mandates, since)}
    after = {officer.person_id: officer for officer in _build_officer_rows(session, mandates, on)}
    stayed = [officer for officer in after.values() if officer.person_id in before]
    return OfficersDiff(
        changed_on=on,
        outgoing=tuple(officer for officer in before.values() if officer.person_id not in after),
        incoming=tuple(officer for officer in after.values() if officer.person_id not in before),
        changed=tuple(officer for officer in stayed if officer.functions != before[officer.person_id].functions),
        unchanged=tuple(officer for officer in stayed if officer.functions == before[officer.person_id].functions),
    )


def build_remaining_bureau_notices(session: Session, day: date) -> list[str]:
    """Return a notice for each person who leaves the board on a date but keeps a bureau mandate.

    Such a person stays on the list sent to the prefecture.
    """
    if not (find_record_by(session, Mandate.ended_on, day) or find_record_by(session, Mandate.planned_end_on, day)):
        return []
    rows = [mandate for mandate in _load_officer_mandates(session, day) if mandate.starts_on <= day]
    board = [mandate for mandate in rows if mandate.body_kind is CommitteeKind.BOARD]
    staying = {mandate.person_id for mandate in board if _is_active_at_day_end(mandate, day)}
    departing_ids = {mandate.person_id for mandate in board if mandate.last_on == day} - staying
    return [
        _(
            "{name} is leaving the board but is still “{title}”. End that mandate too if necessary.",
            name=mandate.person,
            title=mandate.title,
        )
        for mandate in rows
        if mandate.body_kind is CommitteeKind.BUREAU
        and mandate.person_id in departing_ids
        and _is_active_at_day_end(mandate, day)
    ]


def build_vacant_office_notices(session: Session, day: date) -> list[str]:
    """Return a notice if there are officers at the end of a date but no president or no treasurer."""
    held = {mandate.function for mandate in _load_officer_mandates(session, day) if _is_active_at_day_end(mandate, day)}
    offices = (
        (_("the presidency"), {MandateFunction.PRESIDENT, MandateFunction.CO_PRESIDENT}),
        (_("the treasurer’s office"), {MandateFunction.TREASURER}),
    )
    empty = [name for name, functions in offices if not held & functions]
    if not held or not empty:
        return []
    return [
        _(
            "Nobody holds {offices} on that date. If your statutes require it, complete “Officers and board”. If "
            "officers were appointed later, attach the documents of that meeting.",
            offices=format_list(empty),
        )
    ]


def load_officer_change_dates(session: Session, on: date) -> tuple[date, ...]:
    """Load the dates in the last twelve months on which the officers changed, latest first."""
    mandates = _load_officer_mandates(session, on)
    days = {mandate.starts_on for mandate in mandates} | {
        mandate.ended_on for mandate in mandates if mandate.ended_on is not None
    }
    recent = add_months(on, -_LOOKBACK_MONTHS)
    change_dates = []
    for day in sorted(days, reverse=True):
        if recent < day <= on and _get_held_offices(mandates, day) != _get_held_offices(
            mandates, day - timedelta(days=1)
        ):
            change_dates.append(day)
    return tuple(change_dates)


def load_declarations(session: Session, territory: Territory, on: date) -> tuple[DeclarationRow, ...]:
    """Load the declared and undeclared changes of officers, latest first.

    A declaration also covers all earlier changes.
    """
    records = {row.changed_on: row for row in session.scalars(select(Declaration))}
    declared = [row.changed_on for row in records.values() if row.declared_on is not None]
    covered_until = max(declared, default=date.min)
    days = {day for day in load_officer_change_dates(session, on) if day > covered_until} | set(records)
    rows = []
    for day in sorted(days, reverse=True):
        deadline = compute_declaration_deadline(day, territory)
        row = records.get(day)
        rows.append(
            DeclarationRow(
                changed_on=day,
                deadline=deadline,
                days_left=(deadline.rolled - on).days,
                declared_on=row.declared_on if row else None,
                receipt=row.receipt if row else "",
            )
        )
    return tuple(rows)


def find_declaration(session: Session, changed_on: date) -> Declaration | None:
    return find_record_by(session, Declaration.changed_on, changed_on)


def _load_officer_mandates(session: Session, on: date) -> list[MandateRow]:
    return [mandate for mandate in load_mandate_rows(session, on) if mandate.body_kind in GOVERNING_KINDS]


def _is_active_at_day_end(mandate: MandateRow, on: date) -> bool:
    """Return whether a mandate is active at the end of a date; it is not on its last date."""
    return mandate.starts_on <= on and (mandate.last_on is None or mandate.last_on > on)


def _get_held_offices(mandates: Iterable[MandateRow], on: date) -> set[tuple[int, MandateFunction, str]]:
    """Return who holds which office, on whichever committee. An officer's plain seat adds nothing."""
    held = {(row.person_id, row.function, row.title) for row in mandates if _is_active_at_day_end(row, on)}
    officer_ids = {person_id for person_id, function, _title in held if function is not MandateFunction.MEMBER}
    return {seat for seat in held if seat[1] is not MandateFunction.MEMBER or seat[0] not in officer_ids}


def _build_officer_rows(session: Session, mandates: Iterable[MandateRow], on: date) -> tuple[OfficerRow, ...]:
    held: dict[int, list[MandateRow]] = {}
    for mandate in mandates:
        if _is_active_at_day_end(mandate, on):
            held.setdefault(mandate.person_id, []).append(mandate)
    people = {row.id: row for row in session.scalars(select(Party).where(Party.id.in_(held)))} if held else {}
    for person_mandates in held.values():
        person_mandates.sort(
            key=lambda mandate: (PROTOCOL_ORDER[mandate.function], mandate.body_kind is CommitteeKind.BOARD)
        )
    order = sorted(
        held,
        key=lambda id_: (*compute_precedence(held[id_][0].function, held[id_][0].title), people[id_].sort_key, id_),
    )
    return tuple(_build_officer_row(people[person_id], held[person_id]) for person_id in order)


def _build_officer_row(person: Party, mandates: list[MandateRow]) -> OfficerRow:
    # Prefer specific functions to plain membership; each title is listed once.
    listed_mandates = [mandate for mandate in mandates if mandate.function is not MandateFunction.MEMBER] or mandates[
        :1
    ]
    town = f"{person.postcode} {person.city}".strip()
    return copy_fields(
        OfficerRow,
        person,
        person_id=person.id,
        last_name=person.last_name or person.name,
        domicile=", ".join(part for part in (person.street, person.locality, town) if part),
        functions=tuple(dict.fromkeys(mandate.title for mandate in listed_mandates)),
        organisation=next((mandate.organisation for mandate in mandates if mandate.organisation), ""),
        # The power to sign alone in any committee takes precedence.
        signature=next(
            (power for power in SignaturePower if power in {mandate.signature for mandate in mandates}), None
        ),
    )
