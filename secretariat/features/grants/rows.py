"""Define read-only rows for grants. Amounts are in the currency given by each grant row."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from secretariat.core.money import Currency, round_half_up
from secretariat.features.association.rules.financial_years import FinancialYears
from secretariat.features.grants.rules import (
    AHEAD_DAYS,
    PAYMENT_STEPS,
    REVIEWED_COST_KEY,
    STORY_KEY,
    UNEDITED_DRAFT,
    ZERO,
    AidType,
    DocumentReadiness,
    GrantDocumentKind,
    GrantStatus,
    GrantStepKind,
    compute_funding_ceiling,
    compute_grant_payment_due_date,
    compute_report_due_date,
    exceeds_budget_tolerance,
    format_reviewed_cost,
)
from secretariat.features.ledger.rows.book import AccountRow, FinanceCategoryRow


def sum_optional_amounts(amounts: Iterable[Decimal | None]) -> Decimal:
    """Sum amounts, ignoring None."""
    return sum((amount for amount in amounts if amount), ZERO)


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantStepRow:
    """Hold a grant step. For money received, the date and amount are its transaction's; ``id`` is None if unplanned."""

    id: int | None = None
    version: int | None = None
    kind: GrantStepKind
    due_on: date | None = None
    done_on: date | None = None
    amount: Decimal | None = None
    transaction_id: int | None = None
    account_id: int | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantDeadline:
    """Hold the due date of a pending grant step."""

    grant: GrantRow
    kind: GrantStepKind
    due_on: date

    @property
    def days_left(self) -> int:
        return (self.due_on - self.grant.today).days


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantRow:
    """Hold a grant as of ``today``.

    ``year_from`` and ``year_to`` are the years in which its first and last financial years start. ``years`` is their
    label, and ``closed_on`` the end of the last one. ``needs_convention`` is true if the funder's grants together
    exceed the threshold for a written agreement in one of these years. ``given_up`` is the part of ``granted`` that a
    reduced last payment left out.
    """

    id: int
    version: int
    funder_id: int
    funder: str
    action_id: int
    action: str
    aid: AidType
    year_from: int
    year_to: int
    years: str
    closed_on: date
    financial_years: FinancialYears
    asked: Decimal
    granted: Decimal | None
    given_up: Decimal
    refusal: str
    reference: str
    cap_percent: int | None
    gap_percent: int
    volunteering: Decimal | None
    steps: tuple[GrantStepRow, ...]
    needs_convention: bool
    currency: Currency
    today: date

    @property
    def title(self) -> str:
        return self.action if self.action.endswith(self.years) else f"{self.action} {self.years}"

    @property
    def previous_year(self) -> int:
        """Return the year in which the financial year before the grant starts."""
        return self.financial_years.find_previous(self.financial_years.get(self.year_from)).starts_on.year

    @property
    def next_year(self) -> int:
        """Return the year in which the financial year after the grant starts."""
        return self.financial_years.find_next(self.financial_years.find(self.closed_on)).starts_on.year

    @property
    def amount(self) -> Decimal:
        """Return the amount granted, or the amount requested if nothing is granted yet."""
        return self.granted or self.asked

    @property
    def instalments(self) -> tuple[GrantStepRow, ...]:
        return tuple(step for step in self.steps if step.kind in PAYMENT_STEPS)

    @property
    def received(self) -> Decimal:
        return sum_optional_amounts(instalment.amount for instalment in self.instalments if instalment.done_on)

    @property
    def awaited(self) -> Decimal:
        """Return the amount still to receive; zero after the final payment, even a reduced one."""
        if not self.granted or self.aid is AidType.IN_KIND:
            return ZERO
        return max(ZERO, self.funding - self.received)

    @property
    def funding(self) -> Decimal:
        """Return the grant's contribution to its action: its amount, less what is no longer awaited."""
        return self.amount - self.given_up

    @property
    def report_due_on(self) -> date:
        """Return the financial report's due date: the agreed one, else the legal one."""
        return self.step(GrantStepKind.REPORT).due_on or compute_report_due_date(self.closed_on)

    @property
    def standing(self) -> GrantStatus:
        """Return the status of the grant, computed from its steps."""
        if self.refusal:
            return GrantStatus.REFUSED
        if self.step(GrantStepKind.REPORT).done_on:
            return GrantStatus.RUNNING if self.awaited else GrantStatus.SETTLED
        is_near = self.today > self.closed_on or (self.report_due_on - self.today).days <= AHEAD_DAYS
        return GrantStatus.TO_RENDER if self.granted and is_near else GrantStatus.RUNNING

    @property
    def is_over(self) -> bool:
        return self.standing in (GrantStatus.SETTLED, GrantStatus.REFUSED)

    @property
    def current(self) -> GrantStepKind | None:
        """Return the step in progress, or None for a closed grant. Steps that do not apply are skipped."""
        if self.is_over:
            return None
        if not self.granted:
            return GrantStepKind.DECISION if self.step(GrantStepKind.REQUEST).done_on else GrantStepKind.REQUEST

        if self.step(GrantStepKind.REPORT).done_on:
            return GrantStepKind.BALANCE
        if self.standing is GrantStatus.TO_RENDER:
            return GrantStepKind.REPORT

        convention = self.step(GrantStepKind.CONVENTION)
        if not convention.done_on and (self.needs_convention or convention.due_on):
            return GrantStepKind.CONVENTION

        are_advances_paid = self.instalments and all(advance.done_on for advance in self.advances)
        return GrantStepKind.ADVANCE if self.awaited and not are_advances_paid else GrantStepKind.REPORT

    @property
    def advances(self) -> tuple[GrantStepRow, ...]:
        return tuple(step for step in self.steps if step.kind is GrantStepKind.ADVANCE)

    @property
    def dossier_step(self) -> GrantStepKind:
        """Return the step whose dossier is due: the financial report once granted, else the application."""
        return GrantStepKind.REPORT if self.granted else GrantStepKind.REQUEST

    def step(self, kind: GrantStepKind) -> GrantStepRow:
        """Return the first step of a kind, or an empty step if none is recorded."""
        return next((step for step in self.steps if step.kind is kind), GrantStepRow(kind=kind))

    def prorate(self, year_from: int, year_to: int, amount: Decimal | None = None) -> Decimal:
        """Return the part of the grant (or of ``amount``) within a range of financial years, spread evenly."""
        overlap_years = max(0, min(year_to, self.year_to) - max(year_from, self.year_from) + 1)
        return (self.amount if amount is None else amount) * overlap_years / (self.year_to - self.year_from + 1)

    @property
    def deadlines(self) -> tuple[GrantDeadline, ...]:
        """Return the grant's open deadlines, earliest first (NET-21)."""
        if self.is_over:
            return ()

        kinds = (GrantStepKind.CONVENTION, *PAYMENT_STEPS) if self.granted else (self.current,)
        days = []
        for step in self.steps:
            if step.kind not in kinds or not step.due_on or step.done_on:
                continue
            if self.awaited or step.kind not in PAYMENT_STEPS:
                days.append((step.due_on, step.kind))

        # The report, and a payment that nothing plans, have a deadline even without a step.
        if self.granted and not self.step(GrantStepKind.REPORT).done_on:
            days.append((self.report_due_on, GrantStepKind.REPORT))
        notified_on = self.step(GrantStepKind.DECISION).done_on
        if self.awaited and not self.instalments and notified_on:
            days.append((compute_grant_payment_due_date(notified_on), GrantStepKind.ADVANCE))
        return tuple(GrantDeadline(grant=self, kind=kind, due_on=day) for day, kind in sorted(days))


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantIncomeRow:
    """Hold the part of a transaction that pays a grant, or that is in the category of grants and tied to none."""

    id: int
    payment_id: int | None
    subsidy_id: int | None
    account_id: int | None
    on: date
    amount: Decimal
    name: str
    description: str


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantYearTotal:
    """Hold the public money received in a financial year, and the thresholds that it exceeds (SUB-2).

    ``unlinked`` sums that year's income in the grants category that is tied to no grant. It is shown but not counted.
    """

    year: int
    label: str
    received: Decimal
    needs_auditor: bool
    must_disclose_salaries: bool
    unlinked: Decimal = ZERO


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantsOverview:
    """Hold the data of the « Subventions » page.

    ``year`` is the year in which the current financial year starts, and ``totals`` covers the previous one and this
    one. ``unlinked_income`` can still be tied to a grant: it is not locked.
    """

    rows: tuple[GrantRow, ...]
    totals: tuple[GrantYearTotal, ...]
    unlinked_income: tuple[GrantIncomeRow, ...]
    accounts: tuple[AccountRow, ...]
    categories: tuple[FinanceCategoryRow, ...]
    funders: tuple[str, ...]
    actions: tuple[str, ...]
    year: int
    currency: Currency


@dataclass(frozen=True, slots=True, kw_only=True)
class ExpenseShareRow:
    """Hold an action's share of an expense, as a percentage and as an amount."""

    action_id: int
    action: str
    percent: int
    charged: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantExpenseRow:
    """Hold the expenses of one transaction, whose id it has, with all their shares.

    ``action_share`` is the share of the grant's action, ``overclaimed`` the amount that the shares claim beyond what
    was paid, and ``number`` the position in the expense table. ``parts`` splits ``paid`` by category id. ``year`` is
    the financial year that it counts for. ``on`` is None for an expense of an earlier version, which had only a year.
    """

    id: int
    version: int
    number: int
    label: str
    year: int
    on: date | None
    category: str
    paid: Decimal
    parts: Mapping[int, Decimal]
    shares: tuple[ExpenseShareRow, ...]
    action_share: ExpenseShareRow
    overclaimed: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantStatementLine:
    """Hold an action's budget and spending in one category, whose id it has; ``budgets`` is by financial year."""

    id: int
    label: str
    ledger_number: str
    budgets: Mapping[int, Decimal]
    charged: Decimal

    @property
    def planned(self) -> Decimal:
        return sum_optional_amounts(self.budgets.values())


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantFileRow:
    """Describe a file attached to a grant."""

    id: int
    step: GrantStepKind
    paper: GrantDocumentKind
    expense_id: int | None
    name: str
    digest: str
    added_on: date


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountsVote:
    """Describe the assembly that has the accounts of the financial year ``year`` on its agenda."""

    meeting_id: int
    held_on: date
    year: int
    ends_on: date
    label: str
    is_approved: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class YearActivitySummary:
    """Hold the key figures of a year's activity report."""

    label: str
    is_frozen: bool
    members: int
    events: int
    participations: int


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantDetail:
    """Hold a grant with the costs of its action.

    Attributes:
        other_costs: Expenses of the ledger that could be charged to the action.
        lines: Budget and spending by category, in the order of account numbers.
        receipts: (file name, digest) of the transactions' receipts, by expense id.
        co_funding: (grant, amount within these years) for the action's other grants.
        unreported: Other grants of the same funder whose financial report is due.
        de_minimis: Total de minimis aid over three years.
        can_carry: Whether last year's budget can be copied.
        party_id: The party with the funder's name.
        printed_for: The step whose dossier the figures are computed for.
    """

    row: GrantRow
    costs: tuple[GrantExpenseRow, ...]
    other_costs: tuple[GrantExpenseRow, ...]
    lines: tuple[GrantStatementLine, ...]
    receipts: Mapping[int, tuple[str, str]]
    co_funding: tuple[tuple[GrantRow, Decimal], ...]
    unreported: tuple[GrantRow, ...]
    de_minimis: Decimal
    files: tuple[GrantFileRow, ...]
    answers: Mapping[str, str]
    vote: AccountsVote | None
    can_carry: bool
    party_id: int | None
    printed_for: GrantStepKind | None = None

    @property
    def actual_cost(self) -> Decimal:
        """Return the total of the paid expenses charged to the grant's action."""
        return sum_optional_amounts(cost.action_share.charged for cost in self.costs)

    @property
    def planned(self) -> Decimal:
        return sum_optional_amounts(line.planned for line in self.lines)

    @property
    def edited_story(self) -> str:
        """Return the narrative that the user wrote; empty if there is none, or if it is the proposed text unchanged."""
        if self.answers.get(REVIEWED_COST_KEY) == UNEDITED_DRAFT:
            return ""
        return self.answers.get(STORY_KEY, "")

    @property
    def is_story_outdated(self) -> bool:
        """Return whether the action's cost has changed since the user wrote the narrative."""
        reviewed_cost = self.answers.get(REVIEWED_COST_KEY)
        if reviewed_cost in (None, UNEDITED_DRAFT):
            return False
        return reviewed_cost != format_reviewed_cost(self.actual_cost)

    @property
    def is_running(self) -> bool:
        """Return whether more may be spent: the grant's years run, and no report is due, sent or being printed."""
        row = self.row
        is_reported = self.printed_for is GrantStepKind.REPORT or row.step(GrantStepKind.REPORT).done_on is not None
        return row.today <= row.closed_on and row.standing is GrantStatus.RUNNING and not is_reported

    @property
    def left_to_justify(self) -> Decimal:
        """Return what a running action that has no budget, or exceeds it, must still spend to keep the whole grant."""
        if not (self.is_running and self.uses_actual_cost and self.over_ceiling):
            return ZERO
        row = self.row
        needed = round_half_up(row.funding * 100 / (row.cap_percent or 100), row.currency) - (row.volunteering or ZERO)
        return max(needed, row.funding) - self.actual_cost

    @property
    def uses_actual_cost(self) -> bool:
        """Return whether the grant is assessed on actual spending rather than on its budget.

        The budget applies until it is granted, then while its years run, spending stays within budget and no report is
        due or sent.
        """
        row = self.row
        if self.printed_for is not None:
            return bool(row.granted) and self.printed_for is GrantStepKind.REPORT
        return bool(row.granted) and (not self.is_running or self.actual_cost > self.planned)

    @property
    def cost(self) -> Decimal:
        """Return the cost on which the grant is assessed: actual spending or the budget."""
        if self.uses_actual_cost:
            return self.actual_cost
        return self.planned or self.actual_cost

    @property
    def co_funding_total(self) -> Decimal:
        """Return the amount that other grants contribute to the same action."""
        return sum_optional_amounts(part for _other, part in self.co_funding)

    @property
    def ceiling(self) -> Decimal:
        """Return the largest amount that the funder pays for the action's cost."""
        return compute_funding_ceiling(
            self.cost, self.row.volunteering or ZERO, self.row.cap_percent, self.row.currency
        )

    @property
    def over_ceiling(self) -> Decimal:
        """Return the funding above the ceiling, which the funder would withhold or reclaim."""
        if not self.cost or self.row.aid is AidType.IN_KIND:
            return ZERO
        return max(ZERO, self.row.funding - self.ceiling)

    @property
    def withheld(self) -> Decimal:
        """Return the part of the excess over the ceiling that comes off the money still awaited; the rest is repaid."""
        return min(self.over_ceiling, self.row.awaited) if self.uses_actual_cost and not self.is_running else ZERO

    @property
    def expected_balance(self) -> Decimal:
        """Return the last payment to expect, after the planned advances and within the ceiling."""
        planned = sum_optional_amounts(advance.amount for advance in self.row.advances if not advance.done_on)
        return max(ZERO, self.row.awaited - planned - self.withheld)

    @property
    def funded_twice(self) -> Decimal:
        """Return the part of the cost covered by both this funder and others; zero for aid in kind."""
        if self.row.aid is AidType.IN_KIND or self.left_to_justify:
            return ZERO
        return max(ZERO, min(self.row.funding, self.cost) + min(self.co_funding_total, self.cost) - self.cost)

    @property
    def claimed_twice(self) -> Decimal:
        """Return the total claimed twice, through shares above 100 % or overlapping funders."""
        return sum_optional_amounts(cost.overclaimed for cost in self.costs) + self.funded_twice

    @property
    def lines_to_explain(self) -> tuple[GrantStatementLine, ...]:
        """Return the categories whose variance from the budget must be explained; empty without a budget."""
        if not self.planned:
            return ()
        return tuple(
            line for line in self.lines if exceeds_budget_tolerance(line.planned, line.charged, self.row.gap_percent)
        )


@dataclass(frozen=True, slots=True, kw_only=True)
class DossierDocumentRow:
    """Describe one document of a dossier, with its source and its missing items (``lacks``).

    ``files`` holds (name, digest) pairs. An available document without files is generated by the program.
    """

    kind: GrantDocumentKind
    title: str
    detail: str
    readiness: DocumentReadiness
    is_wanted: bool = True
    lacks: tuple[str, ...] = ()
    files: tuple[tuple[str, str], ...] = ()

    @property
    def id(self) -> GrantDocumentKind:
        return self.kind

    @property
    def is_available(self) -> bool:
        return self.readiness not in (DocumentReadiness.MISSING, DocumentReadiness.AWAITED, DocumentReadiness.TO_FREEZE)


@dataclass(frozen=True, slots=True, kw_only=True)
class GrantDossier:
    """Hold the documents to send to the funder for one step.

    ``story`` is the reviewed narrative, else the generated draft. ``year`` is the starting year of the season of the
    activity report.
    """

    detail: GrantDetail
    step: GrantStepKind
    documents: tuple[DossierDocumentRow, ...]
    story: str
    year: int
    representative: str
    remark: str

    @property
    def form(self) -> DossierDocumentRow:
        """Return the row of the funder's form, which every dossier has."""
        return next(document for document in self.documents if document.kind is GrantDocumentKind.FORM)

    @property
    def required_documents(self) -> tuple[DossierDocumentRow, ...]:
        return tuple(document for document in self.documents if document.is_wanted)

    @property
    def without_saved_copy(self) -> GrantDossier:
        """Return the dossier without its own archived copy, so that saving it does not count as a change."""
        files = tuple(file for file in self.detail.files if file.paper is not GrantDocumentKind.DOSSIER)
        return replace(self, detail=replace(self.detail, files=files))


@dataclass(frozen=True, slots=True, kw_only=True)
class DossierFile:
    """Hold one file of a dossier. ``preview_pdf`` is a version safe to display; empty if it is not a PDF."""

    kind: GrantDocumentKind
    name: str
    content: bytes
    preview_pdf: bytes
    pages: int
