"""Give elected people their offices on a date, and take them back."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

import msgspec
from sqlalchemy import select

from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import ElectionResult, Seat, decide_board
from secretariat.features.committees.board_writer import BoardWriter, delete_mandate, end_at_successor, to_json
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.queries.board import HeldSeats, build_board_line, group_seats, load_board_mandates
from secretariat.features.committees.queries.committee_readers import load_departure_reasons
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import (
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    SignaturePower,
)
from secretariat.features.committees.terms import get_actual_end, is_term_due, select_last_known


class ElectionWriter(BoardWriter):
    """The change of mandates that an election makes. ``ends_on`` and ``lot`` are those of the seats won."""

    def __init__(
        self,
        unit: WriteUnit,
        day: date,
        committee: Committee,
        ends_on: date | None,
        lot: int | None,
        *,
        keeps_terms: bool,
    ) -> None:
        super().__init__(unit, day, committee, keeps_terms=keeps_terms)
        self._committee_id = committee.id
        self._commission_id = committee.id if self._is_commission else None
        self._ends_on = ends_on
        self._lot = lot

    def apply(self, result: ElectionResult) -> dict[str, Any]:
        """Give the elected their offices, and end those of former holders and leavers.

        Seats outside the bureau must already be granted. Returns the JSON record of the changes, for
        :func:`unseat_officers`. Raises ``CommitteeNameTakenError`` if a committee must be created and another has its
        name.
        """
        eve = self._day - timedelta(days=1)
        rows = load_board_mandates(self._unit.session, self._day, self._commission_id)
        known = group_seats(select_last_known(rows, eve))
        self._prepare_winners(result, rows, known)
        self._unit.session.flush()

        # A term that has run out is held until the election says what becomes of it.
        rows = load_board_mandates(self._unit.session, self._day, self._commission_id)
        held = [*select_last_known(rows, eve), *(row for row in rows if row.starts_on == self._day)]
        held = [row for row in held if self._day < get_actual_end(row)]
        self.read(held)

        departures = load_departure_reasons(self._unit.session, held, self._day) if result.elected else {}
        departed_ids = {row.person_id for row in held if row.id in departures}
        outcomes = decide_board(self.lines, replace(result, departed_ids=departed_ids))
        self.write({row.person_id: row.line for row in outcomes}, result.bureau_entrant_ids)
        decided_ids = [row.person_id for row in outcomes if not row.is_undecided]
        self.confirm_due_terms(result.staying_ids if result.sharing_ids is None else decided_ids, departed_ids)
        self._mark_reelections(result, known)

        for index, row in enumerate(outcomes):
            if row.is_elected and Seat.BOARD not in known.get(row.person_id, {}) and result.seat is Seat.BOARD:
                outcomes[index] = replace(row, former=replace(row.former, seat=row.former.seat & Seat.BUREAU))
        self._unit.session.flush()
        return self.changes | {"outcomes": msgspec.to_builtins(outcomes)}

    def set_term(self, mandate: Mandate, committee: Committee) -> None:
        if committee.id == self._committee_id:
            mandate.planned_end_on = self._ends_on
            mandate.lot = self._lot
        else:
            super().set_term(mandate, committee)
            mandate.planned_end_on = mandate.planned_end_on or self._ends_on

    def _prepare_winners(self, result: ElectionResult, rows: Sequence[MandateRow], known: HeldSeats) -> None:
        """Join each renewed seat to the one that it follows, and start a newcomer's undated office at the election."""
        eve = self._day - timedelta(days=1)
        for row in rows:
            if row.person_id not in result.elected:
                continue
            mandate = self._unit.get(Mandate, row.id)
            former = known.get(row.person_id, {}).get(Seat.BOARD)
            is_won = row.committee_id == self._committee_id and row.starts_on == self._day and result.seat is Seat.BOARD
            is_newcomer = result.elected[row.person_id].is_newcomer and row.person_id in result.bureau_entrant_ids

            if is_won and former and row.function is MandateFunction.MEMBER and not row.given_title:
                signature = row.signature or former.signature
                self.update(mandate, function=former.function, title=former.given_title, signature=signature)
            elif is_newcomer and row.starts_on == SINCE_ALWAYS and row.is_in_office_after(self._day):
                if row.committee_kind is CommitteeKind.BUREAU:
                    self.update(mandate, starts_on=self._day)
                else:  # A seat on the board is older than the office, and keeps its start.
                    self.update(mandate, function=MandateFunction.MEMBER, title="")
            elif row is former and is_term_due(row, self._day) and not row.is_in_office_after(eve):
                self.update(mandate, confirmed_on=eve)

    def _mark_reelections(self, result: ElectionResult, known: HeldSeats) -> None:
        """Mark the new mandates of those who are said to be re-elected, but whose former mandate is unknown."""
        for person_id, person in result.elected.items():
            seat = build_board_line(known[person_id]).seat if person_id in known else Seat.NONE
            if not person.is_reelected or seat & (Seat.BUREAU | result.seat):
                continue
            for mandate in load_records_by(self._unit.session, Mandate.person_id, person_id):
                is_won = mandate.committee_id == self._committee_id or mandate.id in self.changes["added"]
                if is_won and mandate.starts_on == self._day and mandate.replaces_id is None:
                    self.update(mandate, origin=MandateOrigin.REELECTED)


def unseat_officers(unit: WriteUnit, changes: Mapping[str, Any]) -> None:
    """Reverse :meth:`ElectionWriter.apply`. Values that the user changed since are kept."""
    day = date.fromisoformat(changes["day"])
    for mandate_id in changes["added"]:
        if added := unit.session.get(Mandate, mandate_id):
            delete_mandate(unit, added)

    reopened = _revert_updates(unit, changes["updated"])
    reopened += _reopen_later_entries(unit, day, changes["last_id"])
    for mandate in reopened:
        end_at_successor(unit, mandate, day - timedelta(days=1))

    unit.session.flush()


def _revert_updates(unit: WriteUnit, updates: Sequence[Sequence[Any]]) -> list[Mandate]:
    """Restore the fields that still have the election's value, and return the mandates whose end was restored."""
    reopened = []
    for mandate_id, field, before, after in reversed(updates):
        mandate = unit.session.get(Mandate, mandate_id)
        if mandate is None or to_json(getattr(mandate, field)) != after:
            continue

        setattr(mandate, field, _from_json(field, before))
        if field == "ended_on":
            reopened.append(mandate)
    return reopened


def _reopen_later_entries(unit: WriteUnit, day: date, last_id: int) -> Sequence[Mandate]:
    """Reopen and return the mandates of former officers who were entered after the election, already ended by it."""
    query = select(Mandate).where(
        Mandate.id > last_id, Mandate.starts_on == SINCE_ALWAYS, Mandate.ended_on == day, Mandate.end_reason == ""
    )
    mandates = unit.session.scalars(query).all()
    for mandate in mandates:
        mandate.ended_on = None
    return mandates


def _from_json(field: str, value: Any) -> Any:
    if value is None or field in ("title", "organisation_id"):
        return value

    enums = {"function": MandateFunction, "signature": SignaturePower, "origin": MandateOrigin}
    if field in enums:
        return enums[field](value)
    return date.fromisoformat(value)
