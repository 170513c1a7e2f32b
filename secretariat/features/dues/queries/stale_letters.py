"""Detect the queued dues letters that have become stale."""

from __future__ import annotations

from sqlalchemy import select

from secretariat.db.change_journal import journal_change, journal_entry
from secretariat.features.association.queries import (
    has_automatic_dues,
)
from secretariat.features.dues.models import (
    ActivityPrice,
    ClassSchedule,
    ClassSlot,
    Due,
    Enrolment,
    Scale,
    ScaleLine,
    ScaleReduction,
)
from secretariat.features.dues.queries.balance_sql import select_payments_of_dues
from secretariat.features.dues.queries.enrolment_plan import load_renewals
from secretariat.features.dues.queries.household_dues import is_due_of
from secretariat.features.dues.queries.letter_recipients import load_debtor_emails
from secretariat.features.dues.queries.open_charges import load_open_charges
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.text.journal_messages import PAYMENT_CORRECTED
from secretariat.features.ledger.models import (
    Invoice,
    Payment,
    Receivable,
    Refund,
    Transaction,
)
from secretariat.features.ledger.queries.invoices import is_credited
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.members.models import SIZE_MODELS, MemberActivity, MemberDiscount, Membership
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.family_directory import FamilyDirectory


def has_cancelled_invoice(outgoing: PendingMessage) -> bool:
    """Return whether an outgoing message carries an invoice cancelled by a credit note."""
    numbers = select(Message.paper).where(
        Message.mailing_id == outgoing.mailing.id, Message.party_id.in_(outgoing.party_ids)
    )
    cancelled = select(Invoice.id).where(Invoice.number.in_(numbers), is_credited())
    return outgoing.session.scalar(cancelled.limit(1)) is not None


def has_due_or_payment_changed(outgoing: PendingMessage) -> bool:
    """Return whether the recipients' dues or payments changed after the message was written."""
    return any(outgoing.has_changed(kind, kind.party_id.in_(outgoing.party_ids)) for kind in (Due, Payment))


def has_debt_changed(outgoing: PendingMessage) -> bool:
    """Return whether the dues that a message asks for may no longer be owed as it says."""
    if has_due_or_payment_changed(outgoing):
        return True
    # An automatic due that is not owed after all is deleted, or handed to another member of the household.
    return has_automatic_dues(outgoing.session) and not load_open_charges(outgoing.session, outgoing.party_ids)


def has_account_changed(outgoing: PendingMessage) -> bool:
    """Return whether a statement's money has changed, or it names somebody who no longer shares that account."""
    session = outgoing.session
    on = outgoing.at.date()
    relative_ids = session.scalar(select(Message.relative_ids).where(Message.id == outgoing.message_id)) or ()
    shown_ids = {*outgoing.party_ids, *relative_ids}

    allowed_ids: set[int] = set()
    for party_id, reader in load_addressees(session, on, party_ids=outgoing.party_ids, with_non_members=True).items():
        allowed_ids |= FamilyDirectory(session, on, party_id).find_account_sharer_ids(party_id)
        allowed_ids |= reader.family.party_ids if reader.family else set()

    due_ids = select(Due.id).where(is_due_of(shown_ids)).correlate(None)
    return (
        not shown_ids <= allowed_ids
        or outgoing.has_changed(Receivable, Receivable.party_id.in_(shown_ids) | Receivable.id.in_(due_ids))
        or outgoing.has_changed(Transaction, Transaction.party_id.in_(shown_ids))
    )


def has_renewed(outgoing: PendingMessage) -> bool:
    """Return whether a recipient of a renewal letter was enrolled for its season after it was written."""
    of_season = Enrolment.year == outgoing.mailing.about_id
    return outgoing.has_changed(Enrolment, of_season & Enrolment.party_id.in_(outgoing.party_ids))


def has_renewal_price_changed(outgoing: PendingMessage) -> bool:
    """Return whether the amount in a renewal letter is no longer expected, or what it comes from has changed.

    Any price of the season counts, since the letter may enclose an enrolment sheet that lists them all.
    """
    if has_price_list_changed(outgoing):
        return True

    terms = load_season_terms(outgoing.session, outgoing.at.date(), outgoing.mailing.about_id)
    renewals = load_renewals(outgoing.session, terms, outgoing.party_ids)
    if not renewals.keys() >= set(outgoing.party_ids):
        return True

    sources = (
        (Membership, Membership.party_id.in_(renewals)),
        (MemberActivity, MemberActivity.party_id.in_(renewals)),
        (MemberDiscount, MemberDiscount.party_id.in_(renewals)),
        (Enrolment, Enrolment.due_id.in_({due.due_id for due in renewals.values() if due.due_id})),
    )
    return any(outgoing.has_changed(model, condition) for model, condition in sources)


def has_price_list_changed(outgoing: PendingMessage) -> bool:
    """Return whether a price or a schedule of the season changed after the message that lists them was written."""
    terms = load_season_terms(outgoing.session, outgoing.at.date(), outgoing.mailing.about_id)
    sources = (
        (Scale, Scale.id == terms.scale_id),
        (ScaleLine, ScaleLine.scale_id == terms.scale_id),
        (ScaleReduction, ScaleReduction.scale_id == terms.scale_id),
        (ActivityPrice, ActivityPrice.year <= terms.year),  # a price holds until the next one
        (ClassSchedule, ClassSchedule.year <= terms.year),
        (ClassSlot, ClassSlot.schedule_id.in_(select(ClassSchedule.id).where(ClassSchedule.year <= terms.year))),
    )
    is_changed = any(outgoing.has_changed(model, condition) for model, condition in sources)
    return is_changed or outgoing.has_deleted(ScaleLine, ActivityPrice, ClassSlot)


def has_other_debt_changed(outgoing: PendingMessage) -> bool:
    """Return whether the recipients' places or sales were paid or changed after the message was written."""
    emails = load_debtor_emails(outgoing.session) if outgoing.has_guest else {}
    guest_ids = [id_ for id_, email in emails.items() if email == outgoing.address]
    return outgoing.has_changed(Receivable, Receivable.party_id.in_(outgoing.party_ids) | Receivable.id.in_(guest_ids))


def has_new_headcounts(outgoing: PendingMessage) -> bool:
    """Return whether all recipients declared a headcount or a turnover after the message was written."""
    return all(
        any(outgoing.has_changed(model, model.party_id == party_id) for model in SIZE_MODELS.values())
        for party_id in outgoing.party_ids
    )


def has_reversed_payment(outgoing: PendingMessage) -> bool:
    """Return whether a payment by or for the recipients was cancelled, refunded or corrected since queuing."""
    allocated_ids = select_payments_of_dues(is_due_of(outgoing.party_ids))
    of_recipients = Payment.party_id.in_(outgoing.party_ids) | Payment.id.in_(allocated_ids)
    of_recipients |= Payment.guardian_id.in_(outgoing.party_ids)
    if outgoing.mailing.about_table == Payment.__tablename__:
        of_recipients |= Payment.id == outgoing.mailing.about_id

    change = journal_change.c
    queued_entry_id = select(change.entry_id).filter_by(
        table_name=Mailing.__tablename__, first_id=outgoing.mailing.id, operation="insert"
    )
    corrected_ids = (
        select(change.first_id)
        .join(journal_entry, journal_entry.c.id == change.entry_id)
        .where(change.entry_id > queued_entry_id.correlate(None).scalar_subquery())
        .where(change.table_name == Payment.__tablename__, journal_entry.c.message == PAYMENT_CORRECTED)
    )
    is_corrected = Payment.id.in_(corrected_ids.correlate(None))
    is_reversed = Payment.cancelled_on.is_not(None) | Payment.id.in_(select(Refund.payment_id).correlate(None))
    return outgoing.has_changed(Payment, of_recipients & (is_reversed | is_corrected))
