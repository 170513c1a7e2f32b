"""React when the outbox queues dues reminders, or sends calls for dues and their invoices."""

from __future__ import annotations

from datetime import date

from sqlalchemy import select

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.dues.models import Campaign, Due
from secretariat.features.dues.queries.balance_sql import DuesBalanceSql, is_due_active
from secretariat.features.dues.queries.due_balances import load_invoice_mail_dates
from secretariat.features.dues.queries.letter_recipients import load_reminders_stamp
from secretariat.features.dues.rules.reminder_schedule import CALL, NOTICE, REMINDER
from secretariat.features.ledger.rules.kinds import LATEST
from secretariat.features.mail.models import Mailing, Message


class ConcurrentRemindersError(UserError):
    """Raised when other reminders were written after these were prepared, so members could get two."""


def check_no_concurrent_reminders(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Raise ``ConcurrentRemindersError`` if other reminders were queued since ``stamp`` was read."""
    if mailing.kind in (REMINDER, NOTICE) and load_reminders_stamp(unit.session, mailing.id) != stamp:
        raise ConcurrentRemindersError(
            N_("Someone else has just sent reminders. Check the recipients before sending yours.")
        )


def on_calls_sent(unit: WriteUnit, mailing: Mailing) -> None:
    """Update a campaign after some of its calls for dues or invoices were sent.

    The campaign can no longer be undone, and is marked as sent once every debtor has been sent one or the other.
    """
    if mailing.about_id is None:
        return
    campaign = unit.session.get(Campaign, mailing.about_id)
    if campaign is None:
        return

    sent_dates = _load_sent_dates(unit, campaign)
    if not sent_dates:
        return
    unit.touch(campaign)

    ledger = DuesBalanceSql(LATEST, Due.campaign_id == campaign.id)
    debtor_ids = ledger.select_dues(Due.party_id).where(is_due_active(), ledger.amount > ledger.paid)
    if campaign.sent_on is None and sent_dates.keys() >= set(unit.session.scalars(debtor_ids)):
        campaign.sent_on = max(sent_dates.values())


def _load_sent_dates(unit: WriteUnit, campaign: Campaign) -> dict[int | None, date]:
    """Load by party id the day on which each member was sent a campaign's call or, failing that, its invoice."""
    messages = (
        select(Message.party_id, Message.sent_on)
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Mailing.kind == CALL, Mailing.about_id == campaign.id)
    )
    sent_dates = {party_id: sent_on for party_id, sent_on in unit.session.execute(messages) if sent_on is not None}

    invoice_dates = load_invoice_mail_dates(unit.session)
    for due_id, party_id in unit.session.execute(select(Due.id, Due.party_id).where(Due.campaign_id == campaign.id)):
        if invoice_sent_on := invoice_dates.get(due_id):
            sent_dates.setdefault(party_id, invoice_sent_on)
    return sent_dates
