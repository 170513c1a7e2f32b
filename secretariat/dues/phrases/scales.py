"""What a scale would bring, in words: the same on the screen and on the page for the general meeting."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from decimal import Decimal

from secretariat.base.formats import NOTHING, money, percent
from secretariat.base.i18n import N_, _, ngettext, pgettext
from secretariat.dues.phrases import signed_money
from secretariat.dues.rows.scales import ForecastSheet
from secretariat.dues.rules import Prorata
from secretariat.dues.rules.forecast import Effect, Forecast
from secretariat.dues.rules.scales import bracket_text

PRORATAS: Mapping[Prorata, str] = {
    Prorata.NONE: N_("The whole year, whatever the day of joining"),
    Prorata.MONTH: N_("By month, the month of joining included"),
    Prorata.QUARTER: N_("By quarter, the quarter of joining included"),
    Prorata.DAY: N_("By day, the day of joining included"),
}


def members_text(count: int) -> str:
    return ngettext("{count} member", "{count} members", count)


def change_text(change: Decimal, currency: str) -> str:
    """« +1 200,00 € », « inchangé »."""
    return signed_money(change, currency) if change else pgettext("amount", "unchanged")


def against_text(found: Forecast) -> str:
    """« par rapport à 2027, soit +2,5 % »; nothing for a first scale."""
    if found.former is None:
        return ""
    if not (found.total.before and found.total.change):
        return _("against {year}", year=found.former.label)
    share = found.total.change / found.total.before
    return _("against {year}, that is {share}", year=found.former.label, share="+" * (share > 0) + percent(share))


def shares_texts(found: Forecast) -> tuple[str, str, str]:
    """« 97 paient plus », « 68 pareil », « 11 moins »."""
    more, same, fewer = found.shares
    return (
        ngettext("{count} pays more", "{count} pay more", more),
        _("{count} the same", count=same),
        _("{count} less", count=fewer),
    )


def sums(found: Forecast, currency: str) -> list[tuple[str, ...]]:
    """A title and the years, then each category, the reductions and the total, with what they come to in each year."""

    def said(name: str, effect: Effect) -> tuple[str, ...]:
        amounts = (effect.before, effect.after) if found.former else (effect.after,)
        return (name, *(money(amount, currency) if amount else NOTHING for amount in amounts))

    taken_off = found.reductions
    return [
        (_("By category"), *(each.label for each in (found.former, found.tariff) if each)),
        *(said(name, effect) for name, effect in found.categories.items()),
        *([said(_("Reductions"), taken_off)] if taken_off.before or taken_off.after else []),
        said(members_text(found.total.count), found.total),
    ]


def basis_text(sheet: ForecastSheet) -> str:
    """Why the year before is not the figure of its campaign; nothing where it is."""
    found, called = sheet.forecast, sheet.called_before
    if found.former is None or called is None or called == found.total.before:
        return ""
    return _(
        "The members of today, for a whole year. The call of {year} came to {amount}.",
        year=found.former.label,
        amount=money(called, sheet.currency),
    )


def left_out_texts(found: Forecast) -> Iterator[str]:
    """Whom the figures do not count, and why."""
    untyped = {
        f"{line.category} {bracket_text(line.bracket)}".strip(): effect.count
        for line, effect in zip(found.tariff.lines, found.lines, strict=True)
        if line.amount < 0 and effect.count
    }
    for name, count in (*untyped.items(), *found.without_line.items()):
        yield ngettext(
            "Without the member of “{line}”: its amount is missing.",
            "Without the {count} members of “{line}”: their amount is missing.",
            count,
            line=name,
        )
    if count := found.without_headcount:
        yield ngettext(
            "Without {count} member whose headcount is not known.",
            "Without {count} members whose headcount is not known.",
            count,
        )
