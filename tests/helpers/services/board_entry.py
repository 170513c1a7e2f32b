"""Enter those who are already in office, as the table of the board does."""

from collections.abc import Iterable
from datetime import date

from secretariat.application import Application
from secretariat.features.committees.board_rules import BoardLine, Seat
from secretariat.features.committees.commands import SaveBoard
from secretariat.features.committees.rules import PROTOCOL_ORDER, MandateFunction


def enter_officers(
    app: Application,
    officers: Iterable[tuple[MandateFunction, int | str]],
    *,
    seat: Seat = Seat.BUREAU,
    on: date | None = None,
    commission_id: int | None = None,
) -> None:
    """Enter ``(office, person)`` pairs. A person is a party id or a new name, and may come several times."""
    offices: dict[int | str, list[MandateFunction]] = {}
    for office, person in sorted(officers, key=lambda pair: PROTOCOL_ORDER[pair[0]]):
        held = offices.setdefault(person, [])
        if office is not MandateFunction.MEMBER:
            held.append(office)

    seat = Seat.BOARD if commission_id else seat
    lines = tuple(BoardLine(person=person, seat=seat, offices=tuple(held)) for person, held in offices.items())
    app.committees.save_board(SaveBoard(lines=lines, changed_on=on, commission_id=commission_id))
