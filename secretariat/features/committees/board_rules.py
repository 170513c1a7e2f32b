"""Describe the board and the bureau as one list, and decide what an election makes of it.

See docs/design/meetings.md#the-board-as-one-list.
"""

from __future__ import annotations

import enum
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date

from secretariat.core.structs import Struct
from secretariat.features.committees.rules import (
    PRESIDENCY,
    PROTOCOL_ORDER,
    SINGLE_OFFICES,
    CommitteeKind,
    MandateFunction,
    MandateOrigin,
    SignaturePower,
    expand_presidency,
    find_joint_offices,
)

# Nobody is their own deputy: winning one office of a group gives up the others.
_EXCLUSIVE_OFFICES = (
    PRESIDENCY | {MandateFunction.VICE_PRESIDENT},
    {MandateFunction.TREASURER, MandateFunction.DEPUTY_TREASURER},
    {MandateFunction.SECRETARY, MandateFunction.DEPUTY_SECRETARY},
)


class Seat(enum.IntFlag):
    """The committees on which a person sits. A commission counts as a board without a bureau."""

    NONE = 0
    BOARD = 1
    BUREAU = 2
    BOTH = 3


class BoardLine(Struct, frozen=True, kw_only=True):
    """A person on the board, in the bureau or in both.

    ``person`` is a party id, or the full name of somebody to add. ``title`` is empty if the offices give it.
    ``civility`` is empty unless the person's record is to take it.
    """

    person: int | str
    seat: Seat = Seat.NONE
    offices: tuple[MandateFunction, ...] = ()
    title: str = ""
    organisation_id: int | None = None
    civility: str = ""
    origin: MandateOrigin = MandateOrigin.ELECTED
    planned_end_on: date | None = None
    signature: SignaturePower | None = None


class ElectedPerson(Struct, frozen=True, kw_only=True):
    """The seat and offices that a person won. ``title`` names an office outside the usual ones.

    The person keeps her other offices, unless ``replaces_offices``. ``is_newcomer`` means that she was entered as
    having always held the office, but in fact took it at this election.
    """

    offices: Sequence[MandateFunction] = ()
    title: str = ""
    organisation_id: int | None = None
    replaces_offices: bool = False
    is_newcomer: bool = False
    is_reelected: bool = False


class ElectionResult(Struct, frozen=True, kw_only=True):
    """The winners of an election, and the answers about the others, all by person id.

    Attributes:
        leaving_ids: Those who leave the elected committee.
        staying_ids: Those who keep their seats, except for the offices in which they are replaced.
        sharing_ids: Those who keep an office that a winner takes too. None for an election recorded by an earlier
            version, in which every office won replaced its holder.
        board_seats: Whether those who are not in the bureau afterwards sit on the board.
        renewed_ids: Those who stay in the elected committee even without an office, as another vote elects them.
        doubtful_ids: Those whose seat the election puts at stake and does not renew.
        departed_ids: Those who have left the association or their organisation, and still hold a seat.
    """

    kind: CommitteeKind
    includes_officers: bool
    elected: Mapping[int, ElectedPerson]
    leaving_ids: Collection[int]
    staying_ids: Collection[int]
    sharing_ids: Collection[int] | None
    board_seats: Mapping[int, bool]
    renewed_ids: Collection[int]
    doubtful_ids: Collection[int]
    departed_ids: Collection[int] = ()

    @property
    def seat(self) -> Seat:
        return Seat.BUREAU if self.kind is CommitteeKind.BUREAU else Seat.BOARD

    @property
    def bureau_entrant_ids(self) -> set[int]:
        """Return the ids of those elected to the bureau. A commission's president is no officer of the association."""
        if self.kind is CommitteeKind.BUREAU:
            return set(self.elected)
        return {id_ for id_, person in self.elected.items() if person.offices and self.kind is CommitteeKind.BOARD}


class SeatOutcome(Struct, frozen=True, kw_only=True):
    """A person's line before and after an election. ``choices`` are the seats that do not contradict the vote.

    With ``is_undecided``, neither the result nor an answer settles the line, and the person stays meanwhile.
    """

    person_id: int
    former: BoardLine
    line: BoardLine
    choices: tuple[Seat, ...]
    is_elected: bool
    is_undecided: bool
    may_share: bool
    has_departed: bool = False

    @property
    def lost_offices(self) -> tuple[MandateFunction, ...]:
        return tuple(office for office in self.former.offices if office not in self.line.offices)


def has_own_board(lines: Iterable[BoardLine]) -> bool:
    """Return whether there is a board apart from the bureau."""
    return any(line.seat & Seat.BOARD for line in lines)


def list_filled_offices(lines: Iterable[BoardLine]) -> set[MandateFunction]:
    """Return the offices that some lines hold, among those that usually have one holder."""
    offices = {office for line in lines if line.seat for office in line.offices}
    return expand_presidency(offices & SINGLE_OFFICES)


def list_taken_offices(changes: Iterable[tuple[BoardLine | None, BoardLine]]) -> set[MandateFunction]:
    """Return the offices whose holders are replaced by some (former line, new line) pairs.

    Like a co-president, a co-treasurer or a co-secretary replaces nobody.
    """
    taken: set[MandateFunction] = set()
    for former, line in changes:
        if line.seat:
            gained = SINGLE_OFFICES.intersection(line.offices).difference(former.offices if former else ())
            taken |= gained - find_joint_offices(line.title)
    return expand_presidency(taken)


def step_down(line: BoardLine, offices: Collection[MandateFunction], *, has_board: bool) -> BoardLine:
    """Take some offices from a person. Without any, she leaves the bureau, and stays on the board if there is one."""
    remaining = tuple(office for office in line.offices if office not in offices)
    if remaining == line.offices:
        return line
    line = replace(line, offices=remaining, title="", signature=None)
    if remaining:
        return line
    return replace(line, seat=Seat.BOARD if has_board or line.seat & Seat.BOARD else Seat.NONE)


def decide_board(lines: Mapping[int, BoardLine], result: ElectionResult) -> list[SeatOutcome]:
    """Return what becomes of those in office and of the winners. ``lines`` already have the seats won on a board."""
    winners = {id_: _give_winnings(lines.get(id_, BoardLine(person=id_)), id_, result) for id_ in result.elected}
    won = [office for person in result.elected.values() for office in person.offices]
    taken = list_taken_offices((lines.get(id_), line) for id_, line in winners.items())
    if won.count(MandateFunction.CO_PRESIDENT) > 1:
        taken.add(MandateFunction.PRESIDENT)

    filled = expand_presidency(set(won))
    has_board = has_own_board(lines.values())
    if result.sharing_ids is None:
        taken = filled
        has_board = False
    return [
        _decide_line(id_, lines.get(id_, BoardLine(person=id_)), line, result, filled, taken, has_board=has_board)
        for id_, line in {**lines, **winners}.items()
    ]


def _give_winnings(former: BoardLine, person_id: int, result: ElectionResult) -> BoardLine:
    person = result.elected[person_id]
    offices = set(person.offices) - {MandateFunction.MEMBER}
    is_plain_member = bool(person.offices) and not offices
    if not (person.replaces_offices or is_plain_member):
        given_up = [office for group in _EXCLUSIVE_OFFICES if group & offices for office in group]
        offices |= set(former.offices).difference(given_up)

    line = replace(former, seat=former.seat | result.seat)
    if offices != set(former.offices):
        line = replace(line, offices=tuple(sorted(offices, key=PROTOCOL_ORDER.__getitem__)), title="", signature=None)
    if person.title or person.replaces_offices:
        line = replace(line, title=person.title)

    if person_id in result.bureau_entrant_ids:
        line = replace(line, seat=line.seat | Seat.BUREAU)
    elif former.offices and not offices:
        line = replace(line, seat=Seat.BOARD)
    return replace(line, organisation_id=former.organisation_id or person.organisation_id)


def _decide_line(
    person_id: int,
    former: BoardLine,
    line: BoardLine,
    result: ElectionResult,
    filled: set[MandateFunction],
    taken: set[MandateFunction],
    *,
    has_board: bool,
) -> SeatOutcome:
    """Apply to one line the offices that others won, then the answer about it."""
    is_elected = person_id in result.elected
    contested = filled.intersection(line.offices).difference(result.elected.get(person_id, ElectedPerson()).offices)
    lost = set() if person_id in (result.sharing_ids or ()) else contested & taken
    line = step_down(line, lost, has_board=has_board and result.includes_officers)
    has_assumed_seat = bool(line.seat & Seat.BOARD and not former.seat & Seat.BOARD)

    granted = result.seat if is_elected or person_id in result.renewed_ids else Seat.NONE
    if person_id in result.bureau_entrant_ids:
        granted |= Seat.BUREAU
    line = replace(line, seat=line.seat | granted & (former.seat | line.seat))

    possible = [line.seat, Seat.NONE]
    if former.seat & Seat.BOARD or has_assumed_seat or (has_board and result.includes_officers):
        possible.append(Seat.BOARD)
    if line.seat is Seat.BOTH and not result.includes_officers:
        possible.append(Seat.BUREAU)
    choices = tuple(seat for seat in dict.fromkeys(possible) if seat is line.seat or granted in seat)

    answer = _find_answer(person_id, former, line, result)
    is_seated = bool(line.seat & result.seat or line.seat is Seat.BUREAU)
    is_open = has_assumed_seat or bool(contested - taken) or (person_id in result.doubtful_ids and is_seated)
    is_open = is_open or (person_id in result.departed_ids and not granted)
    if answer is not None and answer is not line.seat and granted in answer:
        line = replace(line, seat=answer)
        if former.seat & Seat.BUREAU and not answer & Seat.BUREAU:
            line = replace(line, offices=(), title="", signature=None)
    return SeatOutcome(
        person_id=person_id,
        former=former,
        line=line if line.seat else BoardLine(person=person_id, organisation_id=line.organisation_id),
        choices=choices,
        is_elected=is_elected,
        is_undecided=is_open and answer is None and len(choices) > 1 and result.sharing_ids is not None,
        may_share=bool(contested & taken),
        has_departed=person_id in result.departed_ids,
    )


def _find_answer(person_id: int, former: BoardLine, line: BoardLine, result: ElectionResult) -> Seat | None:
    """Return the seat that was chosen for a person, or None."""
    if person_id in result.board_seats:
        return Seat.BOARD if result.board_seats[person_id] else Seat.NONE
    if person_id in result.leaving_ids:
        leaves_both = result.kind is CommitteeKind.BOARD and result.includes_officers
        return Seat.NONE if leaves_both else line.seat & former.seat & ~result.seat
    return line.seat if person_id in result.staying_ids else None
