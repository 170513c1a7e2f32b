"""Build the page of a member's yearly summary, never comparing members."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from functools import cache

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import add_months
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_duration
from secretariat.core.text_normalization import split_words
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.rows import Stationery
from secretariat.features.reports.pdf.member_year_summary import (
    MAX_COST_ROWS,
    MAX_KIND_ROWS,
    MAX_NAME_ROWS,
    YearSummaryPage,
    YearSummaryTexts,
)
from secretariat.features.reports.rows.member_year_summary import (
    AllMembersYear,
    MemberEventVisit,
    MemberYear,
    OpenEvent,
)
from secretariat.features.reports.text import member_year_summary as summary_text

_MAX_LISTED_VISITS, _MAX_SUGGESTED_EVENTS = 3, 3
_MIN_NOTABLE_SAVING = {"EUR": Decimal(30), "XPF": Decimal(3580)}
_domain_search_key = cache(lambda domain: f" {' '.join(split_words(domain))} ")


def build_summary_labels(year: AllMembersYear, stationery: Stationery) -> YearSummaryTexts:
    """Build the letterhead and labels shared by all members' yearly summaries."""
    signer = next((signatory for signatory in stationery.signatories if signatory.is_default), None)
    return YearSummaryTexts(
        letterhead=build_letterhead(stationery.association, stationery.logo),
        title=_("Your year with us"),
        year=summary_text.format_span_years(year.span),
        months=tuple(locale_formatting.format_short_month(add_months(year.span.first_on, rank)) for rank in range(12)),
        people_title=_("Who came from your side"),
        costs_title=_("What it cost you"),
        cost_columns=(pgettext("who pays", "you"), pgettext("who pays", "a guest")),
        correction=_("A mistake, a visit left out? Answer this letter and we will correct it."),
        signer=summary_text.format_signer_with_title(signer.name, signer.title)
        if signer
        else stationery.association.name,
    )


def build_member_year_page(member: MemberYear, year: AllMembersYear, stationery: Stationery) -> YearSummaryPage:
    """Build one member's yearly summary; a member who attended nothing gets a short one."""
    visits, association = member.visits, stationery.association
    coming, remark = _suggest_events(member, year.coming)
    years = {event.starts_at.year for event in coming}
    reference = (
        _("as of {date}", date=locale_formatting.format_day_month(year.today))
        if year.today < year.span.last_on
        else "",
        _("Member no. {number}", number=member.number) if member.number else "",
    )
    page = YearSummaryPage(
        reference=" · ".join(filter(None, reference)),
        sentence=summary_text.format_summary_opening(member, year.span),
        title=_("{name}, your first year with us", name=member.name)
        if member.is_first_year
        else _("{name}, your year with us", name=member.name),
        coming_title=_("In {year}, for you", year=str(min(years))) if len(years) == 1 else _("Soon, for you"),
        coming_remark=remark,
        coming=tuple(
            (summary_text.format_weekday_and_time(event.starts_at), ", ".join(filter(None, (event.title, event.city))))
            for event in coming
        ),
    )
    if not visits:
        return replace(page, call=summary_text.format_contact_invitation(stationery))
    kinds, first_month = _group_visits(visits), year.span.first_on.month
    costs, costs_remark = _build_cost_table(kinds, member.dues, association.currency)
    page = replace(
        page,
        figures=_build_key_figures(member),
        costs=costs,
        costs_remark=costs_remark,
        people=() if member.is_person else _count_visits_by_person(visits),
    )
    if len(visits) <= _MAX_LISTED_VISITS:
        events = Counter((visit.event_id, visit.on, visit.title) for visit in visits)
        listed = tuple((locale_formatting.format_date(on), title, count) for (_id, on, title), count in events.items())
        return replace(page, events_title=_("Your gatherings"), events=listed)
    rows = [(summary_text.format_visit_group_name(group), group) for group in kinds[:MAX_KIND_ROWS]]
    if others := [visit for group in kinds[MAX_KIND_ROWS:] for visit in group]:
        rows.append((pgettext("gatherings", "Others"), others))
    matrix = []
    for name, group in rows:
        months = [0] * 12
        for visit in group:
            months[visit.on.month - first_month] += 1
        matrix.append((name, tuple(months)))
    return replace(page, events_title=_("Your gatherings, month by month"), matrix=tuple(matrix))


def _group_visits(visits: Sequence[MemberEventVisit]) -> list[list[MemberEventVisit]]:
    """Group visits by club or committee, else by event kind; largest group first."""
    groups = defaultdict(list)
    for visit in visits:
        groups[visit.group, "" if visit.group else visit.kind].append(visit)
    return sorted(groups.values(), key=lambda group: -len(group))


def _build_key_figures(member: MemberYear) -> tuple[tuple[str, str], ...]:
    visits = member.visits
    events, people = len({visit.event_id for visit in visits}), len({visit.who for visit in visits})
    figures = [
        (locale_formatting.format_number(len(visits)), ngettext("participation", "participations", len(visits))),
        (locale_formatting.format_number(events), ngettext("gathering", "gatherings", events)),
    ]
    if not member.is_person:
        figures.append(
            (locale_formatting.format_number(people), ngettext("person who came", "persons who came", people))
        )
    if minutes := sum(entry.minutes for entry in member.hours):
        caption = ngettext(
            "given {to_whom}",
            "given {to_whom}",
            minutes // 60,
            to_whom=summary_text.format_hours_beneficiary(member.hours),
        )
        figures.append((format_duration(minutes), caption))
    return tuple(figures)


def _count_visits_by_person(visits: Sequence[MemberEventVisit]) -> tuple[tuple[str, int], ...]:
    """Count visits for the top four people, then for the rest, including those not to be named."""
    names, counts = {visit.who: visit.name for visit in visits}, Counter(visit.who for visit in visits)
    named = [(names[who], count) for who, count in counts.most_common() if names[who]][:MAX_NAME_ROWS]
    if rest := len(counts) - len(named):
        others_label = (
            ngettext("and {count} other person", "and {count} other persons", rest)
            if named
            else ngettext("{count} person", "{count} persons", rest)
        )
        named.append((others_label, len(visits) - sum(count for _name, count in named)))
    return tuple(named)


def _build_cost_table(
    kinds: Sequence[Sequence[MemberEventVisit]], dues: Decimal | None, currency: str
) -> tuple[tuple[tuple[str, str, str], ...], str]:
    """Return (label, member price, guest price) rows with a total, and a remark on the saving."""
    priced = [
        priced_visits
        for group in kinds
        if (priced_visits := [visit for visit in group if visit.price or visit.guest_price])
    ]
    if not priced:
        return (), _("Nothing more than your dues.") if dues else _("All of it was free of charge.")
    rows = [(summary_text.format_visit_count(group), group) for group in priced[:MAX_COST_ROWS]]
    if others := [visit for group in priced[MAX_COST_ROWS:] for visit in group]:
        rows.append((ngettext("{count} other place", "{count} other places", len(others)), others))
    rows.append((_("All in all"), [visit for group in priced for visit in group]))
    sums = [
        (
            name,
            sum((visit.price for visit in group), Decimal(0)),
            sum((visit.guest_price for visit in group), Decimal(0)),
        )
        for name, group in rows
    ]
    _name, paid, guest = sums[-1]
    remark, saving = "", locale_formatting.format_short_money(guest - paid, currency)
    if guest - paid > _MIN_NOTABLE_SAVING[currency]:
        remark = (
            _(
                "That is {less} less, for dues of {dues}.",
                less=saving,
                dues=locale_formatting.format_short_money(dues, currency),
            )
            if dues
            else _("That is {less} less.", less=saving)
        )
    return tuple(
        (
            name,
            locale_formatting.format_short_money(paid, currency) if paid else pgettext("in the dues", "included"),
            locale_formatting.format_short_money(guest, currency),
        )
        for name, paid, guest in sums
    ), remark


def _suggest_events(member: MemberYear, coming: Sequence[OpenEvent]) -> tuple[list[OpenEvent], str]:
    """Return up to three upcoming events by date, and the reason for choosing them.

    Prefers the member's clubs, then the member's domains, then popular events. Events of admission-only groups are
    suggested only to their members.
    """

    def rank(event: OpenEvent) -> tuple[int, int]:
        if event.body_id in member.groups:
            return 0, 0
        return (
            (1, 0)
            if any(_domain_search_key(domain) in event.words for domain in member.domains)
            else (2, -event.registered)
        )

    chosen = sorted(
        (event for event in coming if not event.is_by_admission or event.body_id in member.groups), key=rank
    )
    del chosen[_MAX_SUGGESTED_EVENTS:]
    remark = _("chosen from your clubs") if chosen and rank(chosen[0])[0] == 0 else ""
    if domains := [
        domain for domain in member.domains if any(_domain_search_key(domain) in event.words for event in chosen)
    ]:
        remark = _("chosen from your domains: {domains}", domains=", ".join(domains[:3]))
    return sorted(chosen, key=lambda event: event.starts_at), remark
