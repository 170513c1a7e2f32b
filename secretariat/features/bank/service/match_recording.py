"""Validate the matches chosen for bank lines and record the resulting payments and refunds."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import func, select
from sqlalchemy.orm import InstrumentedAttribute

from secretariat.core.errors import NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.accounting.bank_matches import (
    apply_bank_date_to_deposit_slip,
    apply_bank_date_to_payment,
    build_payment_received_filter,
)
from secretariat.features.accounting.models import BankAccount, BankLine, BankMatch
from secretariat.features.accounting.rules.bank_lines import CHEQUE_PATTERN, REVERSAL_KINDS, MatchKind
from secretariat.features.association.queries import load_first_unlocked_date
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.queries.matching_context import iter_uncalled_dues_plans, select_bank_movements
from secretariat.features.bank.rules.line_text_parsing import extract_payer_name
from secretariat.features.bank.rules.match_proposal_types import BankLineShare
from secretariat.features.bank.rules.matching_input_types import BankMovement
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.models import DepositSlip, Due, Payment, Refund
from secretariat.features.dues.queries import load_open_charges
from secretariat.features.dues.queries.scales import load_currency
from secretariat.features.dues.rules import OverAllocationError, PaymentMethod, PaymentReversal, split_payment
from secretariat.features.dues.service.campaigns import insert_planned_dues
from secretariat.features.dues.service.payments import insert_payments, reverse_payment
from secretariat.features.dues.service.refunds import create_credit_refund
from secretariat.features.members.models import Party

_BATCH_SIZE = 5_000


class AlreadyMatchedError(UserError):
    """Raised when another workstation has already matched the line or its target."""


class BankMatchRecorder:
    """Validate and apply the bank matches of one action.

    Raises ``AlreadyMatchedError``, ``ValidationError``, or ``UserError`` if a line no longer exists.
    """

    def __init__(self, unit: WriteUnit, commands: Sequence[MatchLine], today: date) -> None:
        self._unit, self._commands, self._today = unit, commands, today
        self._currency, self._open_on = load_currency(unit.session), load_first_unlocked_date(unit.session)
        self.lines: dict[int, BankMovement] = {}
        self._foreign: set[int] = set()
        self._claimed: set[object] = set()
        for condition in _iter_id_filters(BankLine.id, (command.line_id for command in commands)):
            done = select(BankLine.booked_on, BankMatch.matched_by).join(BankMatch).where(condition)
            if (existing := unit.session.execute(done.limit(1)).first()) is not None:
                message = N_("The line of {day} was explained meanwhile, by {name}: look at the list again.")
                raise AlreadyMatchedError(message, day=format_short_date(existing[0]), name=existing[1])
            for *line, currency in unit.session.execute(select_bank_movements(BankAccount.currency).where(condition)):
                self.lines[line[0]] = BankMovement(*line)
                self._foreign.update(() if currency in ("", self._currency.code) else line[:1])
        if len(self.lines) != len(commands):
            raise NotFoundError(N_("This line is no longer there, or was named twice: look at the list again."))
        newcomers = {
            share.party_id: share.amount for command in commands for share in command.shares if share.is_called
        }
        for campaign, plan in iter_uncalled_dues_plans(unit.session, today) if newcomers else ():
            priced = (due for (party_id, price), due in plan.by_price.items() if newcomers.get(party_id) == price)
            if new_dues := (*(due for due in plan.dues if due.party_id in newcomers), *priced):
                first = min(
                    map(self._compute_accounting_date, self.lines.values())
                )  # so that no payment predates its due
                insert_planned_dues(
                    unit, campaign, replace(plan, dues=new_dues), min(max(first, campaign.called_on), today)
                )
        parties = {share.party_id for command in commands for share in command.shares if share.party_id}
        for condition in _iter_id_filters(Due.party_id, parties):  # lock first: another workstation may be paying them
            unit.session.execute(select(Due.id).where(condition).order_by(Due.id).with_for_update())
        self._charges = load_open_charges(unit.session, parties if len(parties) < _BATCH_SIZE else None)

    def apply(self) -> list[dict[str, Any]]:
        """Record the payments, reversals and refunds, and return the ``BankMatch`` rows to insert."""
        rows: list[dict[str, Any]] = []
        new: list[tuple[dict[str, Any], RecordPayment]] = []
        for command in self._commands:
            line, first = self.lines[command.line_id], len(rows)
            self._check_shares(line, command.shares)
            paying = [part for part in command.shares if part.kind is MatchKind.PAYMENT and part.payment_id is None]
            if paying:
                payment = self._build_payment(line, paying)
                rows.append(
                    self._build_match_row(line, 0, BankLineShare(MatchKind.PAYMENT, payment.amount), is_recorded=True)
                )
                new.append((rows[-1], payment))
            for share in command.shares:
                if share.kind is MatchKind.CREDIT:
                    refunded = share._replace(payment_id=None, refund_id=self._get_or_create_refund(line, share))
                    rows.append(
                        self._build_match_row(line, len(rows) - first, refunded, is_recorded=share.refund_id is None)
                    )
                elif share not in paying:
                    rows.append(
                        self._build_match_row(
                            line, len(rows) - first, share, is_recorded=self._apply_share(line, share)
                        )
                    )
                    rows[-1]["typed_on"] = self._apply_bank_date(line, share)
        ids = insert_payments(self._unit, [payment for _row, payment in new], self._today) if new else []
        for (row, payment), id_ in zip(new, ids, strict=True):
            row["payment_id"] = id_
            for due_id in (payment.allocation or ()) if payment.party_id is None else ():
                self._unit.touch(self._unit.get(Due, due_id))  # the payment itself names no member
        return rows

    def _build_match_row(
        self, line: BankMovement, rank: int, share: BankLineShare, *, is_recorded: bool
    ) -> dict[str, Any]:
        return BankMatch.column_values(share) | {
            "line_id": line.id,
            "rank": rank,
            "is_recorded": is_recorded,
            "matched_by": self._unit.actor,
            "matched_on": self._today,
            "typed_on": None,
            "counts_on": self._open_on if line.booked_on < self._open_on else None,
        }

    def _compute_accounting_date(self, line: BankMovement) -> date:
        """Return the line's date, or the first unlocked date if later, but never after today."""
        return min(max(line.booked_on, self._open_on), self._today)

    def _get_or_create_refund(self, line: BankMovement, share: BankLineShare) -> int:
        """Return the id of the share's existing refund, or of a newly recorded one."""
        if share.refund_id is not None:
            refund, match_filter = self._unit.get(Refund, share.refund_id), BankMatch.refund_id == share.refund_id
            self._check_and_claim_target(
                share, self._unit.get(Payment, refund.payment_id).number, -refund.amount, match_filter, None
            )
            return refund.id
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.TRANSFER
        try:
            return create_credit_refund(
                self._unit, share.payment_id or 0, -share.amount, self._compute_accounting_date(line), method
            ).id
        except ValidationError as error:
            raise ValidationError({"shares": error.errors["amount"]}) from error

    def _apply_bank_date(self, line: BankMovement, share: BankLineShare) -> date | None:
        unit, day = self._unit, min(line.booked_on, self._today)
        if share.slip_id is not None:
            return apply_bank_date_to_deposit_slip(unit, unit.get(DepositSlip, share.slip_id), day, self._open_on)
        if share.payment_id is None:
            return None
        return apply_bank_date_to_payment(unit, unit.get(Payment, share.payment_id), share.kind, day, self._open_on)

    def _check_shares(self, line: BankMovement, shares: Sequence[BankLineShare]) -> None:
        if rest := line.amount - sum(share.amount for share in shares):
            raise _build_shares_error(
                N_("{rest} are left to share: the amounts must add up to the line."), rest=self._format_amount(rest)
            )
        if line.id in self._foreign and any(
            share.kind not in (MatchKind.CLASSED, MatchKind.IGNORED) for share in shares
        ):
            raise _build_shares_error(N_("This account is kept in another currency than the dues: class the line."))

    def _build_payment(self, line: BankMovement, shares: Sequence[BankLineShare]) -> RecordPayment:
        """Build one payment for all members of a line; a surplus becomes credit only for a single member."""
        parties = {share.party_id or 0 for share in shares}
        parts: defaultdict[int, Decimal] = defaultdict(Decimal)
        for share in sorted(shares, key=lambda item: item.due_id is None):
            party_id = share.party_id or 0
            charges = self._charges.get(party_id, ())
            try:
                allocation = split_payment(
                    share.amount, charges, {share.due_id: share.amount} if share.due_id else None
                )
            except OverAllocationError as error:
                raise ValidationError({"shares": error}) from error
            if allocation.rest:
                name = self._unit.get(Party, party_id).name
                if len(parties) > 1:
                    owed = self._format_amount(share.amount - allocation.rest)
                    raise _build_shares_error(N_("{name} owes {owed} only: lower its share."), name=name, owed=owed)
            self._charges[party_id] = tuple(
                replace(charge, paid=charge.paid + allocation.parts.get(charge.id, 0)) for charge in charges
            )
            for due_id, part in allocation.parts.items():
                parts[due_id] += part
        is_one, is_cheque = len(parties) == 1, CHEQUE_PATTERN.search(normalize(line.text))
        method = PaymentMethod.CARD if line.is_online else PaymentMethod.CHEQUE if is_cheque else PaymentMethod.TRANSFER
        return RecordPayment(
            party_id=shares[0].party_id if is_one else None,
            payer="" if is_one else extract_payer_name(line) or "?",
            paid_on=self._compute_accounting_date(line),
            amount=sum((share.amount for share in shares), Decimal(0)),
            method=method,
            reference=collapse_spaces(line.reference or line.text),
            allocation=parts,
            keep_credit=True,
        )

    def _apply_share(self, line: BankMovement, share: BankLineShare) -> bool:
        """Check a share against its deposit slip or payment; return whether it reversed that payment."""
        if share.slip_id is not None:
            deposit_slip = self._unit.get(DepositSlip, share.slip_id)
            self._check_and_claim_target(
                share,
                deposit_slip.number,
                deposit_slip.total,
                BankMatch.slip_id == deposit_slip.id,
                deposit_slip.cancelled_on,
            )
        if share.payment_id is None:
            return False
        payment, is_ending = self._unit.get(Payment, share.payment_id), share.kind in REVERSAL_KINDS
        match_filter = (BankMatch.payment_id == payment.id) & BankMatch.kind.in_(
            REVERSAL_KINDS if is_ending else (share.kind,)
        )
        read = self._unit.session.scalar
        is_received = read(select(build_payment_received_filter()).select_from(Payment).where(Payment.id == payment.id))
        amount = payment.amount
        if is_ending:
            amount = (read(select(func.sum(Refund.amount)).where(Refund.payment_id == payment.id)) or 0) - amount
        self._check_and_claim_target(
            share, payment.number, amount, match_filter, None if is_received else payment.cancelled_on
        )
        if not is_received:
            raise _build_shares_error(
                N_("The cheque {number} is kept: first note that it went to the bank."), number=payment.number
            )
        if not is_ending:
            if payment.slip_id is not None:
                raise _build_shares_error(
                    N_("The payment {number} is on a slip: match the slip."), number=payment.number
                )
            return False
        if max(line.booked_on, self._open_on) < payment.paid_on:
            raise _build_shares_error(N_("The payment {number} was received after this line."), number=payment.number)
        if payment.cancelled_on is not None:
            return False
        reason = _("Returned unpaid by the bank") if share.kind is MatchKind.BOUNCE else _("Refunded")
        ending = PaymentReversal.BOUNCED if share.kind is MatchKind.BOUNCE else PaymentReversal.REFUNDED
        reverse_payment(self._unit, payment, reason, self._today, self._compute_accounting_date(line), ending)
        return True

    def _check_and_claim_target(
        self, share: BankLineShare, number: str, amount: Decimal, match_filter: Any, cancelled_on: date | None
    ) -> None:
        key = (number, share.kind in REVERSAL_KINDS, share.refund_id)
        if key in self._claimed or self._unit.session.scalar(select(BankMatch.id).where(match_filter).limit(1)):
            raise AlreadyMatchedError(N_("{number} has its line already: look at the list again."), number=number)
        self._claimed.add(key)
        if cancelled_on is not None:
            raise _build_shares_error(N_("{number} was cancelled meanwhile: look at the list again."), number=number)
        if share.amount != amount:
            raise _build_shares_error(
                N_("{number} is of another amount: {amount}."), number=number, amount=self._format_amount(abs(amount))
            )

    def _format_amount(self, amount: Decimal) -> str:
        return format_money(amount, self._currency)


def _build_shares_error(message: str, **values: object) -> ValidationError:
    return ValidationError({"shares": UserError(message, **values)})


def _iter_id_filters(column: InstrumentedAttribute[int], ids: Iterable[int]) -> Iterator[Any]:
    """Yield ``IN`` conditions for the ids, in batches within the database's parameter limit."""
    wanted = sorted(ids)
    return (column.in_(wanted[start : start + _BATCH_SIZE]) for start in range(0, len(wanted), _BATCH_SIZE))
