"""The page on which a general meeting reads a scale: its amounts, what it brings, a few examples. It names nobody."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date

from secretariat.base.dates import add_months
from secretariat.base.formats import NOTHING, date_text, money
from secretariat.base.i18n import _, ngettext
from secretariat.base.money import Currency, round_half_up
from secretariat.documents.letter_parts import Table
from secretariat.documents.letterhead import Letterhead
from secretariat.documents.tabled import Tabled
from secretariat.dues.commands import SaveScale
from secretariat.dues.phrases.scales import PRORATAS, against_text, change_text, left_out_texts, shares_texts, sums
from secretariat.dues.rules import Prorata, prorated
from secretariat.dues.rules.forecast import Forecast
from secretariat.dues.rules.reductions import ReductionKind, less
from secretariat.dues.rules.scales import ScaleLineRow, bracket_text


def scale_paper(head: Letterhead, scale: SaveScale, found: Forecast, currency: Currency, on: date, vote: str) -> Tabled:
    """``found`` is what ``scale`` would bring with the members of the day ``on``; ``vote`` says where its vote is."""
    titles, *lines, total = sums(found, currency.code)
    brought = Table(
        title=_("What it would bring"),
        titles=titles,
        rows=tuple(lines),
        total=total,
        figures=frozenset(range(1, len(titles))),
    )
    examples = Table(
        title=_("Examples"),
        titles=(_("For"), _("Amount")),
        figures=frozenset({1}),
        rows=tuple(_examples(scale, found, currency)),
    )
    compared = f"{change_text(found.total.change, currency.code)} {against_text(found)}"
    return Tabled(
        letterhead=head,
        title=scale.name,
        facts=tuple(
            filter(
                None,
                (
                    " · ".join(filter(None, (_("In force from {day}", day=date_text(scale.effective_on)), vote))),
                    _("Who joins during the year pays: {how}", how=_(PRORATAS[scale.prorata]).lower()),
                ),
            )
        ),
        tables=(_amounts(found, currency), *_reductions(found, currency), brought, *[examples] * bool(examples.rows)),
        closing=(
            *(
                [_("In all: {change}. Members: {shares}.", change=compared, shares=", ".join(shares_texts(found)))]
                if found.former
                else []
            ),
            _("Computed with the members and the headcounts known on {day}, for a whole year.", day=date_text(on)),
            *left_out_texts(found),
            *_undated(found),
        ),
    )


def _undated(found: Forecast) -> Iterator[str]:
    if found.undated and any(rule.is_applied and rule.kind is ReductionKind.YOUNG for rule in found.tariff.reductions):
        yield ngettext(
            "The founding day of {count} member is not known: it is counted as not young.",
            "The founding days of {count} members are not known: they are counted as not young.",
            found.undated,
        )


def _line_name(line: ScaleLineRow) -> str:
    if line.is_flat:
        return line.category
    if line.to_headcount is None:
        return _("{category}, {count} employees and more", category=line.category, count=line.from_headcount)
    return _("{category}, {bracket} employees", category=line.category, bracket=bracket_text(line.bracket))


def _amounts(found: Forecast, currency: Currency) -> Table:
    def before(line: ScaleLineRow) -> tuple[str, ...]:
        """What the smallest members of a bracket paid."""
        if found.former is None:
            return ()
        own = (each for each in found.former.lines if each.category_id == line.category_id)
        same = [each for each in own if each.from_headcount <= line.from_headcount]
        return (money(same[-1].amount, currency) if same else NOTHING,)

    titles = (_("Category"), _("Members"), *(each.label for each in (found.former, found.tariff) if each))
    return Table(
        title=_("Yearly dues"),
        titles=titles,
        figures=frozenset(range(1, len(titles))),
        rows=tuple(
            (_line_name(line), str(effect.count or NOTHING), *before(line), money(line.amount, currency))
            for line, effect in zip(found.tariff.lines, found.lines, strict=True)
        ),
    )


def _reductions(found: Forecast, currency: Currency) -> Iterator[Table]:
    rows = tuple(
        (rule.name, str(effect.count or NOTHING), money(effect.after or None, currency))
        for rule, effect in zip(found.tariff.reductions, found.rules, strict=True)
        if rule.is_applied
    )
    if rows:
        titles = (_("The strongest applies, never two at once"), _("Members"), found.tariff.label)
        yield Table(title=_("Reductions"), titles=titles, rows=rows, figures=frozenset({1, 2}))


def _examples(scale: SaveScale, found: Forecast, currency: Currency) -> Iterator[tuple[str, str]]:
    """The line that most members are in: as it is, with the strongest reduction, and joined half way."""
    paying = [(effect.count, line) for line, effect in zip(scale.lines, found.lines, strict=True) if line.amount]
    if not paying:
        return
    line = max(paying, key=lambda each: each[0])[1]
    staff = ngettext("{count} employee", "{count} employees", line.to_headcount or line.from_headcount)
    who = line.category if line.is_flat else f"{line.category}, {staff}"
    yield who, money(line.amount, currency)
    if rule := max((each for each in scale.reductions if each.is_applied), key=lambda one: one.percent, default=None):
        yield f"{who} · {rule.name}", money(round_half_up(less(line.amount, rule.percent), currency), currency)
    if scale.prorata is not Prorata.NONE:
        first = found.tariff.starts_on
        joined, last = add_months(first, 6), date.fromordinal(add_months(first, 12).toordinal() - 1)
        amount = prorated(line.amount, scale.prorata, joined, first, last, currency)
        yield _("{who} · joins on {day}", who=who, day=date_text(joined)), money(amount, currency)
