"""Confirm or create the transactions that bank lines stand for."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from sqlalchemy import select

from secretariat.core.errors import DuplicatePaymentError, NotFoundError, UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.db.id_chunks import iter_id_filters
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_currency, load_first_unlocked_date
from secretariat.features.bank.awaited_money import check_nothing_awaits_line
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.family_payers import FamilyPayer, find_family_payer
from secretariat.features.bank.payouts import cover_payout
from secretariat.features.bank.queries.conditions import select_bank_movements
from secretariat.features.bank.rules.line_text_parsing import DIRECT_DEBIT_PATTERN, extract_payer_name, is_cheque_line
from secretariat.features.bank.rules.matching_types import BankMovement, Counterpart
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.dues.importing.promotion_codes import apply_promotion_codes
from secretariat.features.dues.models import Due
from secretariat.features.dues.queries.expected_dues import load_labelled_year, load_payment_season
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.rules.payment_season import PaymentSeason
from secretariat.features.dues.rules.settlement import Charge, split_payment
from secretariat.features.dues.service.collection import refund_due
from secretariat.features.dues.service.deposits import book_held_cheques
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.family_dues import offer_excess_to_family
from secretariat.features.dues.service.payer_enrolment import PayerEnrolment
from secretariat.features.dues.service.sharing_notes import note_sharing
from secretariat.features.ledger.bank_dates import bring_forward, load_later_cheque_dates, redate_transaction
from secretariat.features.ledger.bank_matches import load_transfer_splits, move_to_account, tick_transaction
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.commands import SplitDraft
from secretariat.features.ledger.duplicates import NewMoney, check_not_duplicate
from secretariat.features.ledger.models import Account, Payment, Receivable, Reversal, Transaction
from secretariat.features.ledger.mutations import add_account, add_transaction, reserve_credit
from secretariat.features.ledger.queries.receivable_balances import BalanceSql
from secretariat.features.ledger.receiving import MoneySource, receive_money
from secretariat.features.ledger.refunds import find_returned_gift, refund_income
from secretariat.features.ledger.reversals import refund_credit, reverse_payment
from secretariat.features.ledger.rules.kinds import (
    LATEST,
    ZERO,
    AccountKind,
    CategoryKey,
    PaymentMethod,
    PaymentReversal,
    ReceivableKind,
)
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import PartyKind


class AlreadyMatchedError(UserError):
    """Raised when another workstation has already matched the line or its target."""


class RepeatedLineError(DuplicatePaymentError):
    """Raised when the line ``line_id`` may record money that is already in the book."""

    line_id: int


class _Link(NamedTuple):
    """Hold the columns of a ``BankMatch`` that depend on its transaction, which an ignored line lacks."""

    transaction_id: int | None
    is_recorded: bool = True
    typed_on: date | None = None
    cheque_dates: dict[str, dict[str, str]] | None = None


class BankMatchRecorder:
    """Validate and apply the bank matches of one action.

    Raises ``AlreadyMatchedError``, ``ValidationError``, or ``UserError`` if a line no longer exists.
    """

    def __init__(self, unit: WriteUnit, commands: Sequence[MatchLine], today: date) -> None:
        self._unit = unit
        self._commands = commands
        self._today = today
        self._currency = load_currency(unit.session)
        self._open_on = load_first_unlocked_date(unit.session)
        self.has_taken_numbers = False
        self._claimed: set[tuple[int, int]] = set()  # (transaction id, account id), confirmed by this action
        # These transactions belong to a line of this action, so no other line repeats them.
        self._explained_ids = {
            share.transaction_id for command in commands for share in command.shares if share.transaction_id
        }
        self._overpaid: list[tuple[int, Payment]] = []  # the new payments that leave credit, each after its party id
        self.lines = self._load_lines()

        lock_due_creation(unit)
        self._enrolments: dict[date, PayerEnrolment] = {}
        self._enrol_payers()
        self._balances = self._load_balances()

    def _load_lines(self) -> dict[int, BankMovement]:
        """Load the lines of the commands by id, and check that each is still there and unmatched."""
        session = self._unit.session
        lines: dict[int, BankMovement] = {}
        for condition in iter_id_filters(BankLine.id, [command.line_id for command in self._commands]):
            matched = select(BankLine.booked_on, BankMatch.matched_by).join(BankMatch).where(condition)
            if (existing := session.execute(matched.limit(1)).first()) is not None:
                message = N_("{name} has just matched the line of {day}. Check the list.")
                raise AlreadyMatchedError(message, day=format_short_date(existing.booked_on), name=existing.matched_by)

            movements = map(BankMovement._make, session.execute(select_bank_movements().where(condition)))
            lines |= {line.id: line for line in movements}

        if len(lines) != len(self._commands):
            raise NotFoundError(N_("This line no longer exists or was chosen twice. Check the list."))
        return lines

    def _load_balances(self) -> dict[int, Decimal]:
        """Lock the receivables that the shares name, and load by id what can be paid on them."""
        session = self._unit.session
        receivable_ids = {
            share.receivable_id for command in self._commands for share in command.shares if share.receivable_id
        }
        balances: dict[int, Decimal] = {}
        for condition in iter_id_filters(Receivable.id, receivable_ids):
            # Lock first: another workstation may be paying them.
            session.execute(select(Receivable.id).where(condition).order_by(Receivable.id).with_for_update())
            ledger = BalanceSql(Receivable, LATEST, condition)
            rows = session.execute(ledger.select(Receivable.id, ledger.balance, ledger.mark))
            balances |= {receivable_id: balance + mark for receivable_id, balance, mark in rows}
        return balances

    def _get_enrolment(self, day: date) -> PayerEnrolment:
        if day not in self._enrolments:
            self._enrolments[day] = PayerEnrolment(self._unit, day, self._open_on)
        return self._enrolments[day]

    def _enrol_payers(self) -> None:
        """Enrol each payer on the date of her first line, as if the lines had been matched day by day."""
        amounts: defaultdict[tuple[date, int | None], dict[int, Decimal]] = defaultdict(dict)
        for command in sorted(self._commands, key=lambda command: self.lines[command.line_id].booked_on):
            for share in command.shares:
                if share.is_called and share.party_id:
                    amounts[self.lines[command.line_id].booked_on, share.year][share.party_id] = share.amount

        for (day, year), by_party in amounts.items():
            self._get_enrolment(day).enrol(by_party, year, paid_amounts=by_party)

    def apply(self) -> list[int]:
        """Record the transactions and the matches, and return the ids of the matches.

        Raises ``ValidationError`` for shares that do not fit their line or their records, and ``AlreadyMatchedError``
        for a transaction that another line confirms. Raises ``RepeatedLineError`` unless the line ``is_another``.
        """
        rows: list[dict[str, Any]] = []
        for command in self._commands:
            line = self.lines[command.line_id]
            common = {"line_id": line.id, "matched_by": self._unit.actor, "matched_on": self._today}
            try:
                links = list(self._iter_links(line, command))
            except DuplicatePaymentError as error:
                repeated = RepeatedLineError(error.message, **error.values)
                repeated.line_id = line.id
                raise repeated from error
            rows += (common | link._asdict() | {"rank": rank} for rank, link in enumerate(links))

        recorded = [row for row in rows if row["is_recorded"]]
        for day, enrolment in self._enrolments.items():
            enrolment.link_payments(
                [row["transaction_id"] for row in recorded if self.lines[row["line_id"]].booked_on == day]
            )

        for party_id, payment in self._overpaid:
            offer_excess_to_family(self._unit, party_id, [payment.id], payment.paid_on)

        match_ids = self._unit.insert_rows(BankMatch, rows)
        apply_promotion_codes(self._unit, [line.id for line in self.lines.values() if line.is_online])
        self._cover_payouts()  # last, because the other lines may bring the payments of a payout
        return match_ids

    def _cover_payouts(self) -> None:
        for command in self._commands:
            for share in command.shares:
                if share.counterpart and share.account_kind is AccountKind.ONLINE and share.amount > 0:
                    online = self._unit.get(Account, self._get_or_create_account_id(share.counterpart))
                    cover_payout(self._unit, self.lines[command.line_id], online)

    def _iter_links(self, line: BankMovement, command: MatchLine) -> Iterator[_Link]:
        """Record or confirm the transactions of a line's shares, and yield what links the line to each."""
        shares = command.shares
        if rest := line.amount - sum(share.amount for share in shares):
            raise _build_shares_error(
                N_("{rest} is left to allocate. The total must equal the amount of the line."), rest=self._format(rest)
            )
        if all(share.kind is MatchKind.IGNORED for share in shares):
            yield _Link(None, is_recorded=False)
            return
        if self._unit.get(Account, line.account_id).currency not in ("", self._currency.code):
            raise _build_shares_error(
                N_("This account is in another currency and is not part of your books. Ignore the line.")
            )

        if not command.is_another:
            check_nothing_awaits_line(self._unit.session, line, shares, self._explained_ids, self._today)

        # All that comes from somebody, or settles what is owed, makes one transaction.
        personal = [share for share in shares if not share.transaction_id and _is_personal(share)]
        if personal:
            yield _Link(self._record(line, personal, is_another=command.is_another).id)

        for share in shares:
            if share in personal:
                continue
            if share.transaction_id is not None:
                yield from self._confirm(line, self._unit.get(Transaction, share.transaction_id), share.amount)
            elif share.kind is MatchKind.CLASSED:
                transaction = self._refund_gift(line, share) or self._record(
                    line, [share], is_another=command.is_another
                )
                yield _Link(transaction.id)
            elif share.is_due_refund:
                yield from self._refund_due(line, share)
            elif share.kind is MatchKind.CREDIT:
                yield _Link(self._refund_credit(line, share).id)
            else:
                yield from self._reverse(line, share)

    def _get_booking_date(self, line: BankMovement) -> date:
        """Return the line's date, or today if it is announced for later, or the first open date if it is locked."""
        return max(min(line.booked_on, self._today), self._open_on)

    def _record(self, line: BankMovement, shares: Sequence[BankLineShare], *, is_another: bool) -> Transaction:
        """Record one transaction for some shares; money from somebody is a numbered payment."""
        amount = sum((share.amount for share in shares), ZERO)
        party_ids = {share.party_id for share in shares if share.party_id or share.kind is MatchKind.PAYMENT}
        party_id = next(iter(party_ids)) if len(party_ids) == 1 else None
        family = self._find_family_payer(line, shares) if len(party_ids) > 1 else None
        if family is not None:
            party_id = family.member_id

        splits = []
        for share in shares:
            splits += self._build_splits(line, share, may_keep_credit=share.party_id == party_id)
        settled = [self._unit.get(Receivable, split.receivable_id) for split in splits if split.receivable_id]

        is_personal = any(map(_is_personal, shares))
        is_grant = bool(settled) and all(owed.kind is ReceivableKind.GRANT for owed in settled)
        transaction: Transaction
        if amount > 0 and is_personal and not is_grant:
            transaction = Payment(season_year=self._find_paid_season(settled))
        else:
            transaction = Transaction()

        transaction.account_id = line.account_id
        transaction.paid_on = self._get_booking_date(line)
        transaction.amount = amount
        transaction.method = _detect_method(line)
        transaction.is_cleared = True
        transaction.party_id = party_id
        transaction.reference = collapse_spaces(line.reference or line.text)
        if family is not None:
            transaction.payer_name = family.name
        elif party_id is None:
            transaction.payer = _find_payer_name(line, settled) if is_personal else line.payer
        elif line.is_online and self._must_name_payer(party_id, shares):
            transaction.payer_name = line.payer

        # The text may name somebody, and a description is kept when a person is anonymised.
        text = "" if transaction.party_id or transaction.payer else line.text
        labels = dict.fromkeys(collapse_spaces(share.label) for share in shares if share.counterpart)
        transaction.description = ", ".join(filter(None, labels)) or text

        for share in shares:
            if share.is_credit and share.year is not None:
                reserve_credit(transaction, transaction.paid_on, share.year)

        explained_ids = self._explained_ids
        if amount > 0:
            transaction = receive_money(
                self._unit,
                transaction,
                splits,
                source=MoneySource.STATEMENT,
                is_another=is_another,
                excluded_ids=explained_ids,
            )
        else:
            money = NewMoney(transaction, splits)
            check_not_duplicate(
                self._unit, money, is_on_statement=True, is_another=is_another, excluded_ids=explained_ids
            )
            add_transaction(self._unit, transaction, splits)

        if isinstance(transaction, Payment) and party_id is not None and len(splits) > 1:
            note_sharing(self._unit, [transaction])

        has_credit = any(not (split.receivable_id or split.category_id or split.account_id) for split in splits)
        is_reserved = any(share.is_credit and share.year is not None for share in shares)
        if isinstance(transaction, Payment) and party_id is not None and has_credit and not is_reserved:
            self._overpaid.append((party_id, transaction))

        explained_ids.add(transaction.id)
        self.has_taken_numbers |= isinstance(transaction, Payment)
        return transaction

    def _find_family_payer(self, line: BankMovement, shares: Sequence[BankLineShare]) -> FamilyPayer | None:
        """Return under whom to file a line that pays the dues of several relatives; None for any other line."""
        member_ids = list(dict.fromkeys(share.party_id for share in shares if share.party_id))
        if line.amount < 0 or not self._is_for_dues_of_person(member_ids[0], shares):
            return None

        credited_id = next((share.party_id for share in shares if share.is_credit), None)
        payer_text = extract_payer_name(line)
        return find_family_payer(self._unit.session, member_ids, payer_text, line.booked_on, credited_id=credited_id)

    def _must_name_payer(self, party_id: int, shares: Sequence[BankLineShare]) -> bool:
        """Return whether an online payment for a party keeps the name of its payer, whom a receipt would name."""
        has_extra_gift = len(shares) > 1 and any(share.category_key is CategoryKey.GIFTS for share in shares)
        if has_extra_gift:
            return self._unit.get(Party, party_id).kind is PartyKind.PERSON
        return self._is_for_dues_of_person(party_id, shares)

    def _is_for_dues_of_person(self, party_id: int, shares: Sequence[BankLineShare]) -> bool:
        """Return whether shares pay a person's dues or advance. An organisation pays in its own name."""
        is_payment = any(share.kind is MatchKind.PAYMENT for share in shares)
        debts = [self._unit.session.get(Receivable, share.receivable_id) for share in shares if share.receivable_id]
        is_for_dues = is_payment and all(debt is not None and debt.kind is ReceivableKind.DUE for debt in debts)
        return is_for_dues and self._unit.get(Party, party_id).kind is PartyKind.PERSON

    def _find_paid_season(self, debts: Sequence[Receivable]) -> int | None:
        """Return the season that a line pays first, if it settles it: a correction may then call for more of it."""
        if debts and debts[0].kind is ReceivableKind.DUE and not self._balances[debts[0].id]:
            return debts[0].starts_on.year
        return None

    def _build_splits(self, line: BankMovement, share: BankLineShare, *, may_keep_credit: bool) -> list[SplitDraft]:
        if share.counterpart is not None and share.counterpart.account_kind is not None:
            return [SplitDraft(share.amount, account_id=self._get_or_create_account_id(share.counterpart))]
        if share.counterpart is not None:
            split = SplitDraft(share.amount, category_id=share.counterpart.category_id)
            return [split._replace(event_id=share.part.event_id, activity_id=share.part.activity_id)]

        if share.receivable_id is not None:
            left = self._balances.get(share.receivable_id, ZERO)
            # The share must have the sign of the balance, and not exceed it.
            if not left or not 0 < share.amount / left <= 1:
                raise _build_shares_error(N_("The amount owed has just been paid or changed. Check the amount."))
            self._balances[share.receivable_id] = left - share.amount
            return [SplitDraft(share.amount, share.receivable_id)]

        return self._split_among_dues(line, share, may_keep_credit=may_keep_credit)

    def _split_among_dues(self, line: BankMovement, share: BankLineShare, *, may_keep_credit: bool) -> list[SplitDraft]:
        """Split a share that names only a member among her dues; the rest becomes credit."""
        session = self._unit.session
        party_id = share.party_id
        assert party_id is not None  # ``MatchLine`` refuses a payment with neither a receivable nor a party
        session.execute(select(Receivable.id).where(Receivable.party_id == party_id).with_for_update())

        year = load_labelled_year(session, self._today, line.text)
        season = load_payment_season(session, self._today, year, line.booked_on)
        charges = [] if share.is_credit else self._load_dues(party_id, season)
        first_ids = [charge.id for charge in charges if charge.year == share.year]
        if not (share.is_credit or share.is_called):
            enrolment = self._get_enrolment(line.booked_on)
            first_ids = enrolment.choose_dues(party_id, share.amount, charges, year, with_next=True)
            charges = self._load_dues(party_id, season)

        split = split_payment(share.amount, charges, first_ids=first_ids)
        if split.rest and not may_keep_credit:
            name = self._unit.get(Party, party_id).name
            owed = self._format(share.amount - split.rest)
            raise _build_shares_error(N_("{name} owes only {owed}. Lower this amount."), name=name, owed=owed)

        for due_id, part in split.parts.items():
            self._balances[due_id] -= part
        return [SplitDraft(part, due_id) for due_id, part in split.shares]

    def _load_dues(self, party_id: int, season: PaymentSeason) -> list[Charge]:
        """Load a member's open dues, less what the shares handled so far pay, and start to track their balances."""
        dues = []
        charges = load_open_charges(self._unit.session, [party_id], with_covered=True, season=season)
        for charge in charges.get(party_id, ()):
            payable = self._balances.setdefault(charge.id, charge.payable)
            dues.append(replace(charge, paid=charge.amount + charge.mark - payable))
        return dues

    def _get_or_create_account_id(self, counterpart: Counterpart) -> int:
        kind = counterpart.account_kind or AccountKind.ONLINE
        return (
            counterpart.account_id
            or self._unit.session.scalar(select(Account.id).filter_by(kind=kind, name=counterpart.name).limit(1))
            or add_account(self._unit, kind, counterpart.name).id
        )

    def _refund_gift(self, line: BankMovement, share: BankLineShare) -> Transaction | None:
        """Record money that leaves the gifts against the gift that it returns; None if there is no such gift."""
        if share.amount > 0 or share.category_key is not CategoryKey.GIFTS:
            return None

        day = self._get_booking_date(line)
        gift_id = find_returned_gift(self._unit.session, -share.amount, day, f"{line.text} {line.payer}")
        if gift_id is None:
            return None

        (split,) = self._build_splits(line, share, may_keep_credit=False)
        return refund_income(
            self._unit, gift_id, split, on=day, account_id=line.account_id, method=_detect_method(line), is_cleared=True
        )

    def _refund_credit(self, line: BankMovement, share: BankLineShare) -> Transaction:
        day = self._get_booking_date(line)
        method = _detect_method(line)
        payment = self._unit.get(Payment, share.payment_id)
        _check_paid_by(payment, day)

        try:
            refund = refund_credit(self._unit, payment.id, -share.amount, day, method, line.account_id)
        except ValidationError as error:
            raise ValidationError({"shares": error.errors["amount"]}) from error

        refund.is_cleared = True
        bring_forward(self._unit, refund, day)
        return refund

    def _refund_due(self, line: BankMovement, share: BankLineShare) -> Iterator[_Link]:
        day = self._get_booking_date(line)
        due = self._unit.get(Due, share.receivable_id)
        for refund in refund_due(self._unit, due, -share.amount, day, _detect_method(line), line.account_id):
            _check_paid_by(self._unit.get(Payment, refund.payment_id), day)
            refund.is_cleared = True
            bring_forward(self._unit, refund, day)
            yield _Link(refund.id)

    def _reverse(self, line: BankMovement, share: BankLineShare) -> Iterator[_Link]:
        """Confirm that a payment went back if that was entered already, or else record it."""
        payment = self._unit.get(Payment, share.payment_id)
        day = self._get_booking_date(line)
        _check_is_booked(payment)
        _check_paid_by(payment, day)

        if (reversal := self._unit.session.scalar(select(Reversal).filter_by(payment_id=payment.id))) is not None:
            yield from self._confirm(line, reversal, share.amount)
            return

        is_bounce = share.kind is MatchKind.BOUNCE
        reason = _("Returned unpaid by the bank") if is_bounce else _("Refunded")
        ending = PaymentReversal.BOUNCED if is_bounce else PaymentReversal.REFUNDED
        reversal = reverse_payment(self._unit, payment, reason, self._today, day, ending)
        assert reversal is not None
        self._check_amount(payment.number, reversal.amount, share.amount)

        reversal.account_id = line.account_id
        reversal.is_cleared = True
        bring_forward(self._unit, reversal, day)
        yield _Link(reversal.id)

    def _confirm(self, line: BankMovement, transaction: Transaction, amount: Decimal) -> Iterator[_Link]:
        """Tick an existing transaction, in the line's account and on its date at the latest."""
        unit = self._unit
        day = self._get_booking_date(line)
        unit.session.execute(select(Transaction.id).where(Transaction.id == transaction.id).with_for_update())
        original = unit.get(Transaction, transaction.payment_id or transaction.id)
        name = original.number or f"« {transaction.description or self._format(abs(transaction.amount))} »"

        # A transfer is confirmed once in each of its accounts, any other transaction once in all.
        other_side = load_transfer_splits(unit, transaction, line.account_id)
        account_ids = self._load_confirming_account_ids(transaction.id)
        is_in_account = bool(other_side) or transaction.account_id == line.account_id
        if line.account_id in account_ids or (account_ids and not is_in_account):
            raise AlreadyMatchedError(N_("{number} is already matched with another line. Check the list."), number=name)
        self._claimed.add((transaction.id, line.account_id))

        held_dates = self._deposit_if_held(transaction, day)
        _check_is_booked(transaction)
        if original is not transaction:
            _check_paid_by(original, day)
        if transaction.slip_id is not None:
            raise _build_shares_error(N_("Payment {number} is on a deposit slip. Match the slip instead."), number=name)
        self._check_amount(name, -sum(split.amount for split in other_side) or transaction.amount, amount)

        tick_transaction(unit, transaction, line.account_id, is_cleared=True)
        if not is_in_account:
            transfer = move_to_account(unit, transaction, line.account_id, day)
            if transfer:
                yield _Link(transfer.id)

        cheque_dates = held_dates or load_later_cheque_dates(unit, transaction, day)
        typed_on = bring_forward(unit, transaction, day)
        if typed_on is None and not account_ids and self._takes_bank_date(line, transaction, day):
            typed_on = redate_transaction(unit, transaction, day)
        yield _Link(transaction.id, is_recorded=False, typed_on=typed_on, cheque_dates=cheque_dates or None)

    def _deposit_if_held(self, cheque: Transaction, day: date) -> dict[str, dict[str, str]]:
        """Make a held cheque count, and return what ``BankMatch.cheque_dates`` needs to hold it again."""
        if not isinstance(cheque, Payment) or cheque.booked_on or cheque.cancelled_on or not cheque.deposit_from:
            return {}
        book_held_cheques(self._unit, [cheque], max(day, cheque.paid_on))
        return {str(cheque.id): {"deposit_from": cheque.deposit_from.isoformat()}}

    def _load_confirming_account_ids(self, transaction_id: int) -> set[int]:
        """Load the accounts in which a line confirms a transaction, counting the lines of this action."""
        matched = select(BankLine.account_id).join(BankMatch).where(BankMatch.transaction_id == transaction_id)
        claimed = {account_id for claimed_id, account_id in self._claimed if claimed_id == transaction_id}
        return set(self._unit.session.scalars(matched)) | claimed

    def _takes_bank_date(self, line: BankMovement, transaction: Transaction, day: date) -> bool:
        typed_on = transaction.booked_on or day
        opened_on = self._unit.get(Account, line.account_id).opened_on
        is_transfer = isinstance(transaction, Payment) and transaction.method is PaymentMethod.TRANSFER
        is_dated_by_bank = is_transfer or isinstance(transaction, Reversal)
        # The opening balance includes all earlier transactions, and the bank's did not include this one.
        was_in_transit = opened_on is not None and typed_on < opened_on <= line.booked_on
        return line.booked_on >= self._open_on and (is_dated_by_bank or was_in_transit)

    def _check_amount(self, name: str, expected: Decimal, amount: Decimal) -> None:
        if amount != expected:
            raise _build_shares_error(
                N_("{number} has a different amount: {amount}."), number=name, amount=self._format(abs(expected))
            )

    def _format(self, amount: Decimal) -> str:
        return format_money(amount, self._currency)


def _is_personal(share: BankLineShare) -> bool:
    """Return whether a share is a payment, a gift, or an income from a named party."""
    if share.kind is MatchKind.PAYMENT:
        return True
    is_income = share.kind is MatchKind.CLASSED and share.amount > 0 and share.account_kind is None
    return is_income and (share.party_id is not None or share.category_key is CategoryKey.GIFTS)


def _find_payer_name(line: BankMovement, settled: Sequence[Receivable]) -> str:
    """Return the name of a payer who has no record: that on the only receivable, or else that in the line."""
    name = settled[0].counterparty if len(settled) == 1 else ""
    return name or extract_payer_name(line) or "?"


def _check_paid_by(payment: Transaction, day: date) -> None:
    """Refuse a line that gives money back before it was received."""
    if day < payment.paid_on:
        raise _build_shares_error(
            N_("Payment {number} is dated after this line."), number=payment.number or payment.description
        )


def _check_is_booked(transaction: Transaction) -> None:
    if transaction.booked_on is None and transaction.cancelled_on is None:
        raise _build_shares_error(
            N_("Cheque {number} is deferred. Match the line of its deposit first."), number=transaction.number
        )
    if transaction.booked_on is None:
        raise _build_shares_error(N_("{number} has just been cancelled. Check the list."), number=transaction.number)


def _detect_method(line: BankMovement) -> PaymentMethod:
    text = normalize(line.text)
    if line.is_online or text.startswith(("cb ", "carte ", "paiement cb", "paiement par carte")):
        return PaymentMethod.CARD
    if is_cheque_line(text):
        return PaymentMethod.CHEQUE
    return PaymentMethod.DEBIT if line.amount < 0 and DIRECT_DEBIT_PATTERN.search(text) else PaymentMethod.TRANSFER


def _build_shares_error(message: str, **values: object) -> ValidationError:
    return ValidationError({"shares": UserError(message, **values)})
