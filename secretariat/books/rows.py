"""What the page, the commands and the papers receive of the accounts of a period."""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from secretariat.association.rows import AssociationSheet
from secretariat.association.rules import Territory
from secretariat.books.rules.chart import Account
from secretariat.books.rules.entries import Entry
from secretariat.books.rules.periods import Span
from secretariat.books.rules.totals import Term
from secretariat.dues.rows.invoices import InvoiceRow
from secretariat.dues.rules import PaymentMethod


class Piece(enum.StrEnum):
    """What the file of the accountant may hold beside its first page."""

    JOURNAL = "journal"
    PAYMENTS = "payments"
    DUES = "dues"
    OWED = "owed"
    INVOICES = "invoices"
    SLIPS = "slips"
    LINES = "lines"
    PLACES = "places"
    HOURS = "hours"


class Lack(enum.StrEnum):
    """What may be missing; none of them keeps the file from being made."""

    NO_STATEMENT = "no_statement"
    STATEMENT = "statement"
    DISAGREEING = "disagreeing"
    LATE_LINES = "late_lines"
    APART = "apart"
    TWICE = "twice"
    CHEQUES = "cheques"
    KEPT = "kept"
    BOUNCES = "bounces"
    GONE_BACK = "gone_back"
    LINES = "lines"
    LATER = "later"
    SLIPS = "slips"
    UNSEEN = "unseen"
    CREDITS = "credits"
    LEFT = "left"
    PLACES = "places"


@dataclass(frozen=True, slots=True, kw_only=True)
class Gap:
    """So many things of one kind that are missing; of a statement, its ``days`` and the name of its ``account``.

    Of lines of the bank, ``amount`` is what came in less what was ``spent``. ``pieces`` are the numbers of payments.
    """

    lack: Lack
    count: int = 1
    amount: Decimal | None = None
    spent: Decimal = Decimal(0)
    days: Span | None = None
    account: str = ""
    pieces: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class Total:
    """A line of the sum: its ``amount`` as the screens read it, and ``in_journal``; of so many members, calls or
    payments."""

    term: Term
    amount: Decimal
    in_journal: Decimal
    count: int

    @property
    def difference(self) -> Decimal:
        return self.amount - self.in_journal


@dataclass(frozen=True, slots=True, kw_only=True)
class Paid:
    """What a payment gave to one due in the period, or took back; without a ``reference``, to none.

    One that was cancelled within the period has no ``amount``, and what it was in ``cancelled``.
    """

    on: date
    payment: str
    party_id: int | None
    name: str
    payer: str
    method: PaymentMethod
    told_by: str
    reference: str
    year: str
    amount: Decimal
    cancelled: Decimal | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class Called:
    """A due over the period: ``owed_before`` + ``called`` − ``settled`` = ``owed``."""

    party_id: int
    name: str
    reference: str
    year: str
    starts_on: date
    due_on: date
    owed_before: Decimal
    called: Decimal
    settled: Decimal
    owed: Decimal


@dataclass(frozen=True, slots=True, kw_only=True)
class Deposited:
    """A cheque on its slip; it came back ``unpaid_on`` a day of the period."""

    slip: str
    on: date
    name: str
    bank: str
    cheque_number: str
    amount: Decimal
    unpaid_on: date | None


@dataclass(frozen=True, slots=True, kw_only=True)
class Booked:
    """A line of the bank, and the pieces or accounts that explain it; ``is_waiting`` when nothing was said of it.

    What ``is_online`` comes to a bank later, as another line.
    """

    on: date
    account: str
    file_name: str
    text: str
    amount: Decimal
    pieces: tuple[str, ...]
    accounts: tuple[Account, ...]
    is_waiting: bool
    is_online: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Given:
    """A file that was made of a period; it ``is_outdated`` once its figures changed or were unlocked."""

    made_on: date
    made_by: str
    digest: str
    is_outdated: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Locking:
    """The lock that holds a whole period."""

    until: date
    locked_on: date
    locked_by: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Volunteered:
    """Time given without pay while one hourly rate held; without a rate it has no worth (domain 10.2)."""

    first_on: date
    last_on: date
    minutes: int
    rate: Decimal | None
    worth: Decimal | None


@dataclass(frozen=True, slots=True, kw_only=True)
class PaidPlace:
    """Money for a place at an event that is ``held_on`` a day; only what ``is_at_bank`` is in the accounts."""

    on: date
    title: str
    held_on: date
    name: str
    method: PaymentMethod
    amount: Decimal
    is_at_bank: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class Accounts:
    """The accounts of a period as they stand ``today``; ``year`` names it when it is a whole year of the association.

    ``members`` gives number and name by party, ``numbers`` that of each account; ``figures`` is the fingerprint of the
    entries. ``years`` and ``quarters`` are the periods to choose from, the latest first.
    """

    association: AssociationSheet
    span: Span
    year: str
    today: date
    years: tuple[Span, ...]
    quarters: tuple[Span, ...]
    entries: tuple[Entry, ...]
    members: Mapping[int, tuple[str, str]]
    numbers: Mapping[Account, str]
    figures: str
    totals: tuple[Total, ...]
    gaps: tuple[Gap, ...]
    payments: tuple[Paid, ...]
    dues: tuple[Called, ...]
    invoices: tuple[InvoiceRow, ...]
    cheques: tuple[Deposited, ...]
    lines: tuple[Booked, ...]
    files: tuple[Given, ...]  # the latest first
    locking: Locking | None
    locked_until: date | None
    volunteered: tuple[Volunteered, ...] = ()
    places: tuple[PaidPlace, ...] = ()

    @property
    def is_over(self) -> bool:
        return self.span.last_on < self.today

    @property
    def is_empty(self) -> bool:
        """Nothing happened in it, and nothing is owed."""
        return not (self.entries or self.payments or self.lines)

    @property
    def wants_fec(self) -> bool:
        """A FEC is made by year, in euros, and not in New Caledonia."""
        association = self.association
        return bool(self.year) and association.territory is Territory.METROPOLE and association.currency == "EUR"

    @property
    def has_fec(self) -> bool:
        """Its name begins with the SIREN."""
        return self.wants_fec and bool(self.association.siret)

    @property
    def given(self) -> Given | None:
        """The last file that was made."""
        return next(iter(self.files), None)

    def total(self, term: Term) -> Total:
        return next(each for each in self.totals if each.term is term)


@dataclass(frozen=True, slots=True, kw_only=True)
class MadeFile:
    """A file that was written, the names of what it holds, and whether it ``is_same`` as the one made before."""

    digest: str
    names: tuple[str, ...]
    is_same: bool
