"""Define the preview report of a member import, with its questions and their answers."""

from __future__ import annotations

import enum
from collections.abc import Callable, Sequence
from collections.abc import Mapping as Dictionary
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from typing import overload

import msgspec

from secretariat.core.i18n import N_, _, document_language, for_document, ngettext
from secretariat.core.locale_formatting import format_list
from secretariat.core.questions import ActionQuestion
from secretariat.core.structs import Struct
from secretariat.features.member_import.column_questions import ActivityCandidate
from secretariat.features.member_import.list_kinds import ListedTax, ListKind
from secretariat.features.member_import.understanding.imported_line_draft import build_line_key
from secretariat.formats.table_writer import write_table
from secretariat.importing.figure_columns import FigureColumn
from secretariat.importing.left_out import LeftOutAmount, format_left_out
from secretariat.importing.payment_questions import PaymentAnswers, PaymentQuestions
from secretariat.importing.values import ValueAnswers, ValueQuestion


class LineStatus(enum.StrEnum):
    NEW = "new"
    CHANGED = "changed"
    UNCHANGED = "unchanged"
    DOUBTFUL = "doubtful"
    REFUSED = "refused"


STATUS_LABELS: Dictionary[LineStatus, str] = {
    LineStatus.NEW: N_("New"),
    LineStatus.CHANGED: N_("Changed"),
    LineStatus.UNCHANGED: N_("Unchanged"),
    LineStatus.DOUBTFUL: N_("Possible duplicates"),
    LineStatus.REFUSED: N_("Refused"),
}


class MemberImportAction(enum.StrEnum):
    """Enumerate the actions for a line, chiefly for a possible duplicate."""

    CREATE = "create"
    MERGE = "merge"
    SKIP = "skip"


class RateAnswer(Struct, frozen=True, kw_only=True):
    """Say what an unknown rate is: the existing rate ``name`` or, with an ``amount``, a new rate of that name."""

    name: str
    amount: Decimal | None = None
    is_per_household: bool = False
    is_supplement: bool = False  # for a new activity


class RateQuestion(Struct, frozen=True, kw_only=True):
    """Hold a rate that ``count`` lines name and that the association does not have, or such an activity.

    ``proposed_amount`` is what most of those lines are asked; there is none with ``has_varying_price``.
    ``is_per_household`` means that the list charges it once per family; it is None if the list leaves that open.
    """

    name: str
    count: int
    answer: RateAnswer | None = None
    proposed_amount: Decimal | None = None
    has_varying_price: bool = False
    is_per_household: bool | None = False
    is_supplement: bool = False


class DefaultRateQuestion(Struct, frozen=True, kw_only=True):
    """Ask which of the rates ``choices`` is that of the ``count`` new members for whom a list gives none."""

    count: int
    choices: tuple[str, ...]
    answer: str | None

    @property
    def text(self) -> str:
        return ngettext(
            "The list gives no rate for {count} new member. Which rate applies?",
            "The list gives no rate for {count} new members. Which rate applies to them?",
            self.count,
        )


class ImportProposal(Struct, frozen=True, kw_only=True):
    """Offer to make a household, to name a guardian, or to split a line into two people. ``text`` is translated."""

    key: str
    line: int
    text: str
    is_accepted: bool
    is_guardian: bool = False


class ListedPaymentsSummary(Struct, frozen=True, kw_only=True):
    """Sum up the new payments of a list. ``detail`` gives their total and the headers of their ``columns``."""

    count: int = 0
    question: str = ""
    detail: str = ""
    has_undated: bool = False
    seasons_to_date: tuple[str, ...] = ()
    """Labels of the seasons that ended or began in an earlier financial year, and whose payments need a date."""
    has_order_changes: bool = False
    """Whether online orders have something to record, such as a refund, even if no member changes."""
    columns: frozenset[int] = frozenset()
    has_old_cheques: bool = False
    """Whether the list brings the first cheques of a season long under way, without their dates."""


class DepositQuestion(Struct, frozen=True, kw_only=True):
    """Ask whether what was ordered at a rate, below the association's price, is the whole price or a deposit."""

    rate: str
    text: str
    is_full_price: bool | None
    """None until the user answers. Meanwhile, a preview counts a deposit."""


class TaxQuestion(Struct, frozen=True, kw_only=True):
    """The question whether the amounts under some ``headers`` include the tax. ``answer`` is None while it is open."""

    headers: tuple[str, ...]
    choices: tuple[ListedTax, ...]
    answer: ListedTax | None

    @property
    def text(self) -> str:
        columns = format_list([f"« {header} »" for header in self.headers])
        return _("Are the amounts of {columns} before tax, or do they include it?", columns=columns)


class LoweredDue(Struct, frozen=True, kw_only=True):
    """An existing due that a list lowers by ``amount``. ``text`` gives its members and both totals."""

    text: str
    amount: Decimal


class ListedSeasonSummary(Struct, frozen=True, kw_only=True):
    """Sum up what a list does to the dues of the season ``label``, which is empty for an association without dues.

    Attributes:
        choices: The labels of the seasons that the list may be for, by starting year; empty if there is no doubt.
        recent_seasons: Likewise, a club's last and running seasons; empty for online orders, which are dated.
        other_season_columns: The positions of the columns whose titles name another season.
        family_discount: In words, the family discount that explains the list, if the season has none.
        protected_changes: One sentence for each called, invoiced or paid due that differs from the list.
        lowered_dues: The other dues that the list lowers.
        lowering_needs_answer: Nothing can be imported until the user says whether they are lowered.
    """

    label: str = ""
    choices: Dictionary[int, str] = msgspec.field(default_factory=dict)
    recent_seasons: Dictionary[int, str] = msgspec.field(default_factory=dict)
    amount_column: int | None = None
    other_season_columns: frozenset[int] = frozenset()
    family_discount: str = ""
    protected_changes: tuple[str, ...] = ()
    lowered_dues: tuple[LoweredDue, ...] = ()
    lowering_needs_answer: bool = False
    deposit_questions: tuple[DepositQuestion, ...] = ()
    tax_question: TaxQuestion | None = None

    @property
    def open_tax_question(self) -> TaxQuestion | None:
        return self.tax_question if self.tax_question and self.tax_question.answer is None else None


class ListedDebt(Struct, frozen=True, kw_only=True):
    """Hold a due that a list without payments creates. That of a household has several ``ImportLine.key``."""

    line_keys: frozenset[int]
    names: str
    amount: Decimal

    def is_settled(self, owing: frozenset[int] | None) -> bool:
        """Return whether the answer ``ImportAnswers.owing`` leaves this due settled before the import."""
        return owing is not None and self.line_keys.isdisjoint(owing)


class ListedTotals(Struct, frozen=True, kw_only=True):
    """Hold a season's totals after an import: those of the list's members, then those of all members."""

    season: str
    currency: str
    asked: Decimal
    received: Decimal
    held: Decimal  # in cheques to deposit later, which are no part of ``received``
    late_count: int  # of dues
    credit: Decimal
    settled: Decimal
    season_asked: Decimal
    season_received: Decimal

    @property
    def is_empty(self) -> bool:
        return not (self.asked or self.credit or self.settled)


@dataclass(frozen=True, slots=True, kw_only=True)
class ImportAnswers:
    """Hold the user's answers about a whole list."""

    rates: Dictionary[str, RateAnswer] = field(default_factory=dict)
    """Answers by the unknown name, as the list writes it."""
    default_rate: str | None = None
    """Name of the rate of the new members for whom the list gives none."""
    proposals: Dictionary[str, bool] = field(default_factory=dict)
    """Whether each proposal is accepted, by its key. The others follow ``accepts_all``."""
    accepts_all: bool = False
    paid_on: date | None = None
    """Date of the payments that the list does not date; yesterday by default, but required for ``seasons_to_date``."""
    values: ValueAnswers = field(default_factory=dict)
    activities: Dictionary[str, RateAnswer] = field(default_factory=dict)
    year: int | None = None
    """Starting year of the season that the user named, for which all are enrolled; None means the running one."""
    takes_family_discount: bool = True
    """Whether the family discount that explains the list's amounts is the association's."""
    changes_protected_dues: bool | None = None
    """Whether dues that were called, invoiced or paid follow the list too. Nothing is saved until that is known."""
    lowers_dues: bool | None = None
    """Whether the other dues that the list lowers follow it. They stay until the user has answered."""
    alternatives: Dictionary[ActionQuestion, bool] = field(default_factory=dict)
    """Whether she chose the alternative, for each of the report's ``form_questions`` that she has answered."""
    full_prices: Dictionary[str, bool] = field(default_factory=dict)
    """Whether a low amount is the price rather than a deposit, by the rate of the orders as the list writes it."""
    tax: ListedTax | None = None
    owing: frozenset[int] | None = None
    """For a list without payments, the keys of the lines that still owe; None if all do."""
    payments: PaymentAnswers = field(default_factory=PaymentAnswers)

    def accepts(self, key: str, *, by_default: bool = False) -> bool:
        return self.proposals.get(key, self.accepts_all or by_default)


class Difference(Struct, frozen=True, kw_only=True):
    """Hold the displayed old and new values of one member field. ``label`` is translated."""

    label: str
    before: str
    after: str

    def postpone(self) -> Difference:
        """Return the change as one that the enrolment of the list's season does not follow."""
        return replace(self, after=_("{value}, from next season on", value=self.after or "—"))


class ImportDuplicateCandidate(Struct, frozen=True, kw_only=True):
    """Describe the member (``party_id``) or other line (``line``) that a line may duplicate; ``score`` <= 100."""

    name: str
    place: str
    number: str = ""
    party_id: int | None = None
    line: int = 0
    score: int = 0
    evidence: tuple[tuple[bool, str], ...] = ()
    """``(is equal, description)`` for each identifying field that both the line and the member have."""


class ImportLine(Struct, frozen=True, kw_only=True):
    """Describe the effect of one line of the file. ``reasons`` and ``warnings`` are translated sentences.

    ``choice`` is the action, asked of the user only for possible duplicates. ``handling`` says what is done with a
    line that is not a member of its own. ``compare`` computes the differences lazily, since few are viewed.
    """

    line: int
    name: str
    place: str
    status: LineStatus
    reasons: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    compare: Callable[[], Sequence[Difference]] = tuple
    duplicate: ImportDuplicateCandidate | None = None
    choice: MemberImportAction = MemberImportAction.CREATE
    handling: str = ""
    needs_choice: bool = False
    """Whether the line is a possible duplicate on which the user has not decided yet."""
    is_held: bool = False
    """Whether a manual edit overrides one of the line's values, unless ``MERGE`` is chosen."""
    may_be_member: bool = False
    """Whether the line is rejected but creates a member if ``CREATE`` is chosen."""
    is_second: bool = False
    """Whether this is the second person of a line that was split."""
    is_payment: bool = False
    """Whether this line of a list of payments brings new money."""
    is_further: bool = False
    """Whether it belongs to the member of an earlier line, and follows what is chosen for that one."""

    @property
    def key(self) -> int:
        """Return the key of the user's choice for this line."""
        return build_line_key(self.line, is_second=self.is_second)

    @property
    def is_new(self) -> bool:
        """Return whether importing the line creates a member."""
        return self.status in (LineStatus.NEW, LineStatus.DOUBTFUL) and self.choice is MemberImportAction.CREATE

    @property
    def is_written(self) -> bool:
        """Return whether importing the line creates or changes a member."""
        is_importable = self.status in (LineStatus.NEW, LineStatus.CHANGED, LineStatus.DOUBTFUL)
        return is_importable and self.choice is not MemberImportAction.SKIP

    @property
    def differences(self) -> Sequence[Difference]:
        """Return the changed fields of an existing member, or all fields of a new one."""
        return self.compare() if self.is_written else ()

    @property
    def changes(self) -> list[str]:
        """Return the differences as text, replacements first, with the old value for an existing member."""
        texts = []
        for difference in sorted(self.differences, key=lambda difference: not difference.before):
            value = difference.after if self.is_new else f"{difference.before or '—'} → {difference.after}"
            texts.append(_("{field}: {value}", field=difference.label, value=value))
        return texts

    @property
    def summary(self) -> str:
        """Return the line's reasons, changes and warnings as one text."""
        reasons = self.reasons if self.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
        details = (*self.warnings, *self.changes) if self.is_new else (*self.changes, *self.warnings)
        return " · ".join((*reasons, *details))


class ImportReport(Struct, frozen=True, kw_only=True):
    """Hold the outcome of every line in file order, and ``notes`` on the whole file.

    ``payments`` sums up what the list says was paid, whether or not it is recorded. ``new_fields`` names the custom
    fields that are created. ``counts`` are by status, regardless of choices on possible duplicates; ``to_create`` and
    ``to_change`` count the actual writes.
    """

    file_name: str
    lines: Sequence[ImportLine]
    columns: Sequence[tuple[str, str]]
    notes: tuple[str, ...] = ()
    payments: ListedPaymentsSummary = msgspec.field(default_factory=ListedPaymentsSummary)
    payment_questions: PaymentQuestions = msgspec.field(default_factory=PaymentQuestions)
    kind: ListKind = ListKind.CONTACTS
    is_kind_open: bool = False
    """Whether the titles allow another kind, so that ``kind`` is only proposed."""
    figure_columns: tuple[FigureColumn, ...] = ()
    activity_candidates: tuple[ActivityCandidate, ...] = ()
    rate_questions: tuple[RateQuestion, ...] = ()
    default_rate_question: DefaultRateQuestion | None = None
    activity_questions: tuple[RateQuestion, ...] = ()
    activity_names: tuple[str, ...] = ()
    season: ListedSeasonSummary = msgspec.field(default_factory=ListedSeasonSummary)
    value_questions: tuple[ValueQuestion, ...] = ()
    """Values that are not understood. Until one is answered, its lines or their payments are left out."""
    proposals: tuple[ImportProposal, ...] = ()
    form_questions: tuple[ActionQuestion, ...] = ()
    """What the rules of the forms ask while the import is rehearsed."""
    undecided_count: int = 0
    """Number of possible duplicates left out that ``takes_doubtful`` would create."""
    new_fields: tuple[str, ...] = ()
    was_imported: bool = False
    is_written: bool = False
    counts: Dictionary[LineStatus, int] = msgspec.field(default_factory=dict)
    to_create: int = 0
    to_change: int = 0
    member_count: int = 0
    """The number of members that the list creates or matches, without the former members."""
    former_count: int = 0
    totals: ListedTotals | None = None
    """None without dues, and while the import cannot run."""
    total_warning: str = ""
    """Translated sentence, if the total row of the list differs from the amount asked, or sheets were added up."""
    left_out: tuple[LeftOutAmount, ...] = ()
    currency: str = "EUR"
    """Currency code of the amounts in ``left_out``."""
    debts: tuple[ListedDebt, ...] = ()
    """The dues among which the user says who still owes, whatever she has answered."""

    @property
    def question(self) -> str:
        """Return the question whether the listed payments are to be recorded; empty if there are none."""
        return self.payments.question

    @property
    def open_columns(self) -> tuple[FigureColumn, ...]:
        return tuple(column for column in self.figure_columns if column.is_open)

    @property
    def new(self) -> int:
        return self.counts.get(LineStatus.NEW, 0)

    @property
    def changed(self) -> int:
        return self.counts.get(LineStatus.CHANGED, 0)

    @property
    def unchanged(self) -> int:
        return self.counts.get(LineStatus.UNCHANGED, 0)

    @property
    def doubtful(self) -> int:
        return self.counts.get(LineStatus.DOUBTFUL, 0)

    @property
    def refused(self) -> int:
        return self.counts.get(LineStatus.REFUSED, 0)

    @property
    def warnings(self) -> int:
        """Count the warnings on all lines, and one for each kind of money left out that these do not cover."""
        warned = {line.line for line in self.lines if line.warnings}
        reasons = {
            amount.shared_reason for amount in self.left_out if amount.shared_reason or amount.line not in warned
        }
        return sum(len(line.warnings) for line in self.lines) + len(reasons)

    def count_left_out(self) -> int:
        """Count the lines that are rejected, skipped as possible duplicates, or whose own payment is left out."""
        numbers = {amount.line for amount in self.left_out if not amount.shared_reason}
        if not (self.refused or self.doubtful):
            return len(numbers)

        for line in self.lines:
            is_rejected = line.status is LineStatus.REFUSED and not line.handling
            if is_rejected or (line.needs_choice and not line.is_written):
                numbers.add(line.line)
        return len(numbers)

    @document_language()
    def save(self, target: Path) -> Path:
        """Write each line's outcome to a CSV, XLSX or ODS file, and return its path.

        Raises an error if the extension is unknown or the file cannot be written.
        """
        headers = (_("Line"), _("Name"), _("Town"), _("Status"), _("Detail"))
        rows = [
            (line.line, line.name, line.place, line.handling or _(STATUS_LABELS[line.status]), line.summary)
            for line in for_document(self.lines)
        ]
        write_table(target, headers, rows, title=_("Import"))
        return target

    def problems(self) -> list[str]:
        """Return the file's notes, each line's reasons and warnings, and the money left out."""
        messages = list(filter(None, (self.total_warning, *self.notes)))
        for line in self.lines:
            reasons = line.reasons if line.status in (LineStatus.REFUSED, LineStatus.DOUBTFUL) else ()
            messages += [_("Line {line}: {reason}", line=line.line, reason=text) for text in (*reasons, *line.warnings)]
        return messages + format_left_out(self.left_out, self.currency, is_complete=True)


class LazyLines(Sequence[ImportLine]):
    """Build the lines of a report on access, since long files are often imported without being reviewed."""

    def __init__(self, build_line: Callable[[int], ImportLine], count: int) -> None:
        self._build_line = build_line
        self._cache: list[ImportLine | None] = [None] * count

    def __len__(self) -> int:
        return len(self._cache)

    @overload
    def __getitem__(self, index: int) -> ImportLine: ...

    @overload
    def __getitem__(self, index: slice) -> list[ImportLine]: ...

    def __getitem__(self, index: int | slice) -> ImportLine | list[ImportLine]:
        if isinstance(index, slice):
            return [self[position] for position in range(*index.indices(len(self)))]
        line = self._cache[index]
        if line is None:
            line = self._cache[index] = self._build_line(index % len(self))  # a negative index counts from the end
        return line


def get_default_payment_date(today: date) -> date:
    """Return the date proposed for the payments that a list does not date."""
    # They were made before the import, so an opening balance of this morning includes them.
    return today - timedelta(days=1)
