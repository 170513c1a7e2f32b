"""What is shown of subsidies; amounts are in the currency that each sheet names."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.base.money import Currency
from secretariat.subsidies.rules import (
    AHEAD_DAYS,
    PAID,
    Aid,
    Nature,
    Standing,
    StepKind,
    figures,
    payment_due,
    report_due,
)
from secretariat.subsidies.rules.figures import ZERO
from secretariat.subsidies.rules.papers import Paper


def total(amounts: Iterable[Decimal | None]) -> Decimal:
    """Their sum."""
    return sum((each for each in amounts if each), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class StepRow:
    """A step; of one that a line of the bank paid, day and amount are those of the line."""

    id: int | None = None
    version: int | None = None
    kind: StepKind
    due_on: date | None = None
    done_on: date | None = None
    amount: Decimal | None = None
    line_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Deadline:
    """What is to be done or to come by a day."""

    subsidy: SubsidyRow
    kind: StepKind
    due_on: date

    @property
    def days_left(self) -> int:
        return (self.due_on - self.subsidy.today).days


@dataclass(frozen=True, slots=True, kw_only=True)
class SubsidyRow:
    """A subsidy as it stands ``today``; ``years`` are in words, ``closed_on`` is the end of the last of them.

    It ``needs_convention`` when its funder gives more than the threshold in one of these years, all subsidies counted.
    """

    id: int
    version: int
    funder_id: int
    funder: str
    action_id: int
    action: str
    aid: Aid
    year_from: int
    year_to: int
    years: str
    closed_on: date
    asked: Decimal
    granted: Decimal | None
    refusal: str
    reference: str
    cap_percent: int | None
    gap_percent: int
    volunteering: Decimal | None
    steps: tuple[StepRow, ...]
    needs_convention: bool
    currency: Currency
    today: date

    @property
    def title(self) -> str:
        return self.action if self.action.endswith(self.years) else f"{self.action} {self.years}"

    @property
    def amount(self) -> Decimal:
        """What was granted; until then what is asked."""
        return self.granted or self.asked

    @property
    def instalments(self) -> tuple[StepRow, ...]:
        return tuple(each for each in self.steps if each.kind in PAID)

    @property
    def received(self) -> Decimal:
        return total(each.amount for each in self.instalments if each.done_on)

    @property
    def awaited(self) -> Decimal:
        """What is still to come; nothing once the last payment came, even a smaller one."""
        is_over = self.step(StepKind.BALANCE).done_on or self.aid is Aid.IN_KIND
        return ZERO if is_over else max(ZERO, (self.granted or ZERO) - self.received)

    @property
    def unnoted(self) -> Decimal:
        """What lacks where the last payment came without its advances: forgotten, or never paid, nobody has said."""
        is_told = self.advances and all(each.done_on for each in self.advances)
        return max(ZERO, self.amount - self.received) if self.step(StepKind.BALANCE).done_on and not is_told else ZERO

    @property
    def funding(self) -> Decimal:
        """What it brings to its action: its amount, and once all payments are noted, all that came."""
        return self.received + self.unnoted if self.step(StepKind.BALANCE).done_on else self.amount

    @property
    def report_due_on(self) -> date:
        """The day that the convention names, else that of the law."""
        return self.step(StepKind.REPORT).due_on or report_due(self.closed_on)

    @property
    def standing(self) -> Standing:
        if self.refusal:
            return Standing.REFUSED
        if self.step(StepKind.REPORT).done_on:
            return Standing.RUNNING if self.awaited else Standing.SETTLED
        is_near = self.today > self.closed_on or (self.report_due_on - self.today).days <= AHEAD_DAYS
        return Standing.TO_RENDER if self.granted and is_near else Standing.RUNNING

    @property
    def is_over(self) -> bool:
        return self.standing in (Standing.SETTLED, Standing.REFUSED)

    @property
    def current(self) -> StepKind | None:
        """The step in hand. A convention that is not needed and advances that never come are passed over."""
        if self.is_over:
            return None
        if not self.granted:
            return StepKind.DECISION if self.step(StepKind.REQUEST).done_on else StepKind.REQUEST
        if self.step(StepKind.REPORT).done_on:
            return StepKind.BALANCE
        if self.standing is Standing.TO_RENDER:
            return StepKind.REPORT
        convention = self.step(StepKind.CONVENTION)
        if not convention.done_on and (self.needs_convention or convention.due_on):
            return StepKind.CONVENTION
        is_awaited = self.awaited and not (self.instalments and all(each.done_on for each in self.advances))
        return StepKind.ADVANCE if is_awaited else StepKind.REPORT

    @property
    def advances(self) -> tuple[StepRow, ...]:
        return tuple(each for each in self.steps if each.kind is StepKind.ADVANCE)

    @property
    def dossier_step(self) -> StepKind:
        """Which dossier there is to prepare."""
        return StepKind.REPORT if self.granted else StepKind.REQUEST

    def step(self, kind: StepKind) -> StepRow:
        """The first step of a kind; an empty one where nothing was said."""
        return next((each for each in self.steps if each.kind is kind), StepRow(kind=kind))

    def part_in(self, year_from: int, year_to: int, amount: Decimal | None = None) -> Decimal:
        """Its amount, or another, within some years, taken to be the same in each of its own."""
        common = max(0, min(year_to, self.year_to) - max(year_from, self.year_from) + 1)
        return (self.amount if amount is None else amount) * common / (self.year_to - self.year_from + 1)

    @property
    def deadlines(self) -> tuple[Deadline, ...]:
        """The dates that are still open, the earliest first (NET-21)."""
        if self.is_over:
            return ()
        kinds = (StepKind.CONVENTION, *PAID) if self.granted else (self.current,)
        days = [
            (each.due_on, each.kind)
            for each in self.steps
            if each.kind in kinds and each.due_on and not each.done_on and (self.awaited or each.kind not in PAID)
        ]
        if self.granted and not self.step(StepKind.REPORT).done_on:
            days.append((self.report_due_on, StepKind.REPORT))
        if self.awaited and not self.instalments and (notified_on := self.step(StepKind.DECISION).done_on):
            days.append((payment_due(notified_on), StepKind.ADVANCE))
        return tuple(Deadline(subsidy=self, kind=kind, due_on=day) for day, kind in sorted(days))


@dataclass(frozen=True, slots=True, kw_only=True)
class ReceivedRow:
    """Money that came for a subsidy; ``id`` is that of its step."""

    id: int
    subsidy_id: int
    funder: str
    title: str
    aid: Aid
    on: date
    amount: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantLine:
    """A line of the bank that is classed as a grant."""

    id: int
    on: date
    amount: Decimal
    text: str


@dataclass(frozen=True, slots=True, kw_only=True)
class YearTotal:
    """The public money ``received`` in a financial year, and the thresholds that it passes (SUB-2).

    ``loose`` is what the bank has as grants in that year and no subsidy names: it is told, and not counted.
    """

    year: int
    label: str
    received: Decimal
    needs_auditor: bool
    tells_salaries: bool
    loose: Decimal = ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class Overview:
    """« Financements »: the list in its order, the ``totals`` of this year and the last, and the names that are known.

    ``loose`` are the grants of the bank that no subsidy has yet.
    """

    rows: tuple[SubsidyRow, ...]
    totals: tuple[YearTotal, ...]
    loose: tuple[GrantLine, ...]
    funders: tuple[str, ...]
    actions: tuple[str, ...]
    year: int
    currency: Currency


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareRow:
    """What an action keeps of an expense."""

    action_id: int
    action: str
    percent: int
    kept: Decimal
    planned: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class CostRow:
    """An expense with all its shares, seen from the action that has the ``own`` one, if any; ``twice`` is what the
    shares claim beyond what was paid, ``number`` its rank in the table."""

    id: int
    version: int
    number: int
    label: str
    year: int
    nature: Nature
    paid: Decimal
    shares: tuple[ShareRow, ...]
    own: ShareRow
    twice: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class FileRow:
    """A file of a subsidy."""

    id: int
    step: StepKind
    paper: Paper
    expense_id: int | None
    name: str
    digest: str
    added_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountsVote:
    """The assembly that has the accounts of a year on its agenda."""

    meeting_id: int
    held_on: date
    year: int
    label: str
    is_approved: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Activity:
    """What the report of a year says in a line."""

    label: str
    is_frozen: bool
    members: int
    events: int
    participations: int


@dataclass(frozen=True, slots=True, kw_only=True)
class SubsidySheet:
    """One subsidy with what its action cost.

    ``spare`` are the expenses of its years that its action has no share of, ``others`` the other subsidies of that
    action with their part in these years, ``unrendered`` those of the same funder whose account is due, ``de_minimis``
    the aid of that kind over three years. It ``can_carry`` the expenses of the year before. ``party_id`` is the
    record that bears the funder's name. ``printed_for`` is the step whose dossier it is read as.
    """

    row: SubsidyRow
    costs: tuple[CostRow, ...]
    spare: tuple[CostRow, ...]
    others: tuple[tuple[SubsidyRow, Decimal], ...]
    unrendered: tuple[SubsidyRow, ...]
    de_minimis: Decimal
    files: tuple[FileRow, ...]
    answers: Mapping[str, str]
    vote: AccountsVote | None
    can_carry: bool
    party_id: int | None
    printed_for: StepKind | None = None

    @property
    def kept(self) -> Decimal:
        return total(each.own.kept for each in self.costs)

    @property
    def planned(self) -> Decimal:
        return total(each.own.planned for each in self.costs)

    @property
    def is_spent(self) -> bool:
        """Whether it is judged by what was paid; by its budget as long as it is asked for, or its years run and no
        account was sent."""
        row = self.row
        if self.printed_for is not None:
            return bool(row.granted) and self.printed_for is StepKind.REPORT
        return bool(row.granted) and (
            row.today > row.closed_on
            or row.standing is not Standing.RUNNING
            or self.kept > self.planned
            or row.step(StepKind.REPORT).done_on is not None
        )

    @property
    def cost(self) -> Decimal:
        return self.kept if self.is_spent else self.planned or self.kept

    @property
    def from_others(self) -> Decimal:
        return total(part for _other, part in self.others)

    @property
    def ceiling(self) -> Decimal:
        return figures.ceiling(self.cost, self.row.volunteering or ZERO, self.row.cap_percent, self.row.currency)

    @property
    def over_ceiling(self) -> Decimal:
        """What the funder would not pay, or take back."""
        return max(ZERO, self.row.funding - self.ceiling) if self.cost and self.row.aid is not Aid.IN_KIND else ZERO

    @property
    def funded_twice(self) -> Decimal:
        """The part of the cost that this funder and another one both cover; help in kind covers none."""
        if self.row.aid is Aid.IN_KIND:
            return ZERO
        return max(ZERO, min(self.row.funding, self.cost) + min(self.from_others, self.cost) - self.cost)

    @property
    def twice(self) -> Decimal:
        """All that is asked twice: by shares above 100 %, and by two funders."""
        return total(each.twice for each in self.costs) + self.funded_twice

    @property
    def gaps(self) -> tuple[CostRow, ...]:
        """The lines whose gap needs a sentence; none where no budget was typed."""
        most = self.row.gap_percent
        return tuple(
            each for each in self.costs if self.planned and figures.is_to_explain(each.own.planned, each.own.kept, most)
        )
