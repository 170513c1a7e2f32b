"""Declare the fields of a bank statement that is a table."""

from __future__ import annotations

from collections.abc import Collection

from secretariat.core.i18n import N_
from secretariat.formats.statements import bank_keywords as words
from secretariat.formats.statements.cell_parsing import is_date_cell
from secretariat.formats.statements.order_texts import TICKET
from secretariat.importing.cells import is_amount, is_email, is_iban
from secretariat.importing.fields import ImportField


def _sort(keywords: Collection[str]) -> tuple[str, ...]:
    return tuple(sorted(keywords))


STATEMENT_FIELDS = (
    ImportField(key="day", title=N_("Date"), headers=("date",), shape=is_date_cell, proof=is_date_cell),
    ImportField(
        key="text",
        title=N_("Label"),
        headers=_sort(words.TEXT),
        excluded_words=_sort(words.NOT_DESCRIPTION | words.ACCOUNT),
        is_repeatable=True,
    ),
    ImportField(key="amount", title=N_("Amount"), headers=_sort(words.AMOUNT), shape=is_amount),
    ImportField(key="debit", title=N_("Money spent"), headers=_sort(words.OUT), shape=is_amount),
    ImportField(key="credit", title=N_("Money received"), headers=_sort(words.IN), shape=is_amount),
    ImportField(key="balance", title=N_("Account balance"), headers=_sort(words.BALANCE), shape=is_amount),
    ImportField(key="fee", title=N_("Bank fees"), shape=is_amount),
    ImportField(key="value_day", title=N_("Value date"), shape=is_date_cell),
    ImportField(
        key="payer",
        title=N_("Payer or payee"),
        headers=_sort(words.COUNTERPARTY),
        excluded_words=("don", "pay"),  # not abbreviations
        is_repeatable=True,
    ),
    ImportField(key="reference", title=N_("Reference"), headers=_sort(words.REFERENCE)),
    ImportField(key="iban", title=N_("IBAN"), shape=is_iban, proof=is_iban),
    ImportField(key="email", title=N_("E-mail"), shape=is_email, proof=is_email),
)
"""The fields that the user may point at."""

STATEMENT_HINTS = (
    ImportField(key="account", title=N_("Account"), headers=_sort(words.ACCOUNT)),
    ImportField(
        key="ticket",
        title=N_("Ticket number"),
        headers=tuple(f"{TICKET} {word}" for word in ("n", *_sort(words.REFERENCE))),
    ),
    ImportField(key="campaign_type", title=N_("Type of campaign"), headers=("type de campagne",)),
    ImportField(key="extra_gift", title=N_("Extra gift"), headers=("don supplementaire",)),
)
"""The fields that only a header gives."""
