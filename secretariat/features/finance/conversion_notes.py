"""Tell the user what an upgrade did where the earlier books disagreed."""

from __future__ import annotations

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_money, format_short_date
from secretariat.features.association.queries import load_currency
from secretariat.features.finance.models import ConversionNote

_SENTENCES = {
    "opening_balance": N_("{subject}: the balance of {amount} on {date} was taken from your first statement."),
    "unexplained_line": N_(
        "The bank line “{subject}” of {date} ({amount}) has no explanation. It counts as sundry money to be identified."
    ),
    "cash_deposit": N_("“{subject}” of {date} ({amount}) is now a transfer with the cash box."),
    "unknown_transfer": N_(
        "“{subject}” of {date} ({amount}) was a transfer with an account that you had not named. It is now in “Other "
        "account”: rename it and give its opening balance."
    ),
}
"""Sentences by the codes that migrations store; they may use ``subject``, ``date`` and ``amount``."""


def load_conversion_notes(session: Session) -> list[str]:
    """Load the translated sentences that the user has not read yet, oldest first."""
    currency = load_currency(session)
    return [
        _(
            _SENTENCES[note.code],
            subject=note.subject,
            date=format_short_date(note.dated_on) if note.dated_on else "",
            amount=format_money(note.amount, currency),
        )
        for note in session.scalars(select(ConversionNote).where(~ConversionNote.is_read).order_by(ConversionNote.id))
    ]
