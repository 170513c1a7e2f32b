"""Read the mandates of the board and the bureau, or of a commission, as one line for each person."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date

from sqlalchemy.orm import Session

from secretariat.core.i18n import document_language
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.queries.mandates import load_mandate_rows
from secretariat.features.committees.rows import MandateRow
from secretariat.features.committees.rules import GOVERNING_KINDS, CommitteeKind, MandateFunction, list_held_offices
from secretariat.features.committees.terms import select_last_known

HeldSeats = dict[int, dict[Seat, MandateRow]]  # by person id


@document_language()
def load_board_mandates(session: Session, on: date, commission_id: int | None = None) -> list[MandateRow]:
    """Load the mandates of the board and the bureau, or else of a commission, past and future ones included."""
    rows = load_mandate_rows(session, on, commission_id)
    return [row for row in rows if commission_id is not None or row.committee_kind in GOVERNING_KINDS]


def load_board_lines(session: Session, on: date, commission_id: int | None = None) -> tuple[BoardLine, ...]:
    """Load who is in office at the end of a date, in order of rank."""
    held = group_seats(select_last_known(load_board_mandates(session, on, commission_id), on))
    return tuple(map(build_board_line, held.values()))


def group_seats(mandates: Iterable[MandateRow]) -> HeldSeats:
    """Group mandates by person and seat, keeping the latest of each."""
    held: HeldSeats = {}
    for row in mandates:
        seats = held.setdefault(row.person_id, {})
        seat = Seat.BUREAU if row.committee_kind is CommitteeKind.BUREAU else Seat.BOARD
        if seat not in seats or seats[seat].starts_on <= row.starts_on:
            seats[seat] = row
    return held


def build_board_line(seats: Mapping[Seat, MandateRow]) -> BoardLine:
    """Build one person's line. An office entered on the board gives a seat in the bureau."""
    mandates = [seats[seat] for seat in sorted(seats, reverse=True)]
    titled = min(mandates, key=lambda row: (row.function is MandateFunction.MEMBER, not row.given_title))
    offices = [office for row in mandates for office in list_held_offices(row.function, row.given_title)]
    is_officer = bool(offices) and titled.committee_kind in GOVERNING_KINDS

    main = mandates[-1]
    return BoardLine(
        person=main.person_id,
        seat=Seat(sum(seats)) | (Seat.BUREAU if is_officer else Seat.NONE),
        offices=tuple(dict.fromkeys(offices)),
        title=titled.given_title,
        organisation_id=main.organisation_id or mandates[0].organisation_id,
        origin=main.origin,
        planned_end_on=main.planned_end_on,
        signature=mandates[0].signature or main.signature,
    )
