"""Model the payment being entered in a batch: its allocation, field hints and command."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from uuid import uuid4

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_list, format_money
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rows.deposit_slips_and_batches import PayerAccount, PaymentBatchLine, UnpaidTicket
from secretariat.features.dues.rules import ZERO, PaymentMethod, PaymentSplit, split_payment
from secretariat.features.dues.ui.payment_batch_payer_field import PayerCache, PayerChoice, format_no_dues_reason
from secretariat.features.members.ui.shared.member_search_field import format_payer_label

FieldHint = tuple[str, str]
"""The (state, text) shown under a field."""


@dataclass(frozen=True, slots=True, kw_only=True)
class BatchEntry:
    """Hold the values of the entry row; ``others`` are the other members paid for, each with an amount."""

    method: PaymentMethod
    paid_on: date | None
    payer: PayerChoice | None = None
    amount: Decimal | None = None
    number: str = ""
    bank: str = ""
    reference: str = ""
    others: tuple[tuple[PayerChoice, Decimal], ...] = ()
    kept_until: date | None = None
    keeps_credit: bool = False
    operation: str = field(default_factory=lambda: uuid4().hex)
    corrected: PaymentBatchLine | None = None

    @property
    def party_id(self) -> int | None:
        return self.payer.party_id if self.payer is not None else None

    @property
    def own_amount(self) -> Decimal:
        """Return the amount left for the payer after the other members' parts."""
        return (self.amount or ZERO) - sum((part for _member, part in self.others), ZERO)

    def compute_excess(self, cache: PayerCache) -> Decimal:
        """Return the amount paid beyond the payer's dues; zero for an unknown payer, who is matched later."""
        return (
            max(self.own_amount - cache.get_account(self.party_id).remaining, ZERO)
            if self.party_id is not None
            else ZERO
        )

    def find_unpaid_ticket(self, cache: PayerCache) -> UnpaidTicket | None:
        """Return an unpaid event ticket that this payment may be for; None if the amount fits the dues."""
        tickets, account = cache.unpaid_tickets.get(self.party_id or 0, ()), cache.get_account(self.party_id)
        if account.dues and self.own_amount in (account.expected_amount, account.remaining):
            return None
        same = (ticket for ticket in tickets if ticket.left in (self.own_amount, self.compute_excess(cache)))
        return next(same, tickets[0] if tickets and (self.compute_excess(cache) or not account.dues) else None)

    def build_command(self, cache: PayerCache, *, is_another: bool) -> RecordPayment:
        """Build the command that records the payment; payer and date must be set. Raises ``ValidationError``."""
        assert self.payer is not None
        assert self.paid_on is not None
        parts: dict[int, Decimal] = {}
        for member, part in ((self.payer, self.own_amount), *self.others):
            parts |= _split_amount(cache.get_account(member.party_id), part).parts
        is_cheque = self.method is PaymentMethod.CHEQUE
        return RecordPayment(
            party_id=self.party_id,
            payer=self.payer.name if self.party_id is None else "",
            operation=self.operation,
            paid_on=self.paid_on,
            amount=self.amount or ZERO,
            method=self.method,
            cheque_number="".join(self.number.split()) if is_cheque else "",
            bank=self.bank if is_cheque else "",
            reference=self.reference if not is_cheque or self.corrected else "",
            deposit_from=self.kept_until if is_cheque else None,
            allocation=parts,
            keep_credit=self.keeps_credit,
            owed=cache.get_account(self.party_id).owed,
            is_another=is_another,
        )

    def get_amount_hint(self, cache: PayerCache) -> FieldHint:
        """Return the hint comparing the amount with the dues, such as « Reste 300,00 € »."""
        account = cache.get_account(self.party_id)
        if self.party_id is None or not self.amount:
            return "", ""
        if not self.keeps_credit and (ticket := self.find_unpaid_ticket(cache)) and ticket.left == self.own_amount:
            return "warning", _("For a place?")
        if excess := self.compute_excess(cache):
            hint = ("ok", _("{amount} as credit")) if self.keeps_credit else ("warning", _("{amount} too much"))
            return hint[0], hint[1].format(amount=format_money(excess, cache.currency))
        if self.own_amount in (account.expected_amount, account.remaining):
            return "ok", _("What is owed")
        return "warning", _(
            "Left: {amount}", amount=format_money(account.remaining - max(self.own_amount, ZERO), cache.currency)
        )

    def get_bank_hint(self, cache: PayerCache) -> FieldHint:
        """Return a hint such as « Comme en 2026 » if the bank is that of the payer's last cheque."""
        account = cache.get_account(self.party_id)
        return ("ok", _("As in {year}", year=str(account.bank_year))) if self.bank == account.bank != "" else ("", "")


def get_member_hint(cache: PayerCache, member: PayerChoice | None, amount: Decimal) -> FieldHint:
    """Return the hint naming the dues that an amount pays, such as « Cotisation 2027 : sera réglée »."""
    if member is None:
        return "", ""
    account = cache.get_account(member.party_id)
    if not account.dues:
        text = (
            _("No member: to be matched") if member.party_id is None else format_no_dues_reason(cache, member.party_id)
        )
        return "warning", text
    parts = _split_amount(account, amount).parts or account.expected
    years = format_list(list(dict.fromkeys(account.labels[due_id] for due_id in parts)))
    owed = sum((due.balance for due in account.dues if due.id in parts), ZERO)
    if amount == owed:
        return "ok", _("Dues {year}: will be settled", year=years)
    return "ok", _("Dues {year}: {amount}", year=years, amount=format_money(owed, cache.currency))


def build_correction_entry(line: PaymentBatchLine, cache: PayerCache) -> BatchEntry:
    """Convert a recorded batch payment back into an entry, so that it can be corrected."""

    def build_choice(party_id: int | None, name: str) -> PayerChoice:
        text = next((format_payer_label(payer) for payer in cache.payers if payer.party_id == party_id), name)
        return PayerChoice(party_id=party_id, name=name, display_text=text)

    others: dict[PayerChoice, Decimal] = {}
    for share in line.shares:
        if share.party_id != line.party_id:
            other = build_choice(share.party_id, share.name)
            others[other] = others.get(other, ZERO) + share.amount
    return BatchEntry(
        method=line.method,
        paid_on=line.paid_on,
        payer=build_choice(line.party_id, line.name),
        amount=line.amount,
        number=line.cheque_number,
        bank=line.bank,
        reference=line.reference,
        others=tuple(others.items()),
        kept_until=line.kept_until,
        keeps_credit=bool(line.credit),
        corrected=line,
    )


def _split_amount(account: PayerAccount, amount: Decimal) -> PaymentSplit:
    return split_payment(amount, account.dues, account.expected if amount == account.expected_amount else None)
