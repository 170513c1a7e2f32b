"""A year's figures as papers: the report for the assembly, the portrait for the press and the region."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.association.printing import letterhead
from secretariat.association.rows import AssociationSheet
from secretariat.base import formats
from secretariat.base.i18n import N_, _
from secretariat.documents.year_parts import Bar, Chart, Fact, Facts, Part, Stack, Tile
from secretariat.documents.year_report import Chapter, YearReport
from secretariat.reports import phrases
from secretariat.reports.rows import Figure, Report
from secretariat.reports.rules import FACTS, Card

_CHAPTERS = (
    ("", (Card.KINDS, Card.AREAS, Card.COMERS)),
    (N_("The members"), (Card.MEMBERS, Card.YEARS, Card.CATEGORIES)),
    (N_("The territory and the firms"), (Card.PLACES, Card.JOBS, Card.SIZES, Card.DOMAINS)),
    (N_("The events"), (Card.MONTHS, Card.AUDIENCE, Card.FIRMS)),
    (N_("The bodies and the network"), (Card.BODIES, Card.MEETINGS, Card.NETWORK)),
    (N_("The money"), (Card.MONEY, Card.DUES, Card.FUNDERS)),
)
_TILES = {
    "members": N_("Members"),
    "jobs": N_("jobs"),
    "events": N_("events"),
    "participations": N_("participations"),
    "came": N_("members who came"),
    "hours": N_("given without pay"),
}
_MOST = {Card.FIRMS: 5, Card.DOMAINS: 10}
_IN_PORTRAIT = {Card.PLACES: 5, Card.DOMAINS: 5, Card.KINDS: 5}


def whole_report(report: Report, association: AssociationSheet, logo: bytes | None) -> YearReport:
    """A page for each chapter that has something to say."""
    chapters = []
    for title, cards in _CHAPTERS:
        shown = [card for card in cards if report.of(card)]
        told = [report.of(card)[0] for card in shown if card not in FACTS]
        in_tables = {each.indicator.definition for card in shown if card in FACTS for each in report.of(card)}
        told = [each for each in told if each.indicator.definition not in in_tables]
        heading = N_("The territory") if shown == [Card.PLACES] else title
        if shown or not title:
            chapters.append(
                Chapter(
                    title=_(heading) if heading else "",
                    parts=tuple(_part(report, card, _MOST.get(card)) for card in shown),
                    foot=_definitions(told if title else (*_tiled(report), *told)),
                )
            )
    assembly = report.assembly_on and _("Assembly of {day}", day=formats.date_text(report.assembly_on))
    return YearReport(
        letterhead=letterhead(association, logo),
        title=_("Activity report {year}", year=phrases.period_name(report)),
        year=report.label,
        occasion=assembly or ("" if report.frozen_on else _("Draft")),
        lead=() if report.figures else (phrases.no_figures_text(report),),
        tiles=_tiles(report),
        chapters=tuple(chapters),
        standing=_standing(report),
    )


def portrait(report: Report, association: AssociationSheet, logo: bytes | None) -> YearReport:
    """One page that names nobody: what the association is for, its figures, where its members are, what they do."""
    parts = tuple(_part(report, card, most, is_said=False) for card, most in _IN_PORTRAIT.items() if report.of(card))
    members = report.sentences.get(Card.MEMBERS)
    reach = (
        association.email,
        formats.phone(association.phone) if association.phone else "",
        association.website.removeprefix("https://"),
    )
    return YearReport(
        letterhead=letterhead(association, logo),
        title=_("The network in {year}", year=phrases.period_name(report)),
        year=report.label,
        occasion=_("Portrait in figures"),
        lead=tuple(filter(None, (association.purpose, members and members.text, phrases.no_figures_text(report)))),
        tiles=_tiles(report),
        chapters=(Chapter(title="", parts=parts, foot=_definitions(_tiled(report)[:4])),),
        standing=_standing(report),
        contact=_("To learn more: {contact}", contact=" · ".join(filter(None, reach))) if any(reach) else "",
        is_one_page=True,
    )


def _standing(report: Report) -> str:
    same_days = (
        ""
        if report.is_whole or not report.has_comparison
        else _("Compared with the same days of {year}.", year=report.compared_label)
    )
    return " ".join(filter(None, (f"{phrases.period_text(report)}.", same_days, phrases.standing_text(report))))


def _tiled(report: Report) -> list[Figure]:
    """An association that notes no hours, or whose members employ nobody, prints no zero for them."""
    return [each for each in report.of(Card.HEAD) if each.value or each.key in ("members", "events")]


def _tiles(report: Report) -> tuple[Tile, ...]:
    return tuple(
        Tile(phrases.large_text(report, each), _(_TILES[each.key]).lower(), phrases.before_sentence(report, each))
        for each in _tiled(report)
    )


def _definitions(figures: Iterable[Figure]) -> str:
    found = dict.fromkeys(_(figure.indicator.definition) for figure in figures)
    return " ".join((_("Definitions."), *found)) if found else ""


def _part(report: Report, card: Card, most: int | None, *, is_said: bool = True) -> Part:
    figures, title = report.of(card), phrases.card_title(report, card)
    sentence = report.sentences[card].text if is_said and card in report.sentences else ""
    compared = report.compared_label if any(figure.before is not None for figure in figures) else ""
    if card is Card.COMERS:
        parts = tuple((each.value, f"{formats.number(each.value)} {each.name}") for each in figures)
        return Stack(title=title, parts=parts, sentence=sentence)
    if card in FACTS:
        facts = tuple(
            Fact(
                phrases.label_of(report, each),
                _(each.indicator.definition),
                phrases.value_text(report, each),
                phrases.before_text(report, each),
            )
            for each in figures
        )
        return Facts(title=title, years=(report.label, compared), facts=facts, sentence=sentence)
    bars = [
        Bar(each.name, aside, each.value, each.before, phrases.value_text(report, each), phrases.change_text(each))
        for each, aside in zip(figures, phrases.asides(card, figures), strict=True)
        if card is not Card.FIRMS or (report.names_firms and each.value and each.key not in report.persons)
    ]
    if most is not None and len(bars) > most:
        title = _("{title}: the first {most} of {count}", title=title, most=most, count=len(figures))
    headings = (title, phrases.aside_title(card), _(figures[0].indicator.label), _("Change (%)"))
    years = (report.label, compared) if compared else None
    return Chart(title=title, headings=headings, years=years, bars=tuple(bars[:most]), sentence=sentence)
