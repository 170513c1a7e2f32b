"""Define the meanings of the cells that say whether and how somebody has paid."""

from __future__ import annotations

import re

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import NO_WORDS, split_words
from secretariat.features.dues.importing.understanding.payment_cells import parse_means
from secretariat.features.events.rules.participant_import.deciding_values import (
    PAID_PATTERN,
    Participation,
    build_meaning_test,
)
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.money_titles import is_instalment_title, is_voucher_title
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


def find_methods(text: str) -> set[PaymentMethod]:
    """Return the means of payment that a text names."""
    return {METHODS_BY_WORD[word] for word in split_words(text) if word in METHODS_BY_WORD}


def find_titled_method(header: str) -> PaymentMethod | None:
    """Return the one means of payment that the title of a column of amounts names."""
    if is_instalment_title(header):
        return parse_means(header).method
    methods = find_methods(header)
    return methods.pop() if len(methods) == 1 and not is_voucher_title(header) else None


def is_payment_mark(cell: str) -> bool:
    """Return whether a cell says in words that somebody has paid, or has not."""
    return read_choice(0, cell, PAYMENT_CHOICES, {}) is not None
