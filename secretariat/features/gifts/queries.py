"""Load gifts as a filter on the book, and compare them with their tax receipts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from typing import Any

from sqlalchemy import ColumnElement, Select, func, select
from sqlalchemy.orm import Session

from secretariat.core.field_copying import copy_fields
from secretariat.core.postal_addresses import parse_three_letter_country
from secretariat.core.text_normalization import has_same_words, search_key, sort_name
from secretariat.db.column_types import Cents
from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_association_detail, load_signatories
from secretariat.features.association.rules import Territory
from secretariat.features.association.rules.financial_years import FinancialYear
from secretariat.features.gifts.models import TaxEntitlement, TaxReceipt, TaxReceiptLine
from secretariat.features.gifts.rows import (
    DonorDetails,
    DonorKey,
    DonorRow,
    EntitlementRow,
    Gift,
    GiftBook,
    GiftDeclaration,
    GiftRow,
    ReceiptIssuer,
    TaxReceiptRow,
    build_donor_key,
    find_signature,
    is_ready_for_receipt,
)
from secretariat.features.gifts.rules import ReceiptNeed
from secretariat.features.ledger.bank_models import BankLine, BankMatch
from secretariat.features.ledger.models import Receivable, Split, Transaction
from secretariat.features.ledger.named_means import build_means_name
from secretariat.features.ledger.queries.accounts import load_category_id
from secretariat.features.ledger.queries.allocations import is_booked, original_payment_id, select_splits
from secretariat.features.ledger.queries.payers import PayingAdults
from secretariat.features.ledger.queries.transactions import load_transaction_rows
from secretariat.features.ledger.rows.book import TransactionFilter, TransactionRow
from secretariat.features.ledger.rules.kinds import ZERO, CategoryKey, PaymentMethod, TransactionKind
from secretariat.features.ledger.rules.periods import compute_tax_receipt_deadline
from secretariat.features.members.models import Erasure, Party
from secretariat.features.members.rules.age import is_minor
from secretariat.features.members.rules.members import PartyKind, format_pseudonym
from secretariat.hookspecs.people import ExternalPerson

GiftsByKey = Mapping[tuple[int, date], Gift]


def load_gifts(session: Session, *conditions: ColumnElement[bool]) -> GiftsByKey:
    """Load what remains of each gift, oldest first; ``conditions`` must keep a payment with what follows it."""
    rows = session.execute(_select_gift_movements(session, *conditions)).all()
    if not rows:
        return {}

    adults = PayingAdults(session)
    by_payment: defaultdict[int, list[Gift]] = defaultdict(list)
    for row in rows:
        parts = by_payment[row.id]
        if row.amount > 0:
            parts.append(_build_gift(row, adults))
        else:
            _deduct_returned_amount(parts, -row.amount)
    return {gift.key: gift for parts in by_payment.values() for gift in parts}


def _select_gift_movements(session: Session, *conditions: ColumnElement[bool]) -> Select[Any]:
    """Select what each payment added to the gifts, or took from them, on each day."""
    original = alias(Transaction, "original")
    total = func.sum(Split.amount, type_=Cents)
    keys = (
        original.id,
        Transaction.booked_on,
        original.method,
        original.party_id,
        Party.name,
        original.payer,
        original.payer_name,
        original.guardian_id,
        original.kind,
    )
    category_id = func.coalesce(Split.category_id, Receivable.finance_category_id)
    online_receipt = (
        select(func.max(BankLine.receipt_number)).join(BankMatch).where(BankMatch.transaction_id == original.id)
    )

    return (
        select_splits(
            *keys,
            build_means_name(original).label("means_name"),
            online_receipt.scalar_subquery().label("online_receipt"),
            total.label("amount"),
        )
        .outerjoin(Receivable, Receivable.id == Split.receivable_id)
        .join(original, original.id == original_payment_id())
        .outerjoin(Party, Party.id == original.party_id)
        .where(is_booked(), category_id == load_category_id(session, CategoryKey.GIFTS), *conditions)
        .where(Transaction.kind != TransactionKind.MEMO)
        .group_by(*keys, original.account_id)
        .order_by(Transaction.booked_on, original.id)
    )


def _build_gift(row: Any, adults: PayingAdults) -> Gift:
    gift = Gift(
        transaction_id=row.id,
        given_on=row.booked_on,
        amount=row.amount,
        method=row.method,
        party_id=row.party_id,
        name=row.name or row.payer,
        record_id=row.party_id,
        is_waived=row.kind is TransactionKind.WAIVER,
        means_name=row.means_name,
        online_receipt=row.online_receipt or "",
    )
    if adult := adults.find_donor(row.party_id, row.booked_on, row.payer_name, row.guardian_id):
        return gift._replace(party_id=adult.party_id, name=adult.name, is_for_child=True)
    return gift


def _deduct_returned_amount(parts: list[Gift], amount: Decimal) -> None:
    """Take money that went back off the parts of one payment, the latest part first."""
    while amount > 0 and parts:
        last = parts.pop()
        if last.amount > amount:
            parts.append(last._replace(amount=last.amount - amount))
        amount -= last.amount


def load_receipt_rows(
    session: Session, *conditions: ColumnElement[bool], gifts: GiftsByKey | None = None
) -> list[TaxReceiptRow]:
    """Load receipts in the order of their issue; ``gifts`` spares loading the book again."""
    receipts = session.scalars(select(TaxReceipt).where(*conditions).order_by(TaxReceipt.id)).all()
    if not receipts:
        return []

    lines: defaultdict[int, list[Gift]] = defaultdict(list)
    of_receipts = select(TaxReceiptLine).join(TaxReceipt).where(*conditions)
    for line in session.scalars(of_receipts.order_by(TaxReceiptLine.given_on, TaxReceiptLine.id)):
        lines[line.receipt_id].append(
            Gift(
                transaction_id=line.transaction_id,
                given_on=line.given_on,
                amount=line.amount,
                method=line.method,
                is_for_child=line.is_for_child,
                is_waived=line.is_waived,
                means_name=line.means_name,
            )
        )

    transaction_ids = of_receipts.with_only_columns(TaxReceiptLine.transaction_id).correlate(None)
    if gifts is None:
        gifts = load_gifts(session, original_payment_id().in_(transaction_ids))
    certified = _load_certified_amounts(session, TaxReceiptLine.transaction_id.in_(transaction_ids))

    def is_true(receipt: TaxReceipt, line: Gift) -> bool:
        gift = gifts.get(line.key)
        return (
            gift is not None
            and gift.amount >= certified[line.key]
            # Naming another guardian later does not change who paid.
            and (line.is_for_child or gift.record_id == receipt.party_id)
            and gift.method in (line.method, PaymentMethod.UNKNOWN)
        )

    return [
        TaxReceiptRow(
            id=receipt.id,
            number=receipt.number,
            issued_on=receipt.issued_on,
            amount=receipt.amount,
            party_id=receipt.party_id,
            donor=copy_fields(DonorDetails, receipt),
            issuer=ReceiptIssuer(**receipt.issuer),
            gifts=tuple(lines[receipt.id]),
            cancelled_on=receipt.cancelled_on,
            cancel_reason=receipt.cancel_reason,
            must_be_cancelled=not (receipt.cancelled_on or all(is_true(receipt, line) for line in lines[receipt.id])),
            search_key=search_key(receipt.name, receipt.number),
        )
        for receipt in receipts
    ]


def _load_certified_amounts(session: Session, *conditions: ColumnElement[bool]) -> dict[tuple[int, date], Decimal]:
    keys = (TaxReceiptLine.transaction_id, TaxReceiptLine.given_on)
    query = select(*keys, func.sum(TaxReceiptLine.amount, type_=Cents)).join(TaxReceipt)
    query = query.where(TaxReceipt.cancelled_on.is_(None), *conditions).group_by(*keys)
    return {(id_, day): amount for id_, day, amount in session.execute(query)}


def load_pending_gifts(session: Session, gifts: GiftsByKey) -> GiftsByKey:
    """Load the parts of named donors' gifts that no receipt in force certifies, ours or HelloAsso's."""
    certified = _load_certified_amounts(session)
    pseudonyms = _load_pseudonyms(session)

    pending = {}
    for key, gift in gifts.items():
        if gift.online_receipt or not gift.donor_key or gift.name in pseudonyms:
            continue
        rest = gift.amount - certified.get(key, ZERO)
        if rest > 0:
            pending[key] = gift._replace(amount=rest)
    return pending


def load_donor_details(
    session: Session, gifts: GiftsByKey, transactions: Iterable[TransactionRow], receipts: Iterable[TaxReceiptRow]
) -> dict[DonorKey, DonorDetails]:
    """Load what is known of each named donor: a complete record, else the last receipt, else what HelloAsso gave."""
    named: list[Gift | TransactionRow] = [*gifts.values(), *transactions]
    details = {build_donor_key(row.party_id, row.name): DonorDetails(name=row.name) for row in named if row.name}
    on_last_receipt = _find_receipted_details(gifts, receipts)
    details |= on_last_receipt

    latest_gifts = {gift.party_id: gift for gift in gifts.values()}
    donor_ids = [key for key in details if isinstance(key, int)]
    child_ids = [gift.record_id for gift in latest_gifts.values() if gift.is_for_child]
    parties = {party.id: party for party in session.scalars(select(Party).where(Party.id.in_(donor_ids + child_ids)))}
    for donor_id in donor_ids:
        party = parties[donor_id]
        gift = latest_gifts.get(donor_id)
        donor = _build_donor_details(party)
        if donor.list_missing_fields():
            if donor_id in on_last_receipt:
                donor = on_last_receipt[donor_id]
            elif gift and gift.record_id and gift.is_for_child:
                # The address of a family is often on the child's record only.
                donor = replace(_build_donor_details(parties[gift.record_id]), name=donor.name, email=donor.email)
        details[donor_id] = replace(donor, is_minor=gift is not None and is_minor(party.born_on, gift.given_on))

    _add_online_addresses(session, gifts, details)
    return details


def _find_receipted_details(gifts: GiftsByKey, receipts: Iterable[TaxReceiptRow]) -> dict[DonorKey, DonorDetails]:
    """Return what each donor's last valid receipt says about that donor."""
    details = {}
    for receipt in receipts:
        if receipt.cancelled_on or receipt.must_be_cancelled:
            continue
        gift = gifts[receipt.gifts[0].key]
        if gift.party_id == receipt.party_id:
            details[gift.donor_key] = receipt.donor
    return details


def _add_online_addresses(session: Session, gifts: GiftsByKey, details: dict[DonorKey, DonorDetails]) -> None:
    """Give the donors who have no address the one that they typed with their latest online gift."""
    donor_keys: dict[int | None, DonorKey] = {
        gift.transaction_id: gift.donor_key
        for gift in gifts.values()
        if gift.name and not details[gift.donor_key].street
    }
    if not donor_keys:
        return

    lines = select(BankMatch.transaction_id, BankLine).join_from(BankMatch, BankLine).where(BankLine.street != "")
    for transaction_id, line in session.execute(lines.order_by(BankLine.booked_on, BankLine.id)):
        key = donor_keys.get(transaction_id)
        # The address is the payer's, and the gift may have been put under somebody else's name.
        if key is not None and has_same_words(details[key].name, line.payer):
            details[key] = replace(
                details[key],
                street=line.street,
                postcode=line.postal_code,
                city=line.city,
                country=parse_three_letter_country(line.country) or "FR",
                email=details[key].email or line.email,
            )


def _build_donor_details(party: Party) -> DonorDetails:
    return copy_fields(
        DonorDetails,
        party,
        is_company=party.kind is PartyKind.ORGANISATION,
        siren=party.siret[:9],
        street=", ".join(filter(None, (party.building, party.street, party.locality))),
        country=party.country or "FR",
    )


def load_entitlement(session: Session) -> EntitlementRow | None:
    """Load the association's statement, or a proposal for it; None where French tax receipts do not exist."""
    association = load_association_detail(session)
    if association.territory is not Territory.METROPOLE:
        return None

    missing = {} if association.siret or association.rna else {"rna": ""}
    if not association.has_address:
        missing |= {"street": association.street, "postcode": association.postcode, "city": association.city}

    stored = session.scalar(select(TaxEntitlement))
    if stored is not None:
        has_signature = find_signature(load_signatories(session), stored.signatory_name) is not None
        return copy_fields(
            EntitlementRow, stored, purpose=association.purpose, missing=missing, has_signature=has_signature
        )

    signer = max(load_signatories(session), key=lambda row: row.is_default, default=None)
    return EntitlementRow(
        purpose=association.purpose,
        missing=missing,
        has_signature=bool(signer and signer.signature),
        signatory_name=signer.name if signer else "",
        signatory_title=signer.title if signer else "",
    )


def load_gifts_receipted_online(session: Session) -> list[Gift]:
    """Load the gifts whose only tax receipt is the one that HelloAsso issued in the association's name."""
    receipted = select(BankMatch.transaction_id).join(BankLine).where(BankLine.receipt_number != "")
    if session.scalar(receipted.where(BankMatch.transaction_id.is_not(None)).limit(1)) is None:
        return []

    certified = _load_certified_amounts(session)
    return [gift for key, gift in load_gifts(session).items() if gift.online_receipt and key not in certified]


def load_declaration(session: Session, period: FinancialYear) -> GiftDeclaration:
    """Load the figures to declare for a financial year."""
    query = select(func.count(TaxReceiptLine.receipt_id.distinct()), func.sum(TaxReceiptLine.amount, type_=Cents))
    query = query.join(TaxReceipt).where(TaxReceipt.cancelled_on.is_(None))
    count, total = session.execute(query.where(TaxReceiptLine.given_on.between(period.starts_on, period.ends_on))).one()

    online = [
        gift for gift in load_gifts_receipted_online(session) if period.starts_on <= gift.given_on <= period.ends_on
    ]
    declared_until = session.scalar(select(TaxEntitlement.declared_until))
    return GiftDeclaration(
        period=period,
        count=count + len({gift.online_receipt for gift in online}),
        total=sum((gift.amount for gift in online), total or ZERO),
        deadline=compute_tax_receipt_deadline(period.ends_on),
        is_declared=(declared_until or date.min) >= period.ends_on,
    )


def load_gift_book(session: Session, today: date, year: int | None = None) -> GiftBook:
    """Load the gifts of the financial year whose key is ``year``, by default the current one."""
    association = load_association_detail(session)
    gifts = load_gifts(session)

    years = association.financial_years
    period = years.find(today) if year is None else years.get(year)
    chosen = TransactionFilter(
        first_on=period.starts_on, last_on=period.ends_on, category_id=load_category_id(session, CategoryKey.GIFTS)
    )
    entered = [row for row in load_transaction_rows(session, chosen) if row.share]
    adults = PayingAdults(session)
    transactions = [_put_under_donor(row, adults) for row in entered]
    record_ids = {row.party_id: booked.party_id for row, booked in zip(transactions, entered, strict=True)}

    receipts = load_receipt_rows(session, gifts=gifts)
    pending = load_pending_gifts(session, gifts)
    details = load_donor_details(session, gifts, transactions, receipts)
    donors = _build_donor_rows(details, transactions, pending.values(), period, record_ids)

    in_force = {line.key: row for row in receipts if row.cancelled_on is None for line in row.gifts}
    listed_keys = {build_donor_key(row.party_id, row.name) for row in transactions}
    days = {today, period.starts_on}
    days.update(gift.given_on for gift in gifts.values())
    days.update(receipt.gifts[0].given_on for receipt in receipts)
    return GiftBook(
        years=tuple(sorted({years.find(day) for day in days}, key=lambda other: other.starts_on, reverse=True)),
        gifts=tuple(_build_gift_row(row, donors, gifts, pending, in_force) for row in transactions),
        donors=tuple(donor for key, donor in donors.items() if key in listed_keys),
        all_donors=tuple(donors.values()),
        receipts=tuple(
            row for row in reversed(receipts) if any(years.find(line.given_on) == period for line in row.gifts)
        ),
        declaration=load_declaration(session, period),
        entitlement=load_entitlement(session),
        currency=association.currency,
    )


def _put_under_donor(row: TransactionRow, adults: PayingAdults) -> TransactionRow:
    adult = adults.find_donor(row.party_id, row.booked_on, row.payer_name, row.guardian_id)
    if adult is None:
        return row
    return replace(row, party_id=adult.party_id, name=adult.name, search_key=search_key(adult.name, row.search_key))


def _find_need(details: DonorDetails, pending: list[Gift]) -> ReceiptNeed:
    if not pending:
        return ReceiptNeed.NOTHING
    return ReceiptNeed.RECEIPT if is_ready_for_receipt(details, pending) else ReceiptNeed.DETAILS


def _build_donor_rows(
    details: Mapping[DonorKey, DonorDetails],
    transactions: Sequence[TransactionRow],
    pending: Collection[Gift],
    period: FinancialYear,
    record_ids: Mapping[int | None, int | None],
) -> dict[DonorKey, DonorRow]:
    """Build the donors who have a gift in the period or one without a receipt, in the order of their names."""
    given: defaultdict[DonorKey, list[TransactionRow]] = defaultdict(list)
    for row in transactions:
        given[build_donor_key(row.party_id, row.name)].append(row)
    waiting: defaultdict[DonorKey, list[Gift]] = defaultdict(list)
    for gift in sorted(pending, key=lambda gift: gift.given_on):
        waiting[gift.donor_key].append(gift)

    def get_row_id(key: DonorKey) -> int:
        if isinstance(key, int):
            return key
        # The list needs a unique id. For a donor known only by name, a negative one cannot collide with a party's.
        if given[key]:
            return -given[key][-1].id
        return -waiting[key][0].transaction_id

    rows = {}
    for key in sorted(details, key=lambda key: sort_name(details[key].name)):
        if not given[key] and not waiting[key]:
            continue
        donor = details[key]
        party_id = key if isinstance(key, int) else None
        waiting_in_period = [gift for gift in waiting[key] if period.starts_on <= gift.given_on <= period.ends_on]
        rows[key] = DonorRow(
            id=get_row_id(key),
            party_id=party_id,
            record_id=None if party_id is None else record_ids.get(party_id),
            details=donor,
            count=sum(row.share > 0 for row in given[key]),
            total=sum((row.share for row in given[key]), ZERO),
            pending=tuple(waiting[key]),
            need=_find_need(donor, waiting_in_period),
            search_key=search_key(donor.name, donor.city),
        )
    return rows


def _build_gift_row(
    row: TransactionRow,
    donors: Mapping[DonorKey, DonorRow],
    gifts: GiftsByKey,
    pending: GiftsByKey,
    receipts: Mapping[tuple[int, date], TaxReceiptRow],
) -> GiftRow:
    gift = None
    receipt = None
    online_receipt = ""
    if row.share > 0:  # money that went back has no receipt
        key = (row.payment_id or row.id, row.booked_on)
        gift = pending.get(key)
        receipt = receipts.get(key)
        online_receipt = gifts[key].online_receipt if key in gifts else ""

    donor = donors.get(build_donor_key(row.party_id, row.name))
    if receipt and receipt.must_be_cancelled:
        need = ReceiptNeed.CANCELLATION
    elif donor and gift:
        need = _find_need(donor.details, [gift])
    else:
        need = ReceiptNeed.NOTHING

    return GiftRow(
        id=row.id,
        given_on=row.booked_on,
        name=row.name,
        amount=row.share,
        method=row.method,
        means_name=row.account if row.method is PaymentMethod.VOUCHER else "",
        description="" if row.description == row.name else row.description,
        donor=donor,
        pending=gift,
        receipt=receipt,
        online_receipt=online_receipt,
        need=need,
        is_waived=row.kind is TransactionKind.WAIVER,
        is_plain=len(row.splits) == 1 and row.payment_id is None and not row.is_cancelled,
        search_key=row.search_key,
    )


def _load_pseudonyms(session: Session) -> set[str]:
    return set(map(format_pseudonym, session.scalars(select(Erasure.id))))


def iter_external_donors(session: Session) -> Iterator[ExternalPerson]:
    """Yield the donors who have no record and are not anonymised, once for each gift and receipt."""
    pseudonyms = _load_pseudonyms(session)

    receipts = select(TaxReceiptLine.transaction_id, TaxReceipt).join(TaxReceipt).where(TaxReceipt.party_id.is_(None))
    by_transaction: defaultdict[int, list[TaxReceipt]] = defaultdict(list)
    for transaction_id, receipt in session.execute(receipts):
        by_transaction[transaction_id].append(receipt)

    for gift in load_gifts(session).values():
        if gift.party_id is not None or not gift.name or gift.name in pseudonyms:
            continue
        gift_receipts = by_transaction[gift.transaction_id]
        if any(receipt.is_company for receipt in gift_receipts):
            continue

        yield ExternalPerson(Transaction.__tablename__, gift.transaction_id, gift.name, "", gift.given_on)
        for receipt in gift_receipts:
            yield ExternalPerson(receipt.__tablename__, receipt.id, gift.name, receipt.email, receipt.issued_on)
