"""Define the plain values that bank line matching takes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import NamedTuple

import msgspec

from secretariat.core.structs import Struct
from secretariat.features.dues.rules.family_offers import FamilyOffer
from secretariat.features.ledger.rules.kinds import ZERO, AccountKind, CategoryKey


class Counterpart(NamedTuple):
    """Describe a category or, with ``account_kind``, the other account of a transfer.

    An account without an id is created when it is first used.
    """

    name: str
    category_id: int | None = None
    key: CategoryKey | None = None
    is_income: bool | None = None
    account_id: int | None = None
    account_kind: AccountKind | None = None

    def accepts(self, amount: Decimal) -> bool:
        """Return whether it may be offered for an amount: money going out is never an income."""
        return amount > 0 or not self.is_income

    def can_be_chosen(self, amount: Decimal) -> bool:
        """Return whether the user may pick it for an amount. For money going out, the gifts stand for a refund."""
        return self.key is not CategoryKey.BAD_DEBTS and (self.accepts(amount) or self.key is CategoryKey.GIFTS)


def choose_category_key(key: CategoryKey, amount: Decimal) -> CategoryKey:
    """Return the category that a shortcut means for an amount: events have one on each side."""
    return CategoryKey.EVENT_COSTS if key is CategoryKey.EVENTS and amount < 0 else key


class BankMovement(NamedTuple):
    """Describe a bank line, or a HelloAsso line if ``is_online``; incoming amounts are positive."""

    id: int
    booked_on: date
    amount: Decimal
    text: str
    payer: str = ""
    iban: str = ""
    email: str = ""
    reference: str = ""
    is_online: bool = False
    account_id: int = 0  # left out for a line that is only shown, never matched


def build_outsider_id(rank: int) -> int:
    """Build an id that no party has, for the debtor or creditor of this rank among those outside the directory."""
    return -1 - rank


def is_party_id(payer_id: int) -> bool:
    """Return whether a payer's id is that of a party, and not one from ``build_outsider_id``."""
    return payer_id > 0


class MatchableMember(NamedTuple):
    """Describe a possible payer; ``people`` are contact names, ``identifiers`` the IBAN and e-mails.

    A debtor or creditor who is not in the directory has an id from ``build_outsider_id``.
    """

    id: int
    name: str
    short_name: str = ""
    group_id: int | None = None
    people: tuple[str, ...] = ()
    identifiers: tuple[str, ...] = ()
    is_member: bool = True
    former_names: tuple[str, ...] = ()
    child_ids: tuple[int, ...] = ()  # of the minors whose guardian this is
    housemate_ids: tuple[int, ...] = ()


class MatchableDue(NamedTuple):
    """Describe a due or another receivable, with its signed unpaid amount (``left``) and instalments (``parts``).

    ``year`` is the starting year of a due's season, or the calendar year in which another receivable was called.
    """

    id: int
    party_id: int
    reference: str
    year: int
    called_on: date
    left: Decimal
    invoice: str = ""
    parts: tuple[Decimal, ...] = ()
    label: str = ""  # the year of a due, the description of another receivable
    covered_ids: tuple[int, ...] = ()  # who else may pay it: the rest of a household, a participant's organisation
    category: CategoryKey | None = CategoryKey.DUES
    participant: str = ""  # who has a place, which their organisation may owe
    renewed_on: date | None = None  # of an enrolment made before its season
    starts_on: date | None = None  # of that season, in a club
    mark: Decimal = ZERO  # settled before the import: it is not owed, but a line may replace it
    ends_on: date = date.max  # of a due's season; a later line replaces the mark only by naming that season
    paid: Decimal = Decimal(0)  # on a due

    @property
    def is_in_directory(self) -> bool:
        return is_party_id(self.party_id)


class UncalledDue(NamedTuple):
    """Describe the due that enrolling a member for the season starting in ``year`` would create, net of her credit.

    ``amount`` is None if the scale cannot determine it. A member of unknown headcount also has one entry per
    ``bracket`` and ``price``.
    """

    party_id: int
    year: int
    amount: Decimal | None
    price: Decimal | None = None
    bracket: str = ""
    label: str = ""  # of the year
    starts_on: date = date.min
    covered_ids: tuple[int, ...] = ()  # the rest of the household
    last_on: date = date.max  # a later line pays it only by naming its season
    family_offer: FamilyOffer | None = None
    precedes_joining: bool = False  # the season is earlier than the member's first enrolment


class MatchablePayment(NamedTuple):
    """Describe a recorded payment with the members and dues that it covers.

    For a cheque that ``is_held``, ``paid_on`` is the date from which it may be deposited.
    """

    id: int
    number: str
    name: str
    paid_on: date
    amount: Decimal
    party_ids: tuple[int, ...] = ()
    due_ids: tuple[int, ...] = ()
    cheque_number: str = ""
    is_cheque: bool = False
    is_awaited: bool = True  # it has no bank line or deposit slip yet
    is_spare: bool = False  # it is allocated to nothing
    is_transfer: bool = False
    is_cash: bool = False
    ended_on: date | None = None  # the date of its reversal
    is_reversal_matched: bool = False
    refunded: Decimal = Decimal(0)
    account_id: int | None = None  # None for a default account, so that any account's line may confirm it
    reference: str = ""
    purposes: tuple[CategoryKey | None, ...] = (CategoryKey.DUES,)
    is_from_order: bool = False  # so a website gave its date
    is_held: bool = False
    is_in_hand: bool = False  # a cheque that nobody has said is deposited
    slip_id: int | None = None


class UnmatchedDeposit(NamedTuple):
    """Describe a deposit slip that has no bank line yet."""

    id: int
    number: str
    deposited_on: date
    total: Decimal
    cheque_count: int


class TypedTransaction(NamedTuple):
    """Describe an income, an expense or one side of a transfer that no line of ``account_id`` has confirmed.

    ``is_movable`` means that this is the default account, so that another bank account's line may confirm it.
    """

    id: int
    account_id: int
    booked_on: date
    amount: Decimal
    name: str
    counterpart: Counterpart | None = None
    party_id: int | None = None
    payer: str = ""
    is_movable: bool = False


class MatchableCredit(NamedTuple):
    """Describe a payment's unallocated credit."""

    payment_id: int
    number: str
    party_id: int | None
    name: str
    amount: Decimal
    paid_on: date


class RecordedRefund(NamedTuple):
    """Describe a refund of the payment ``number`` that has no bank line yet; its amount is negative."""

    id: int
    number: str
    party_id: int | None
    name: str
    amount: Decimal
    paid_on: date


class StatedPayout(NamedTuple):
    """Describe the payments, made from ``first_on`` to ``last_on``, that HelloAsso says it paid out on one day."""

    paid_out_on: date
    amount: Decimal
    first_on: date
    last_on: date


class PastMatch(NamedTuple):
    """Describe an earlier bank line with the members that it paid for, or with its single counterpart."""

    line: BankMovement
    party_ids: tuple[int, ...] = ()
    counterpart: Counterpart | None = None


class MatchingContext(Struct, frozen=True, kw_only=True):
    """Hold everything that bank lines may be matched with.

    ``dues`` and ``past_matches`` are sorted oldest first. ``receivables`` holds all but dues, and ``online``
    HelloAsso's daily totals. ``open_on`` is the first date that is not locked.
    """

    members: Sequence[MatchableMember] = ()
    dues: Sequence[MatchableDue] = ()
    uncalled: Sequence[UncalledDue] = ()
    payments: Sequence[MatchablePayment] = ()
    deposit_slips: Sequence[UnmatchedDeposit] = ()
    credits: Sequence[MatchableCredit] = ()
    refunds: Sequence[RecordedRefund] = ()
    receivables: Sequence[MatchableDue] = ()
    typed: Sequence[TypedTransaction] = ()
    categories: Mapping[CategoryKey, Counterpart] = msgspec.field(default_factory=dict)
    accounts: Sequence[Counterpart] = ()
    past_matches: Sequence[PastMatch] = ()
    online: Sequence[tuple[date, Decimal]] = ()
    online_balances: Mapping[int, Decimal] = msgspec.field(default_factory=dict)  # in the ledger, by account id
    payouts: Sequence[StatedPayout] = ()
    open_on: date = date.min
    today: date = date.min
