"""Define the meanings of the cells that say whether and how somebody has paid."""

from __future__ import annotations

import re

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import NO_WORDS
from secretariat.features.events.rules.participant_import.deciding_values import (
    PAID_PATTERN,
    Participation,
    build_meaning_test,
)
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.importing.values import ValueChoice, normalize_value, read_choice

METHODS_BY_WORD = {
    "carte": PaymentMethod.CARD,
    "cb": PaymentMethod.CARD,
    "card": PaymentMethod.CARD,
    "cheque": PaymentMethod.CHEQUE,
    "chq": PaymentMethod.CHEQUE,
    "check": PaymentMethod.CHEQUE,
    "especes": PaymentMethod.CASH,
    "espece": PaymentMethod.CASH,
    "cash": PaymentMethod.CASH,
    "virement": PaymentMethod.TRANSFER,
    "transfer": PaymentMethod.TRANSFER,
}
_PAYMENT_WORDS = "|".join((*METHODS_BY_WORD, PAID_PATTERN, "oui|yes|ok|recu"))
# A number is a date or that of a cheque. « Payé 10 » may be part of the price, and is asked about.
_DETAILS = r"e|par|en|bancaire|(?:le|n)(?: \d+)+|\d{5,}"
_SETTLED = re.compile(rf"[xo✓✔☑✅]|vrai|true|(?:{_PAYMENT_WORDS})(?: (?:{_PAYMENT_WORDS}|{_DETAILS}))*")
_UNSETTLED = NO_WORDS | {"", "-", "☐", "pas encore", "en attente", "pending"}
PAID = ValueChoice("paid", N_("Has paid"), test=lambda cell: _SETTLED.fullmatch(normalize_value(cell)))
PAYMENT_CHOICES = (
    PAID,
    ValueChoice("unpaid", N_("Has not paid"), _UNSETTLED, test=build_meaning_test(Participation.UNPAID)),
)
BALANCE_CHOICES = tuple(ValueChoice(choice.key, choice.title) for choice in PAYMENT_CHOICES)


def is_payment_mark(cell: str) -> bool:
    """Return whether a cell says in words that somebody has paid, or has not."""
    return read_choice(0, cell, PAYMENT_CHOICES, {}) is not None
