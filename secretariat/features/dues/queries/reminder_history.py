"""Load the calls, reminders and formal notices that named each debt (docs/design/money.md#reminders)."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import Session

from secretariat.features.association.queries import load_time_zone
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.reminder_schedule import CALL, NOTICE, PastReminder
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, UNDELIVERED_STATES, MessageState


def load_reminder_history(session: Session, debts: Collection[DueRow]) -> dict[int, tuple[PastReminder, ...]]:
    """Load by debt id the delivered or queued letters that named it, oldest first.

    A letter to somebody who no longer owes the debt does not count, because its present debtor has not read it.
    """
    zone = ZoneInfo(load_time_zone(session))
    query = (
        select(
            Mailing.id,
            Mailing.kind,
            Mailing.created_at,
            Message.party_id,
            Message.receivable_ids,
            Message.sent_on,
            Message.state,
        )
        .join(Mailing, Mailing.id == Message.mailing_id)
        .where(Message.receivable_ids.is_not(None), _is_delivered_or_waiting())
        .order_by(Mailing.id)
    )

    # A guest's message has no party.
    readers = {debt.id: (None, *debt.party_ids) for debt in debts}
    copies: defaultdict[tuple[int, int], list[PastReminder]] = defaultdict(list)  # by debt id and mailing id
    for mailing_id, kind, created_at, party_id, debt_ids, sent_on, state in session.execute(query):
        letter = PastReminder(
            created_on=created_at.astimezone(zone).date(),
            sent_on=sent_on,
            is_notice=kind == NOTICE,
            is_sent_by_hand=state in MANUAL_SEND_STATES,
            mailing_id=mailing_id,
        )
        for debt_id in debt_ids or ():
            if party_id in readers.get(debt_id, ()):
                copies[debt_id, mailing_id].append(letter)

    history: dict[int, tuple[PastReminder, ...]] = {}
    for (debt_id, _mailing_id), letters in copies.items():
        history[debt_id] = (*history.get(debt_id, ()), _choose_first_copy(letters))
    return history


def load_call_history(session: Session, dues: Collection[DueRow]) -> dict[int, tuple[PastReminder, ...]]:
    """Load by due id the calls that asked for it, delivered or queued, and the invoice that was sent instead.

    A call also asks for what is left of earlier seasons.
    """
    zone = ZoneInfo(load_time_zone(session))
    query = (
        select(Mailing.id, Mailing.created_at, Campaign.year, Message.party_id, Message.sent_on, Message.state)
        .join_from(Message, Mailing, Mailing.id == Message.mailing_id)
        .join(Campaign, Campaign.id == Mailing.about_id)
        .where(Mailing.kind == CALL, Campaign.year >= min((due.year for due in dues), default=0))
        .where(_is_delivered_or_waiting())
    )

    debtor_ids = {due.party_id for due in dues}
    copies: dict[int, dict[tuple[int, int], list[PastReminder]]] = {}  # by party id, then by year and mailing id
    for mailing_id, created_at, year, party_id, sent_on, state in session.execute(query):
        if party_id in debtor_ids:
            call = PastReminder(
                created_on=created_at.astimezone(zone).date(),
                sent_on=sent_on,
                is_sent_by_hand=state in MANUAL_SEND_STATES,
                mailing_id=mailing_id,
            )
            copies.setdefault(party_id, {}).setdefault((year, mailing_id), []).append(call)

    history = {}
    for due in dues:
        own = copies.get(due.party_id, {})
        calls = [_choose_first_copy(letters) for (year, _mailing_id), letters in own.items() if year >= due.year]
        # The campaign's date stands for the calls that were sent without the program.
        has_own_letter = any(year == due.year for year, _mailing_id in own)
        if due.last_sent_on and (due.invoice_sent_on or not has_own_letter):
            is_invoice = due.invoice_sent_on is not None
            calls.append(PastReminder(created_on=due.last_sent_on, sent_on=due.last_sent_on, is_invoice=is_invoice))
        history[due.id] = tuple(calls)
    return history


def _is_delivered_or_waiting() -> ColumnElement[bool]:
    replaced = select(Message.replaces_id).where(Message.replaces_id.is_not(None))
    return Message.state.not_in(UNDELIVERED_STATES | {MessageState.WITHDRAWN}) & Message.id.not_in(replaced)


def _choose_first_copy(letters: Collection[PastReminder]) -> PastReminder:
    """Return the copy of a letter that left first, so that an e-mail and its paper copy count once."""
    return min(letters, key=lambda letter: (letter.sent_on or date.max, letter.is_sent_by_hand))
