"""What may be asked of the accounts."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date

from secretariat.base.errors import Invalid, Refusal
from secretariat.base.fields import FieldCheck
from secretariat.base.i18n import N_
from secretariat.books.rules.chart import Account
from secretariat.books.rules.periods import Span


@dataclass(frozen=True, slots=True, kw_only=True)
class Unlock:
    """Open the accounts again from a day on, with the reason; every lock that holds that day is lifted."""

    first_on: date
    reason: str

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze("reason")
        check.require("reason", N_("Say why: the reason stays in the history."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class NumberAccounts:
    """Give these accounts their numbers. Raises ``Invalid``, each refusal under the usual number of its account."""

    numbers: Mapping[Account, str]
    over: Mapping[Account, str] | None = None  # as they were shown

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        numbers = {account: "".join(number.split()).upper() for account, number in self.numbers.items()}
        object.__setattr__(self, "numbers", numbers)
        for account, number in numbers.items():
            if not re.fullmatch(r"[1-8][0-9]{2}[0-9A-Z]{0,10}", number):  # FEC-3
                check.refuse(account.value, N_("Begin with three digits, as in {usual}."), usual=account.value)
        check.finish()


def chosen_span(first_on: date, last_on: date) -> Span:
    """The period between two days that were typed. Raises ``Invalid``."""
    if last_on < first_on:
        raise Invalid({"last_on": Refusal(N_("The period ends before it begins: correct one of the two days."))})
    return Span(first_on, last_on)
