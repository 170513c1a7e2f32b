"""Query the officers, their changes and the declarations due to the prefecture (AG-38)."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.date_parsing import add_months
from secretariat.core.field_copying import copy_fields
from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list
from secretariat.core.text_normalization import is_same_name
from secretariat.db.change_journal import load_insertion_times
from secretariat.db.statement_cache import find_record_by
from secretariat.features.association.queries import load_signatories
from secretariat.features.association.rows import SignatoryRow
from secretariat.features.association.rules import Territory
from secretariat.features.committees.models import Declaration, Mandate
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import DeclarationRow, MandateRow, OfficerRow, OfficersDiff
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    PROTOCOL_ORDER,
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    SignaturePower,
    compute_declaration_deadline,
    compute_precedence,
    expand_presidency,
    format_offices_title,
    guess_office,
    list_held_offices,
)
from secretariat.features.members.models import Party

# Changes this long before the first officer was entered are only history: they were declared without the program.
_LOOKBACK_MONTHS = 12


def load_officers(session: Session, on: date) -> tuple[OfficerRow, ...]:
    """Load the board and bureau members at the end of a date, each person once, in order of rank."""
    return _build_officer_rows(session, _select_held(_load_officer_mandates(session, on), on))


def load_officers_change(session: Session, since: date, on: date) -> OfficersDiff:
    """Compare the officers at the end of ``since`` with those at the end of ``on``."""
    mandates = _load_officer_mandates(session, on)
    held_before = _select_held_before(mandates, since, on)
    before = {officer.person_id: officer for officer in _build_officer_rows(session, held_before)}
    held_after = _select_held(mandates, on)
    after = {officer.person_id: officer for officer in _build_officer_rows(session, held_after)}

    old_titles = _list_titles_by_person(held_before)
    new_titles = _list_titles_by_person(held_after)
    stayed = [officer for officer in after.values() if officer.person_id in before]
    return OfficersDiff(
        changed_on=on,
        has_former_officers=bool(_select_held(mandates, since)),
        outgoing=tuple(officer for officer in before.values() if officer.person_id not in after),
        incoming=tuple(officer for officer in after.values() if officer.person_id not in before),
        changed=tuple(row for row in stayed if new_titles[row.person_id] != old_titles[row.person_id]),
        unchanged=tuple(row for row in stayed if new_titles[row.person_id] == old_titles[row.person_id]),
    )


def find_previous_declared_day(session: Session, day: date) -> date:
    """Find the date of the last declared change before ``day``, or ``date.min``."""
    query = select(Declaration.changed_on).where(Declaration.changed_on < day, Declaration.declared_on.is_not(None))
    return max(session.scalars(query), default=date.min)


def load_days_to_declare(session: Session, on: date, today: date) -> list[date]:
    """Load the dates of the changes of officers that a declaration for ``on`` covers, oldest first.

    Recording that declaration does not change the result.
    """
    declared_until = find_previous_declared_day(session, on)
    days = sorted(day for day in load_officer_change_dates(session, today) if declared_until < day < on)
    if not load_officers_change(session, on - timedelta(days=1), on).is_empty:
        days.append(on)
    return days


def load_change_to_declare(session: Session, on: date, today: date) -> OfficersDiff:
    """Load, as one change, all the changes of officers that a declaration for ``on`` covers."""
    days = load_days_to_declare(session, on, today) or [on]
    changes = [load_officers_change(session, day - timedelta(days=1), days[-1]) for day in days]
    if len(changes) == 1:
        return changes[0]

    # Somebody may have both arrived and left since the first change.
    outgoing: dict[int, OfficerRow] = {}
    for change in changes:
        outgoing.update((officer.person_id, officer) for officer in change.outgoing)
    return replace(changes[0], outgoing=tuple(outgoing.values()), first_changed_on=days[0])


def load_signatories_on(session: Session, on: date) -> list[SignatoryRow]:
    """Load the default signatories, replacing each officer who did not hold that office at the end of a date."""
    signatories: dict[str, SignatoryRow] = {}
    for signatory in load_signatories(session):
        if not signatory.is_default:
            continue

        holders = find_other_holders(session, signatory.name, signatory.title, on)
        if holders is None:
            signatories[signatory.name] = signatory
            continue
        for name, title in holders.items():
            signatories.setdefault(name, replace(signatory, name=name, title=title, signature=None))
    return list(signatories.values())


def load_former_signatories(session: Session, on: date) -> list[SignatoryRow]:
    """Load the default signatories whose title is an office that they no longer hold at the end of a date."""
    return [
        signatory
        for signatory in load_signatories(session)
        if signatory.is_default and find_other_holders(session, signatory.name, signatory.title, on) is not None
    ]


def find_other_holders(session: Session, name: str, title: str, on: date) -> dict[str, str] | None:
    """Find who holds a signatory's office in her place at the end of a date, and return their titles by name.

    Returns None if she holds it then or if no mandate ever gave it to her, and an empty result if it is vacant.
    """
    office = guess_office(title)
    if office is None:
        return None

    offices = expand_presidency({office})
    mandates = [
        row
        for row in _load_officer_mandates(session, on)
        if offices.intersection(list_held_offices(row.function, row.given_title))
    ]
    signatory_mandates = [row for row in mandates if is_same_name(row.person, name)]
    if not signatory_mandates or _select_held(signatory_mandates, on):
        return None

    titles = {}
    for row in _select_held(mandates, on):
        held = [other for other in list_held_offices(row.function, row.given_title) if other in offices]
        titles[row.person] = format_offices_title(held, session.get_one(Party, row.person_id).civility)
    return titles


def build_remaining_bureau_notices(session: Session, day: date) -> list[str]:
    """Return a notice for each person who leaves the board on a date but keeps a bureau mandate.

    Such a person stays on the list sent to the prefecture.
    """
    rows = [mandate for mandate in _load_officer_mandates(session, day) if mandate.starts_on <= day]
    board = [mandate for mandate in rows if mandate.body_kind is CommitteeKind.BOARD]
    staying_ids = {mandate.person_id for mandate in board if mandate.is_in_office_after(day)}
    departing_ids = {mandate.person_id for mandate in board if mandate.in_office_until == day} - staying_ids

    return [
        _(
            "{name} is leaving the board but is still “{title}”. End that mandate too if necessary.",
            name=mandate.person,
            title=mandate.title,
        )
        for mandate in rows
        if mandate.body_kind is CommitteeKind.BUREAU
        and mandate.person_id in departing_ids
        and mandate.is_in_office_after(day)
    ]


def build_vacant_office_notices(session: Session, day: date) -> list[str]:
    """Return a notice if there are officers at the end of a date but no president or no treasurer."""
    mandates = _select_held(_load_officer_mandates(session, day), day)
    held: set[MandateFunction] = set()
    for row in mandates:
        held.update(list_held_offices(row.function, row.given_title))

    offices = (
        (_("the presidency"), {MandateFunction.PRESIDENT, MandateFunction.CO_PRESIDENT}),
        (_("the treasurer’s office"), {MandateFunction.TREASURER}),
    )
    vacant = [name for name, functions in offices if not held & functions]
    if not mandates or not vacant:
        return []

    return [
        _(
            "Nobody holds {offices} on that date. If your statutes require it, complete “Officers and board”. If "
            "officers were appointed later, attach the documents of that meeting.",
            offices=format_list(vacant),
        )
    ]


def load_officer_change_dates(session: Session, on: date) -> tuple[date, ...]:
    """Load the dates up to ``on`` on which the officers changed, latest first, except those typed as history."""
    mandates = _load_officer_mandates(session, on)
    days = {mandate.starts_on for mandate in mandates}
    days |= {mandate.last_on for mandate in mandates if mandate.last_on is not None}

    first_id = min((mandate.id for mandate in mandates), default=0)
    entered_at = load_insertion_times(session, Mandate.__tablename__, [first_id])
    first_entered_on = min([on, *(moment.date() for moment in entered_at.values())])
    history_until = add_months(first_entered_on, -_LOOKBACK_MONTHS)

    change_dates = []
    for day in sorted((day for day in days if history_until < day <= on), reverse=True):
        before = _select_held_before(mandates, day - timedelta(days=1), day)
        if _list_titles_by_person(before) != _list_titles_by_person(_select_held(mandates, day)):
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


def _select_held(mandates: Iterable[MandateRow], on: date) -> list[MandateRow]:
    return [mandate for mandate in mandates if mandate.is_in_office_after(on)]


def _select_held_before(mandates: Sequence[MandateRow], since: date, on: date) -> list[MandateRow]:
    """Select the mandates held at the end of ``since``, with those known only from a re-election up to ``on``."""
    held = _select_held(mandates, since)
    bureau_ids = {row.person_id for row in _select_held(mandates, on) if row.body_kind is CommitteeKind.BUREAU}

    for mandate in mandates:
        if mandate.origin is not MandateOrigin.REELECTED or mandate.is_continuation:
            continue
        if not since < mandate.starts_on <= on:
            continue
        if mandate.body_kind is CommitteeKind.BOARD and mandate.person_id in bureau_ids:
            # Only the seat is known to be renewed. The mandate in the bureau says whether the office is.
            held.append(replace(mandate, function=MandateFunction.MEMBER, title=""))
        else:
            held.append(mandate)
    return held


def _group_by_person(mandates: Iterable[MandateRow]) -> dict[int, list[MandateRow]]:
    """Group mandates by person id, the highest office first."""
    by_person: dict[int, list[MandateRow]] = {}
    for row in sorted(mandates, key=lambda row: (PROTOCOL_ORDER[row.function], row.body_kind is CommitteeKind.BOARD)):
        by_person.setdefault(row.person_id, []).append(row)
    return by_person


def _list_titles(mandates: Sequence[MandateRow]) -> tuple[str, ...]:
    """List one person's titles, each once. An officer's plain seat adds nothing."""
    offices = [mandate for mandate in mandates if mandate.function is not MandateFunction.MEMBER]
    if offices:
        return tuple(dict.fromkeys(mandate.title for mandate in offices))

    # A typed title says the most, and the board's « Administrateur » more than the bureau's « Membre ».
    seat = max(mandates, key=lambda row: (bool(row.given_title), row.body_kind is CommitteeKind.BOARD))
    return (seat.title,)


def _list_titles_by_person(mandates: Iterable[MandateRow]) -> dict[int, tuple[str, ...]]:
    """List the titles that make a change of position. A plain seat has none, on the board as in the bureau."""
    titles = {}
    for person_id, held in _group_by_person(mandates).items():
        is_plain = all(row.function is MandateFunction.MEMBER and not row.given_title for row in held)
        titles[person_id] = () if is_plain else _list_titles(held)
    return titles


def _build_officer_rows(session: Session, mandates: Iterable[MandateRow]) -> tuple[OfficerRow, ...]:
    by_person = _group_by_person(mandates)
    if not by_person:
        return ()
    people = {row.id: row for row in session.scalars(select(Party).where(Party.id.in_(by_person)))}

    def get_sort_key(person_id: int) -> tuple[object, ...]:
        highest = by_person[person_id][0]
        return (compute_precedence(highest.function, highest.title), people[person_id].sort_key, person_id)

    person_ids = sorted(by_person, key=get_sort_key)
    return tuple(_build_officer_row(people[person_id], by_person[person_id]) for person_id in person_ids)


def _build_officer_row(person: Party, mandates: list[MandateRow]) -> OfficerRow:
    town = f"{person.postcode} {person.city}".strip()
    powers = {mandate.signature for mandate in mandates}
    return copy_fields(
        OfficerRow,
        person,
        person_id=person.id,
        last_name=person.last_name or person.name,
        domicile=", ".join(part for part in (person.street, person.locality, town) if part),
        functions=_list_titles(mandates),
        organisation=next((mandate.organisation for mandate in mandates if mandate.organisation), ""),
        # The power to sign alone in any committee takes precedence.
        signature=next((power for power in SignaturePower if power in powers), None),
    )
