"""Build the home page's card that shows the share of dues collected."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    NOTHING,
    format_money,
    format_percent,
    join_details,
)
from secretariat.core.routes import DuesRoute
from secretariat.features.dues.rows.season_list import SeasonTotals
from secretariat.hookspecs.dashboard import (
    ChartShare,
    KeyFigure,
    ShareChart,
)


def format_renewal_count(totals: SeasonTotals) -> str:
    return ngettext("{count} member to renew", "{count} members to renew", totals.expected.count)


def format_with_lapsed(text: str, totals: SeasonTotals) -> str:
    """Complete a text that gives the expected total with the part from those who missed the season before."""
    if not totals.lapsed.count:
        return text
    return ngettext(
        "{expected}, including {amount} from {count} member not enrolled the season before",
        "{expected}, including {amount} from {count} members not enrolled the season before",
        totals.lapsed.count,
        expected=text,
        amount=format_money(totals.lapsed.amount, totals.currency),
    )


def build_dues_figure(totals: SeasonTotals, *, has_calls: bool) -> KeyFigure:
    """Build the card that shows how much of a season's dues is collected."""
    figures = totals.figures
    currency = totals.currency

    if not figures.called.count:
        sentence = _("No dues have been requested yet")
        if totals.expected.count and not has_calls:
            sentence = format_renewal_count(totals)
        chart = ShareChart(total=1, description=sentence)
        return KeyFigure(title=_("Dues"), figure=NOTHING, sentence=sentence, chart=chart, route=DuesRoute())

    sentence = _(
        "{collected} of {called}",
        collected=format_money(totals.received, currency),
        called=format_money(totals.asked, currency),
    )
    if totals.advances:
        sentence = _("{text} (+ {amount} in advance)", text=sentence, amount=format_money(totals.advances, currency))
    elif totals.credit and not has_calls:
        sentence = _("{text} (+ {amount} of credit)", text=sentence, amount=format_money(totals.credit, currency))

    late = figures.late.amount
    if has_calls and late:
        remainder = _("{amount} late", amount=format_money(late, currency))
    elif has_calls:
        remainder = _("{amount} to come", amount=format_money(totals.owed, currency))
    elif totals.owed:
        remainder = _("{amount} left to pay", amount=format_money(totals.owed, currency))
    else:
        remainder = ""

    shares = [
        ChartShare(value=float(totals.received), token="ok_fill"),
        ChartShare(value=float(figures.to_come.amount), token="info_fill", text="" if late else remainder),
        ChartShare(value=float(late), token="bad_fill", text=remainder if late else ""),
    ]
    figure = format_percent(figures.share)
    if totals.expected.amount and not has_calls:
        # A percentage would leave out those who have yet to renew: 100 % with a few members back.
        figure = format_money(totals.received, currency)
        expected = _("{amount} expected", amount=format_money(totals.expected.amount, currency))
        shares.append(ChartShare(value=float(totals.expected.amount), token="neutral_fill", text=expected))

    return KeyFigure(
        title=_("Dues {year}", year=totals.label),
        figure=figure,
        sentence=sentence,
        chart=ShareChart(shares=tuple(shares), description=join_details(sentence, remainder)),
        route=DuesRoute(),
    )
