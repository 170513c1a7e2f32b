"""Change the mandates on one day so that they match a list of the board."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from enum import Enum
from typing import Any

from sqlalchemy import func, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import BoardLine, Seat, list_filled_offices
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.mutations import get_or_create_committee
from secretariat.features.committees.new_mandates import build_rest_of_term, format_stored_title
from secretariat.features.committees.queries.board import build_board_line, group_seats
from secretariat.features.committees.queries.mandates import load_committee_mandates
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    SINGLE_OFFICES,
    CommitteeKind,
    MandateFunction,
    compute_planned_end,
    expand_presidency,
    get_mandate_end,
    list_held_offices,
    parse_offices,
)
from secretariat.features.committees.terms import is_term_due
from secretariat.features.members.models import Party


class BoardWriter:
    """A change of the mandates on one day, with the JSON record of it in ``changes``.

    ``committee`` is the one that is elected or the commission that is edited. With ``keeps_terms``, a change of
    office continues the running term. Call :meth:`read`, then :meth:`write`.
    """

    def __init__(self, unit: WriteUnit, day: date, committee: Committee | None, *, keeps_terms: bool = True) -> None:
        self._unit = unit
        self._day = day
        self._keeps_terms = keeps_terms
        self._committee = committee
        self._is_commission = committee is not None and committee.kind not in GOVERNING_KINDS
        self._held = group_seats(())
        self.lines: dict[int, BoardLine] = {}
        self.changes: dict[str, Any] = {
            "day": day.isoformat(),
            "last_id": unit.session.scalar(select(func.max(Mandate.id))) or 0,  # tells which mandates came later
            "added": [],
            "updated": [],
        }

    def read(self, mandates: Iterable[MandateRow]) -> None:
        """Take the mandates that are held before the change, and fill ``lines`` from them."""
        self._held = group_seats(mandates)
        self.lines = {person_id: build_board_line(seats) for person_id, seats in self._held.items()}

    def write(self, lines: Mapping[int, BoardLine], appointed_ids: Collection[int]) -> None:
        """End, continue and add mandates for some people, by id. ``appointed_ids`` start a term in the bureau."""
        # Of two holders of an office, only the later one signs, so those who share it start together.
        shared = list_filled_offices(lines[person_id] for person_id in appointed_ids)

        for person_id, line in lines.items():
            seats = self._held.get(person_id, {})
            board_seat = seats.get(Seat.BOARD)
            is_appointed = person_id in appointed_ids
            shares = not is_appointed and not shared.isdisjoint(line.offices)
            is_titled = line.seat is Seat.BOARD or self._carries_office(board_seat, is_appointed=is_appointed)

            if line.seat & Seat.BOARD:
                values = self._build_values(person_id, line) if is_titled else {}
                self._set_seat(person_id, Seat.BOARD, line, values, restarts=shares and is_titled)
            elif board_seat is not None:
                self.end(self._unit.get(Mandate, board_seat.id))

            is_implied = is_titled and line.seat is Seat.BOTH and bool(line.offices) and Seat.BUREAU not in seats
            if line.seat & Seat.BUREAU and (is_appointed or shares or not is_implied):
                values = self._build_values(person_id, line)
                self._set_seat(person_id, Seat.BUREAU, line, values, restarts=shares, is_appointed=is_appointed)
            elif Seat.BUREAU in seats:
                self.end(self._unit.get(Mandate, seats[Seat.BUREAU].id))
        self._unit.session.flush()

    def confirm_due_terms(self, person_ids: Collection[int], departed_ids: Collection[int] = ()) -> None:
        """Record that some people stay in office, although their term is due or they are among ``departed_ids``."""
        for person_id in self._held.keys() & person_ids:
            for row in self._held[person_id].values():
                is_due = row.starts_on < self._day and (person_id in departed_ids or is_term_due(row, self._day))
                mandate = self._unit.session.get(Mandate, row.id) if is_due else None
                if mandate and not mandate.ended_on:
                    self.update(mandate, confirmed_on=max(self._day, row.confirmed_on or self._day))

    def _carries_office(self, board_seat: MandateRow | None, *, is_appointed: bool) -> bool:
        """Return whether a seat on the board names its holder's offices too: it did, or both are won the same day."""
        if board_seat is None:
            return False
        is_won_together = is_appointed and self._committee is not None and board_seat.starts_on == self._day
        return is_won_together or board_seat.function is not MandateFunction.MEMBER

    def _build_values(self, person_id: int, line: BoardLine) -> dict[str, Any]:
        return {
            "function": line.offices[0] if line.offices else MandateFunction.MEMBER,
            "title": line.title or format_stored_title(line.offices, self._unit.get(Party, person_id).civility),
            "signature": line.signature,
        }

    def _set_seat(
        self,
        person_id: int,
        seat: Seat,
        line: BoardLine,
        values: dict[str, Any],
        *,
        restarts: bool,
        is_appointed: bool = False,
    ) -> None:
        """Add a mandate, change one that starts that day, or end an older one and continue it with other values."""
        row = self._held.get(person_id, {}).get(seat)
        if row is None:
            self.add(self._build_mandate(person_id, seat, line), values)
            return

        former = self.lines[person_id]
        restarts |= is_appointed
        if line == former and not restarts:
            return
        if former.organisation_id != line.organisation_id and (self._committee is None or self._is_commission):
            values = values | {"organisation_id": line.organisation_id}
        if line.signature is not former.signature and row.signature is not None:
            values = values | {"signature": line.signature}

        mandate = self._unit.get(Mandate, row.id)
        is_same = has_values(mandate, values)
        if row.starts_on == self._day:
            self.update(mandate, **values)
            if is_appointed and row.is_continuation and not self._keeps_terms:
                self.update(mandate, planned_end_on=self._build_mandate(person_id, seat, line).planned_end_on)
        elif restarts or not is_same:
            has_term_left = row.planned_end_on is not None and not is_term_due(row, self._day)
            if is_appointed and not (self._keeps_terms and has_term_left and not is_same):
                following = self._build_mandate(person_id, seat, line)
            else:
                following = build_rest_of_term(mandate, self._day)
            following.ended_on = mandate.ended_on
            following.end_reason = mandate.end_reason
            self.end(mandate)
            self.add(
                following, {"function": row.function, "title": row.given_title, "signature": row.signature} | values
            )

    def _build_mandate(self, person_id: int, seat: Seat, line: BoardLine) -> Mandate:
        """Build a plain seat for a whole term. One who steps down from the bureau to the board finishes her term."""
        kind = CommitteeKind.BUREAU if seat is Seat.BUREAU else CommitteeKind.BOARD
        committee = self._committee
        if committee is None or not (self._is_commission or committee.kind is kind):
            committee = get_or_create_committee(self._unit, kind)

        mandate = Mandate(
            committee_id=committee.id,
            person_id=person_id,
            organisation_id=line.organisation_id,
            function=MandateFunction.MEMBER,
            title="",
            starts_on=self._day,
        )
        if seat is Seat.BOARD and person_id in self.lines:
            mandate.planned_end_on = line.planned_end_on
        elif self._day != SINCE_ALWAYS:
            self.set_term(mandate, committee)
        return mandate

    def set_term(self, mandate: Mandate, committee: Committee) -> None:
        mandate.planned_end_on = compute_planned_end(self._day, committee.term_months)

    def add(self, mandate: Mandate, values: Mapping[str, Any]) -> None:
        if mandate.planned_end_on is not None:  # The seat that it continues may already await its renewal.
            mandate.planned_end_on = max(mandate.planned_end_on, self._day)
        for field, value in values.items():
            setattr(mandate, field, value)

        end_at_successor(self._unit, mandate, self._day)
        self.changes["added"].append(self._unit.add(mandate).id)

    def end(self, mandate: Mandate) -> None:
        self.update(mandate, ended_on=self._day)

    def update(self, mandate: Mandate, **values: Any) -> None:
        """Set fields of a mandate, and record each change as ``[mandate id, field, before, after]``."""
        for field, value in values.items():
            if value != getattr(mandate, field):
                self.changes["updated"].append([mandate.id, field, to_json(getattr(mandate, field)), to_json(value)])
                setattr(mandate, field, value)


def has_values(mandate: Mandate, values: Mapping[str, Any]) -> bool:
    """Return whether a mandate has some values. The gender and the order of usual titles make no difference."""
    title = values.get("title", mandate.title)
    offices = set(list_held_offices(values.get("function", mandate.function), title))
    if offices != get_offices(mandate) or parse_offices(title)[1] != parse_offices(mandate.title)[1]:
        return False
    return all(getattr(mandate, field) == values[field] for field in values.keys() - {"function", "title"})


def delete_mandate(unit: WriteUnit, mandate: Mandate) -> None:
    """Delete a mandate. Its successor then replaces its predecessor."""
    for successor in unit.session.scalars(select(Mandate).where(Mandate.replaces_id == mandate.id)):
        successor.replaces_id = mandate.replaces_id
    unit.session.flush()
    unit.delete(mandate)


def end_at_successor(unit: WriteUnit, mandate: Mandate, after: date) -> None:
    """End a mandate where a successor starts within its term, as when elections are typed out of order."""
    start = find_successor_start(unit, mandate, after)
    if start is not None and start < (get_mandate_end(mandate.planned_end_on, mandate.ended_on) or date.max):
        mandate.ended_on = start


def find_successor_start(unit: WriteUnit, mandate: Mandate, after: date) -> date | None:
    """Return the first date after ``after`` on which the person's next mandate starts, or another takes the office."""
    offices = expand_presidency(get_offices(mandate) & SINGLE_OFFICES)
    starts = []
    for other in load_committee_mandates(unit.session, mandate.committee_id):
        if other.starts_on <= after or other.id == mandate.id:
            continue
        if other.person_id == mandate.person_id or offices & get_offices(other):
            starts.append(other.starts_on)
    return min(starts, default=None)


def get_offices(mandate: Mandate) -> set[MandateFunction]:
    return set(list_held_offices(mandate.function, mandate.title))


def to_json(value: Any) -> Any:
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, Enum):
        return value.value
    return value
