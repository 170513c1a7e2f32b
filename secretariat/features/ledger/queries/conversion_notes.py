"""Word what an upgrade did where the earlier books disagreed."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.association.queries import load_currency
from secretariat.features.ledger.models import ConversionNote

_SENTENCES = {
    "tickets_booked": N_("Payments noted on registrations to events ({amount}) are now in your accounts."),
    "tickets_outside": N_(
        "Some payments noted on registrations ({amount}) count for their event only, not in your accounts. Their "
        "period is locked, or they may already be in a bank line."
    ),
    "tickets_unpaid": N_(
        "“{subject}” ({date}): no payment was noted for the places, so {amount} now show as owed. Note the payments, "
        "or change the price of each registration."
    ),
    "grant_payment_added": N_("The subsidy of {amount} from {subject}, received on {date}, was added to the bank."),
    "grant_payment_linked": N_("The subsidy of {amount} from {subject} was recognised in the bank line of {date}."),
    "grant_payment_memo": N_(
        "The subsidy of {amount} from {subject}, received on {date}, still shows in “Subsidies”. It was not added to "
        "the accounts, which are locked or may have it already."
    ),
    "grant_given_up": N_("{subject}: since the last payment, of {date}, {amount} are no longer awaited."),
    "grant_still_awaited": N_(
        "{subject}: {amount} that were granted are not noted as received. Note the advance, or correct the amount."
    ),
    "grant_expense_linked": N_("The expense “{subject}” ({amount}) was recognised in the bank line of {date}."),
    "grant_expense_memo": N_(
        "The expense “{subject}” of {amount} still counts for its subsidies. It was not added to the accounts, which "
        "may have it already."
    ),
    "advance_dues": N_(
        "Dues paid before their year started ({amount}) now count as income of that year. Locked periods have not "
        "changed."
    ),
    "opening_balance": N_("{subject}: the balance of {amount} on {date} was taken from your first statement."),
    "unexplained_line": N_(
        "The bank line “{subject}” of {date} ({amount}) had no explanation when its period was locked. It stays there "
        "as money to be identified, and its explanation counts after the lock."
    ),
    "cash_deposit": N_("“{subject}” of {date} ({amount}) is now a transfer with the cash box."),
    "unknown_transfers": N_(
        "Your internal transfers did not name the other account. Their total, {amount}, is in the account “Internal "
        "transfers”: rename it, or move the money to the right account."
    ),
}
"""Sentences by the codes that migrations store; they may use ``subject``, ``date`` and ``amount``."""


def load_conversion_notes(session: Session) -> list[str]:
    """Load the sentences about the accounts that the user has not read yet, oldest first."""
    currency = load_currency(session)
    return [
        _(
            _SENTENCES[note.code],
            subject=note.subject,
            date=format_short_date(note.dated_on) if note.dated_on else "",
            amount=format_money(note.amount, currency),
        )
        for note in session.scalars(select(ConversionNote).where(~ConversionNote.is_read).order_by(ConversionNote.id))
        if note.code in _SENTENCES
    ]
