"""Format a member's discount and her answer about image rights."""

from datetime import date
from fractions import Fraction

from secretariat.core.i18n import _
from secretariat.core.locale_formatting import format_money, format_percent, format_year_containing
from secretariat.core.money import Currency
from secretariat.features.association.rules.statutory_dates import MembershipPeriod
from secretariat.features.members.rules.discounts import Discount


def format_discount(discount: Discount | None, currency: Currency | str, season: MembershipPeriod | None = None) -> str:
    """Format a discount as « 10 % » or « 20,00 € (étudiante, 2026-2027 seulement) »; None gives an empty text.

    Its only season is mentioned if a ``season`` is given: any one shows how the association names them.
    """
    if discount is None:
        return ""

    details = [discount.reason] if discount.reason else []
    if discount.year is not None and season is not None:
        details.append(format_only_season(discount.year, season))
    size = format_discount_size(discount, currency)
    return f"{size} ({', '.join(details)})" if details else size


def format_discount_size(discount: Discount, currency: Currency | str) -> str:
    """Format a discount's percentage or amount alone."""
    if discount.percent is not None:
        return format_percent(Fraction(discount.percent, 100))
    return format_money(discount.amount, currency)


def format_only_season(year: int, season: MembershipPeriod) -> str:
    """Return « 2026-2027 seulement » for the season that starts in ``year``, in the same month as ``season``."""
    month = season.starts_on.month
    return _("{season} only", season=format_year_containing(date(year, month, 1), month))


def format_image_answer(accepts: bool | None) -> str:
    """Format a member's answer about image rights; None means that she gave none."""
    if accepts is None:
        return _("No answer about photos")
    return _("Photos allowed") if accepts else _("Photos refused")
