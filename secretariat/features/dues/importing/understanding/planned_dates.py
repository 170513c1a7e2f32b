"""Read the month or day that a list gives an instalment, as in « Chq 3 (à encaisser en février) »."""

import re
from dataclasses import replace
from datetime import date

from secretariat.core.date_arithmetic import add_months
from secretariat.core.date_parsing import DateTense, parse_date
from secretariat.core.errors import UserError
from secretariat.core.text_normalization import normalize
from secretariat.features.dues.importing.understanding.column_years import EARLY_RENEWAL
from secretariat.features.dues.importing.understanding.dues_entries import ParsedDuesEntry
from secretariat.features.ledger.rules.kinds import PaymentMethod

_MONTH = re.compile(
    r"(?:\b(?P<day>\d\d|(?<=\ble )\d) )?"  # a lone digit is the rank of the cheque
    r"\b(?P<month>janv?|janvier|fevr?|fevrier|mars|avr|avril|mai|juin|juil|juillet|aout|sept?|septembre|oct|octobre"
    r"|nov|novembre|dec|decembre)\b\.?(?: (?P<year>20\d\d))?"
)
# The month needs two digits, since « 1/3 » is the first of three.
_DAY = re.compile(r"\b(?P<day>\d\d?)/(?P<month>0\d|1[012])(?:/(?P<year>\d\d|20\d\d))?\b")
_TO_DEPOSIT = re.compile(r"\ba (?:encaisser|deposer)\b")


def remove_date_words(words: str) -> str:
    """Return the normalized words beside an amount without those such as « a encaisser en fevrier »."""
    return _MONTH.sub("", _TO_DEPOSIT.sub("", words)) if _MONTH.search(words) else words


class PlannedDates:
    """Date the instalments of the season that begins on ``starts_on``."""

    def __init__(self, starts_on: date, today: date) -> None:
        self._starts_on = starts_on
        self._today = today

    def is_too_early(self, day: date | None) -> bool:
        """Return whether a day comes before even the early renewals of the season."""
        return day is not None and day < self._starts_on - EARLY_RENEWAL

    def apply(self, entry: ParsedDuesEntry, text: str, *, may_be_early: bool = True) -> ParsedDuesEntry:
        """Give a payment the date in a title or a cell, unless it has one. A cheque for a later day is held.

        With ``may_be_early``, « juin » is the June before the season, rather than one still to come.
        """
        words = normalize(text)
        is_to_deposit = bool(_TO_DEPOSIT.search(words))
        day = self._find_day(words, may_be_early=may_be_early and not is_to_deposit)
        if day is None or entry.planned_on:
            return entry

        if is_to_deposit and entry.method is PaymentMethod.UNKNOWN and not entry.other_means:
            entry = replace(entry, method=PaymentMethod.CHEQUE)

        is_to_come = day > self._today or (is_to_deposit and day >= self._today.replace(day=1))
        if not is_to_come:
            return entry if entry.paid_on else replace(entry, planned_on=day)
        if entry.method in (PaymentMethod.TRANSFER, PaymentMethod.DEBIT) and entry.paid_on is None:  # only promised
            return replace(entry, is_paid=False, columns=(), unclear=text)
        if entry.method is not PaymentMethod.CHEQUE:
            return entry

        if entry.paid_on == add_months(day, -12):  # the same « 15/02 », read as a past date
            entry = replace(entry, paid_on=None)
        return replace(entry, planned_on=day, is_held=True)

    def _find_day(self, text: str, *, may_be_early: bool) -> date | None:
        """Return the only date of a normalized text, or None. A month gives its first day."""
        found = _DAY.findall(text) + _MONTH.findall(text)
        if len(found) != 1:
            return None

        number, month, year = found[0]
        separator = "/" if month.isdecimal() else " "
        written = separator.join((number or "1", month, year or str(self._starts_on.year)))
        try:
            day = parse_date(written, DateTense.EITHER, self._today)
        except UserError:
            return None
        if year:
            return day

        if day < self._starts_on:
            day = add_months(day, 12)
        earlier = add_months(day, -12)
        if may_be_early and day > self._today and earlier >= self._starts_on - EARLY_RENEWAL:
            return earlier
        return day
