"""Save one payment within a unit of work: enrol its payer, then allocate its money."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import DuplicatePaymentError, UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.core.money import Currency
from secretariat.core.questions import UnansweredQuestionError
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.paper_files import read_paper_file
from secretariat.features.association.queries import load_currency, load_today
from secretariat.features.dues.commands import (
    RecordPayment,
)
from secretariat.features.dues.queries.expected_dues import (
    load_expected_charges,
    load_labelled_year,
    load_payment_season,
)
from secretariat.features.dues.rules.payment_season import PaymentSeason, find_ticked_year
from secretariat.features.dues.rules.settlement import (
    Charge,
    ExpectedDueId,
    PaymentSplit,
    apply_allocations,
    split_payment,
)
from secretariat.features.dues.service.due_changes import lock_due_creation
from secretariat.features.dues.service.payer_debts import load_payer_debts, lock_debts
from secretariat.features.dues.service.payer_enrolment import PayerEnrolment
from secretariat.features.dues.service.payment_checks import (
    check_balance_as_seen,
    check_not_duplicates,
    check_not_paid_meanwhile,
    split_checked,
    validate_payment,
)
from secretariat.features.dues.service.payment_drafts import build_payment_values, build_splits, load_rest_category_id
from secretariat.features.dues.service.sharing_notes import note_sharing
from secretariat.features.ledger.commands import ReceiptFile, SaveTransaction, SplitDraft
from secretariat.features.ledger.duplicates import get_payer_name
from secretariat.features.ledger.models import (
    Payment,
    Split,
    Transaction,
)
from secretariat.features.ledger.mutations import (
    take_payment_number,
)
from secretariat.features.ledger.queries.allocations import load_held_amounts
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.ledger.receiving import receive_money
from secretariat.features.ledger.recording import record_typed_transaction, set_receipt
from secretariat.features.members.models import Party

PAYMENTS_COUNTER = "dues.cancel_payments"

_NO_PAYMENT_ID = 0  # for a payment that is not saved yet, so that no cheque is excluded


def save_payment(
    unit: WriteUnit,
    command: RecordPayment,
    today: date,
    corrected: Payment | None = None,
    *,
    excluded_ids: Collection[int] = (),
) -> list[int]:
    """Save a new payment, or overwrite ``corrected``, which must not count until then; return an id for each cheque.

    The payments of ``excluded_ids`` are known to be other money.
    """
    currency = load_currency(unit.session)
    party_id = command.party_id
    name = command.payer if party_id is None else unit.get(Party, party_id).name
    amount_text = format_money(command.amount, currency)
    unit.label(N_("Payment of {amount} recorded for {name}"), amount=amount_text, name=name)

    cheques = command.split_by_cheque()
    for cheque in cheques:
        validate_payment(cheque, currency, today)
    if command.year is None:
        command = replace(command, year=load_labelled_year(unit.session, today, command.reference))

    may_enrol = _may_enrol(unit, command, today)
    if may_enrol:
        lock_due_creation(unit)  # enrolling takes this lock before any due; other payments must not wait for it
    lock_debts(unit, party_id, command.payer, command.allocation or ())

    # A command that is sent again has the same operation key, and must not record a second payment.
    if corrected is None and command.operation:
        existing_id = unit.session.scalar(select(Payment.id).where(Payment.operation == command.operation))
        if existing_id:
            return [existing_id]

    # Taking a number blocks while another workstation records the same cheque under another name.
    payment = corrected or Payment(number=take_payment_number(unit, command.paid_on), operation=command.operation)

    enrolment = PayerEnrolment(unit, command.paid_on)
    try:
        check_balance_as_seen(unit, command, name, currency)
        # A member who is to renew has no due yet, so enrolling comes before allocating.
        command, first_ids = _enrol_payer(unit, enrolment, command, today, may_enrol=may_enrol)
        split = _allocate(unit, payment, command, first_ids, name, currency)
    except (UserError, UnansweredQuestionError):
        # A duplicate also overpays or renews, and is the more useful thing to say.
        if unit.session.is_active:  # it cannot be read after a failed write
            check_not_duplicates(unit, command, cheques, payment, excluded_ids)
        raise

    # The first cheque is compared with the book as it is received; the others would then resemble it.
    # There, paying another place makes money distinct, which is true only if the user named that place.
    check_not_duplicates(unit, command, cheques[1:] if command.allocation else cheques, payment, excluded_ids)
    ids = _receive_cheques(unit, payment, cheques, _build_all_splits(unit, command, split), excluded_ids)
    if len(split.shares) > 1:
        note_sharing(unit, [unit.get(Payment, id_) for id_ in ids], is_typed=command.has_typed_shares)
    if (receipt := _read_receipt(command)) is not None:
        set_receipt(unit, payment, receipt)

    unlinked_ids = enrolment.link_payments(ids)
    enrolment.label_payments([(name, amount_text)])
    if corrected is None:
        unit.set_undo_handler(PAYMENTS_COUNTER, first_id=ids[0], last_id=ids[-1], enrolment_ids=unlinked_ids)
    return ids


def split_around_held_cheques(
    unit: WriteUnit,
    command: RecordPayment,
    charges: Sequence[Charge],
    split: PaymentSplit,
    currency: Currency,
    excluded_id: int = _NO_PAYMENT_ID,
) -> PaymentSplit:
    """Adjust a payment's split so that it pays only amounts not covered by held cheques.

    If that is impossible, raises ``UserError`` for a probable duplicate, unless ``command.is_another`` is set.
    """
    for_charges = Split.receivable_id.in_([charge.id for charge in charges]) & (Transaction.id != excluded_id)
    if not (held_amounts := load_held_amounts(unit.session, for_charges)):
        return split

    uncovered = {charge.id: charge for charge in apply_allocations(charges, held_amounts)}
    adjusted = split
    if command.allocation is None:
        first_paid_ids = list(split.parts)[:1]
        adjusted = split_payment(command.amount, uncovered.values(), first_ids=first_paid_ids)

    leaves_same_rest = adjusted.rest == split.rest
    if leaves_same_rest and all(part <= uncovered[due_id].payable for due_id, part in adjusted.parts.items()):
        return adjusted
    if command.is_another:
        return split

    cheque = unit.session.scalars(select_splits(Transaction).where(for_charges, is_held()).order_by(Split.id)).all()[0]
    raise DuplicatePaymentError(
        N_("A cheque of {amount} from {name} is kept for these dues until {date}: payment {number}."),
        amount=format_money(cheque.amount, currency),
        name=get_payer_name(unit, cheque),
        date=format_short_date(cheque.deposit_from or cheque.paid_on),
        number=cheque.number,
    )


def _build_all_splits(unit: WriteUnit, command: RecordPayment, split: PaymentSplit) -> list[SplitDraft]:
    splits = build_splits(split, load_rest_category_id(unit, command))
    return [
        draft._replace(event_id=command.event_id, activity_id=command.activity_id) if draft.category_id else draft
        for draft in splits
    ]


def _read_receipt(command: RecordPayment) -> ReceiptFile | None:
    path = command.receipt_path
    return None if path is None else ReceiptFile(name=path.name, content=read_paper_file(path))


def save_takings(unit: WriteUnit, command: RecordPayment) -> int:
    """Save income from nobody in particular, which needs no receipt and so no number."""
    unit.label(N_("Income of {amount} recorded"), amount=format_money(command.amount, load_currency(unit.session)))
    splits = tuple(_build_all_splits(unit, command, PaymentSplit(parts={}, rest=command.amount)))

    income = SaveTransaction(
        id=None,
        version=None,
        paid_on=command.paid_on,
        splits=splits,
        account_id=command.account_id,
        description=command.description,
        party_id=command.party_id,
        payer=command.payer,
        method=command.method,
        cheque_number=command.cheque_number,
        bank=command.bank,
        note=command.note,
        receipt=_read_receipt(command),
        is_another=command.is_another,
    )

    transaction = record_typed_transaction(unit, income)
    transaction.reference = command.reference
    return transaction.id


def _allocate(
    unit: WriteUnit, payment: Payment, command: RecordPayment, first_ids: Collection[int], name: str, currency: Currency
) -> PaymentSplit:
    """Split a payment among its open debts, and note its purpose on it; ``name`` is the payer's."""
    charges = load_payer_debts(
        unit, command.party_id, _load_season(unit, command), command.payer, command.allocation or ()
    )
    if not command.is_another:
        check_not_paid_meanwhile(command, charges, name, currency)

    split = split_checked(command, charges, first_ids, name, currency)
    split = split_around_held_cheques(unit, command, charges, split, currency, payment.id or _NO_PAYMENT_ID)
    _note_purpose(payment, command, split, charges)
    return split


def _load_season(unit: WriteUnit, command: RecordPayment) -> PaymentSeason:
    return load_payment_season(unit.session, load_today(unit), command.year, command.paid_on)


def _note_purpose(payment: Payment, command: RecordPayment, split: PaymentSplit, charges: Sequence[Charge]) -> None:
    """Remember what a payment is for, so that it can be split again if the debts turn out to have been wrong."""
    dues = [charge for charge in charges if charge.is_due]
    running_ids = [due.id for due in dues if due.starts_on <= command.paid_on <= due.ends_on]
    is_all_credit = not split.parts and command.rest_category is None  # nothing seemed to be owed
    follows_date = command.is_allocation_proposed and (is_all_credit or next(iter(split.parts), None) in running_ids)
    is_automatic = command.allocation is None or follows_date

    payment.sharing = None
    payment.is_split_automatic = is_automatic and command.party_id is not None and not command.cheques
    if payment.is_split_automatic or is_all_credit:
        payment.season_year = command.year
    else:
        payment.season_year = find_ticked_year(split, dues)


def _receive_cheques(
    unit: WriteUnit,
    first: Payment,
    cheques: Sequence[RecordPayment],
    splits: Sequence[SplitDraft],
    excluded_ids: Collection[int],
) -> list[int]:
    """Save one payment for each command, starting with ``first``; each takes the next part of the splits."""
    ids: list[int] = []
    remaining = list(splits)
    for cheque in cheques:
        payment = Payment(season_year=first.season_year) if ids else first
        for column, value in (build_payment_values(cheque) | {"operation": payment.operation}).items():
            setattr(payment, column, value)

        # The later cheques are meant to resemble the first, and were compared with earlier payments beforehand.
        is_another = cheque.is_another or bool(ids)
        own_splits = _take_splits(remaining, cheque.amount)
        receive_money(
            unit, payment, own_splits, is_another=is_another, is_online=cheque.is_online, excluded_ids=excluded_ids
        )
        ids.append(payment.id)
    return ids


def _take_splits(splits: list[SplitDraft], amount: Decimal) -> list[SplitDraft]:
    """Remove an amount from the start of a list of splits, and return what was removed."""
    taken = []
    while amount > 0:
        split = splits.pop(0)
        if split.amount > amount:
            splits.insert(0, split._replace(amount=split.amount - amount))
        taken.append(split._replace(amount=min(split.amount, amount)))
        amount -= split.amount
    return taken


def _may_be_early_renewal(unit: WriteUnit, command: RecordPayment, today: date) -> bool:
    """Return whether money that is not owed may go to a season that has begun since, having no other use."""
    if command.keep_credit or command.rest_category or command.paid_on == today:
        return False
    return load_payment_season(unit.session, today, paid_on=command.paid_on).is_late


def _may_enrol(unit: WriteUnit, command: RecordPayment, today: date) -> bool:
    if command.renewals:
        return True
    if command.allocation is not None or command.party_id is None:
        return any(isinstance(charge_id, ExpectedDueId) for charge_id in command.allocation or ())

    season = load_payment_season(unit.session, today, command.year, command.paid_on)
    if season.is_late:
        return True
    return bool(load_expected_charges(unit.session, season, [command.party_id], with_next=False).get(command.party_id))


def _enrol_payer(
    unit: WriteUnit, enrolment: PayerEnrolment, command: RecordPayment, today: date, *, may_enrol: bool
) -> tuple[RecordPayment, list[int]]:
    """Create the dues that a payment is for.

    Returns the command with the ids of these dues in its allocation and, if it has none, the ids of what it pays first.
    """
    for year, member_ids in sorted((command.renewals or {}).items()):
        enrolment.enrol(member_ids, year, with_household=False)

    if command.allocation is not None:
        return replace(command, allocation=enrolment.create_dues(command.allocation)), []
    if command.party_id is None:
        return command, []

    debts = load_payer_debts(unit, command.party_id, _load_season(unit, command))
    with_next = may_enrol and _may_be_early_renewal(unit, command, today)
    return command, enrolment.choose_dues(command.party_id, command.amount, debts, command.year, with_next=with_next)
