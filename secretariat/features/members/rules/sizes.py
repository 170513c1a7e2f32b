"""Define the dated figures that measure an organisation's size, by which a scale may go (COT-2)."""

from __future__ import annotations

from typing import TypeVar

from secretariat.core.i18n import N_, TextChoices, _, ngettext
from secretariat.core.locale_formatting import NO_BREAK, format_number
from secretariat.core.money import Currency

T = TypeVar("T")


class SizeMeasure(TextChoices):
    """A measure of size. Its value is also the key of its field in forms, commands and imports."""

    HEADCOUNT = "headcount", N_("Headcount")
    TURNOVER = "turnover", N_("Turnover")  # yearly, in whole euros or francs

    @property
    def date_key(self) -> str:
        """Return the key of the field that dates a figure."""
        return f"{self.value}_on"

    @property
    def largest(self) -> int:
        return self.pick(10_000_000, 999_999_999_999)

    @property
    def date_label(self) -> str:
        return self.pick(_("Headcount on"), _("Turnover on"))

    @property
    def noun(self) -> str:
        """Return the translated name for the middle of a sentence, without an article."""
        return _(self.label).lower()

    def pick(self, headcount: T, turnover: T) -> T:
        """Return the one of two values that is for this measure."""
        return turnover if self is SizeMeasure.TURNOVER else headcount

    def format_size(self, size: int, currency: Currency) -> str:
        """Format a figure with its unit: « 12 salariés », « 850 000 € »."""
        if self is SizeMeasure.TURNOVER:
            return f"{format_number(size)}{NO_BREAK}{currency.symbol}"
        return ngettext("{count} employee", "{count} employees", size)
