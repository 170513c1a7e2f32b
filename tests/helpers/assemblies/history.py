"""Draw what happened at a club's assemblies, and when its secretary typed it. Nothing here calls the program."""

from dataclasses import dataclass, replace
from datetime import date, timedelta
from enum import Enum, auto
from random import Random

from secretariat.features.committees.rules import MandateFunction

FOUNDED_ON = date(2026, 3, 11)
TERM = timedelta(days=365)
NOTICE_DAYS = 15
FOUNDERS = (
    "Alice Abadie",
    "Bruno Barret",
    "Claire Cordier",
    "Denis Dorval",
    "Emma Estival",
    "Fabien Faucher",
    "Gisèle Garnier",
    "Hugo Huet",
    "Inès Imbert",
    "Jules Joubert",
    "Karine Keller",
    "Luc Lambert",
    "Maud Mercier",
    "Noé Naudin",
)
LATER_MEMBERS = ("Odile Ollier", "Paul Perrin", "Rose Rivoire", "Simon Sabatier")
FIRST_BOARD = {
    "Alice Abadie": MandateFunction.PRESIDENT,
    "Bruno Barret": MandateFunction.TREASURER,
    "Claire Cordier": MandateFunction.SECRETARY,
    "Denis Dorval": MandateFunction.MEMBER,
    "Emma Estival": MandateFunction.MEMBER,
}

_SECRETARY_STEPS_DOWN = {MandateFunction.SECRETARY: MandateFunction.MEMBER}

Board = dict[str, MandateFunction]


class Mistake(Enum):
    """Name what is wrong in the first finished version of the minutes."""

    NONE = auto()
    DATE = auto()
    ATTENDANCE = auto()
    VOTE = auto()
    ELECTED_PERSON = auto()


@dataclass(frozen=True)
class Convocation:
    sent_on: date
    planned_on: date


@dataclass(frozen=True, kw_only=True)
class Assembly:
    """Hold the true facts of an assembly, and how they were entered.

    ``convocations`` is oldest first: each one after the first is a postponement. ``proxies`` maps a member to the
    holder of their proxy. ``joining`` and ``resigning`` change the membership a few weeks after the assembly.
    """

    convocations: tuple[Convocation, ...]
    members: tuple[str, ...]
    present: tuple[str, ...]
    proxies: dict[str, str]
    against_count: int
    abstention_count: int
    former_board: Board
    board: Board
    sharing: str  # an officer who does not stand, and keeps an office that a winner takes too
    promoted: str  # the member who becomes secretary later in the year, without a meeting
    joining: tuple[str, ...]
    resigning: str

    is_convened_outside: bool
    has_totals: bool
    typed_on: date
    mistake: Mistake
    corrected_on: date

    @property
    def held_on(self) -> date:
        return self.convocations[-1].planned_on

    @property
    def promoted_on(self) -> date:
        return self.held_on + timedelta(days=255)

    @property
    def next_board(self) -> Board:
        """Return the board after the promotion, in which the former secretaries are plain members."""
        board = {name: _SECRETARY_STEPS_DOWN.get(office, office) for name, office in self.board.items()}
        return board | {self.promoted: MandateFunction.SECRETARY} if self.promoted else self.board

    @property
    def voter_count(self) -> int:
        return len(self.present) + len(self.proxies)

    @property
    def for_count(self) -> int:
        return self.voter_count - self.against_count - self.abstention_count


def draw_assemblies(seed: int) -> list[Assembly]:
    """Return two assemblies a year apart. Any five consecutive seeds make every mistake in both years."""
    random = Random(seed)
    mistakes = list(Mistake)
    members: tuple[str, ...] = FOUNDERS
    board = FIRST_BOARD
    elected_on = FOUNDED_ON

    assemblies = []
    for rank, joining in enumerate((LATER_MEMBERS[:2], LATER_MEMBERS[2:])):
        mistake = mistakes[(seed + 2 * rank) % len(mistakes)]
        assembly = _draw_assembly(random, elected_on + TERM, members, board, joining, mistake)
        assembly = _draw_offices(assembly, seed + rank)
        assemblies.append(assembly)

        members = tuple(name for name in (*members, *joining) if name != assembly.resigning)
        board = assembly.next_board
        elected_on = assembly.held_on
    return assemblies


def _draw_assembly(
    random: Random,
    term_ends_on: date,
    members: tuple[str, ...],
    former_board: Board,
    joining: tuple[str, ...],
    mistake: Mistake,
) -> Assembly:
    convocations = _draw_convocations(random, term_ends_on + timedelta(days=random.choice((-40, -2, 0, 1, 12, 100))))
    typed_on = convocations[-1].planned_on + timedelta(days=random.choice((0, 3, 70, 220)))

    # Other mistakes may outlive the next assembly, but a wrong officer is noticed before the next election is typed.
    correction_delays = (0, 30) if mistake is Mistake.ELECTED_PERSON else (0, 30, 420)

    others = [name for name in members if name not in former_board]
    random.shuffle(others)
    newcomer, resigning = others[:2]
    present = (*former_board, *others[: random.randint(4, 5)])
    represented = others[5 : 5 + random.choice((0, 2, 3))]
    if mistake is Mistake.DATE:
        resigning = others[-1]  # an absent member: the program refuses the vote of one who had left by the wrong date

    return Assembly(
        convocations=convocations,
        members=members,
        present=present,
        proxies=dict(zip(represented, present, strict=False)),
        against_count=random.randint(1, 2),
        abstention_count=random.randint(1, 2),
        former_board=former_board,
        board=_draw_board(random, former_board, newcomer),
        sharing="",
        promoted="",
        joining=joining,
        resigning=resigning,
        # A meeting convened by the program has had its date read by every member.
        is_convened_outside=mistake is Mistake.DATE or random.random() < 0.2,
        has_totals=random.random() < 0.5,
        typed_on=typed_on,
        mistake=mistake,
        corrected_on=typed_on + timedelta(days=random.choice(correction_delays)),
    )


def _draw_convocations(random: Random, planned_on: date) -> tuple[Convocation, ...]:
    convocations = [Convocation(planned_on - timedelta(days=23), planned_on)]
    for _postponement in range(random.choice((0, 0, 1, 1, 2))):
        sent_on = planned_on - timedelta(days=3)
        planned_on += timedelta(days=random.choice((7, 21)))  # a week leaves too short a notice
        convocations.append(Convocation(sent_on, planned_on))
    return tuple(convocations)


def _draw_board(random: Random, former_board: Board, newcomer: str) -> Board:
    """Return the same board, or one where somebody leaves, a plain member takes the office and ``newcomer`` joins."""
    board = dict(former_board)
    if random.random() < 0.25:
        return board

    office = board.pop(random.choice(list(board)))
    successor = next((name for name, function in board.items() if function is MandateFunction.MEMBER), None)
    if successor is None:
        return board | {newcomer: office}
    board[successor] = office
    board[newcomer] = MandateFunction.MEMBER
    return board


def _draw_offices(assembly: Assembly, turn: int) -> Assembly:
    """Let a plain member share the presidency or the treasury, be promoted during the year, or both, in turn."""
    members = [name for name, office in assembly.board.items() if office is MandateFunction.MEMBER]
    office = (MandateFunction.PRESIDENT, MandateFunction.TREASURER, None)[turn % 3]
    holders = [name for name, held in assembly.board.items() if held is office]
    if members and len(holders) == 1 and assembly.former_board.get(holders[0]) is office:
        assembly = replace(assembly, board=assembly.board | {members.pop(0): office}, sharing=holders[0])
    return replace(assembly, promoted=members[0]) if members and turn % 2 else assembly
