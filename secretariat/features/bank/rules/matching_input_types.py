"""Define the plain values that bank line matching takes as input."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import NamedTuple

from secretariat.features.accounting.rules.bank_lines import BankCategory
from secretariat.features.dues.rules import PaymentMethod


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


class MatchableMember(NamedTuple):
    """Describe a possible payer; ``people`` are contact names, ``identifiers`` the IBAN and e-mails."""

    id: int
    name: str
    short_name: str = ""
    parent_id: int | None = None
    people: tuple[str, ...] = ()
    identifiers: tuple[str, ...] = ()


class MatchableDue(NamedTuple):
    """Describe a due with its unpaid amount (``left``) and agreed instalments (``parts``)."""

    id: int
    party_id: int
    reference: str
    year: int
    called_on: date
    left: Decimal
    invoice: str = ""
    parts: tuple[Decimal, ...] = ()


class UncalledDue(NamedTuple):
    """Describe the due for ``year`` of a member who joined after the dues were called.

    ``amount`` is None if the scale cannot determine it. A member of unknown headcount also has one entry per
    ``bracket`` and ``price``.
    """

    party_id: int
    year: int
    amount: Decimal | None
    price: Decimal | None = None
    bracket: str = ""


class MatchablePayment(NamedTuple):
    """Describe a recorded payment with the members and dues that it covers.

    ``is_awaited``: it has no bank line or deposit slip yet. ``is_spare``: it is allocated to no due. ``ended_on``: date
    on which it was reversed. ``is_gone``: the reversal has its bank line. ``refunded``: amount refunded earlier.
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
    is_awaited: bool = True
    is_spare: bool = False
    is_transfer: bool = False
    is_cash: bool = False
    ended_on: date | None = None
    is_gone: bool = False
    refunded: Decimal = Decimal(0)


class UnmatchedDeposit(NamedTuple):
    """Describe a deposit slip that has no bank line yet."""

    id: int
    number: str
    deposited_on: date
    total: Decimal
    cheque_count: int


class MatchableCredit(NamedTuple):
    """Describe a payment's unallocated credit or, with ``refund_id``, a refund without a bank line yet."""

    payment_id: int
    number: str
    party_id: int | None
    name: str
    amount: Decimal
    refund_id: int | None = None
    refunded_on: date | None = None


class MemberHeldCheque(NamedTuple):
    """Describe a member's cheque that is not to be deposited before ``until``."""

    party_id: int
    amount: Decimal
    until: date


class ExpectedTicketPayment(NamedTuple):
    """Describe one expected payment for an event; ``registrations`` holds ``(id, part of the price)`` pairs.

    A transfer matches by one of the ``names``. Money handed over matches by payment method (``means``) from the date
    ``since``. A negative price is a refund, or a bounced cheque if ``is_unpaid``. ``sold_as`` is the ``(order number,
    ticket number)`` of a ticket sold online.
    """

    email: str
    price: Decimal
    title: str
    registrations: tuple[tuple[int, Decimal], ...] = ()
    names: tuple[str, ...] = ()
    means: PaymentMethod | None = None
    since: date = date.min
    is_unpaid: bool = False
    sold_as: tuple[str, str] | None = None


class PastMatch(NamedTuple):
    """Describe an earlier bank line with the members that it paid for, or with its single category."""

    line: BankMovement
    party_ids: tuple[int, ...] = ()
    heading: BankCategory | None = None
    label: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class MatchingContext:
    """Hold everything that bank lines may be matched with.

    ``dues`` and ``lessons`` (past matches) are sorted oldest first. ``kept`` lists held cheques, and ``online``
    HelloAsso's daily totals. ``open_on`` is the first date that is not locked.
    """

    members: Sequence[MatchableMember] = ()
    dues: Sequence[MatchableDue] = ()
    uncalled: Sequence[UncalledDue] = ()
    payments: Sequence[MatchablePayment] = ()
    deposit_slips: Sequence[UnmatchedDeposit] = ()
    credits: Sequence[MatchableCredit] = ()
    kept: Sequence[MemberHeldCheque] = ()
    tickets: Sequence[ExpectedTicketPayment] = ()
    lessons: Sequence[PastMatch] = ()
    online: Sequence[tuple[date, Decimal]] = ()
    open_on: date = date.min
