"""From a member's year to the words of its page (design 39b): nothing compares one member with another."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Sequence
from dataclasses import replace
from decimal import Decimal
from functools import cache

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base import formats
from secretariat.base.dates import add_months
from secretariat.base.formats import duration
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import words
from secretariat.documents.member_year import MOST_COSTS, MOST_KINDS, MOST_NAMES, YearPage, YearWords
from secretariat.reports.phrases import member_year as phrases
from secretariat.reports.rows.member_year import MembersYear, MemberYear, OpenEvent, Visit

_LISTED, _OFFERED = 3, 3
_WORTH_SAYING = {"EUR": Decimal(30), "XPF": Decimal(3580)}
_bare = cache(lambda domain: f" {' '.join(words(domain))} ")


def year_words(year: MembersYear, stationery: Stationery) -> YearWords:
    """What every page says."""
    signer = next((each for each in stationery.signatories if each.is_default), None)
    return YearWords(
        letterhead=letterhead(stationery.association, stationery.logo),
        title=_("Your year with us"),
        year=phrases.year_label(year.span),
        months=tuple(formats.short_month(add_months(year.span.first_on, rank)) for rank in range(12)),
        people_title=_("Who came from your side"),
        costs_title=_("What it cost you"),
        cost_columns=(pgettext("who pays", "you"), pgettext("who pays", "a guest")),
        correction=_("A mistake, a visit left out? Answer this letter and we will correct it."),
        signer=phrases.signer(signer.name, signer.title) if signer else stationery.association.name,
    )


def year_page(member: MemberYear, year: MembersYear, stationery: Stationery) -> YearPage:
    """The page of one member; a short one for who never came."""
    visits, association = member.visits, stationery.association
    coming, remark = _offered(member, year.coming)
    years = {each.starts_at.year for each in coming}
    reference = (
        _("as of {date}", date=formats.full_day_month(year.today)) if year.today < year.span.last_on else "",
        _("Member no. {number}", number=member.number) if member.number else "",
    )
    page = YearPage(
        reference=" · ".join(filter(None, reference)),
        sentence=phrases.opening(member, year.span),
        title=_("{name}, your first year with us", name=member.name)
        if member.is_first_year
        else _("{name}, your year with us", name=member.name),
        coming_title=_("In {year}, for you", year=str(min(years))) if len(years) == 1 else _("Soon, for you"),
        coming_remark=remark,
        coming=tuple(
            (phrases.day_and_hour(each.starts_at), ", ".join(filter(None, (each.title, each.city)))) for each in coming
        ),
    )
    if not visits:
        return replace(page, call=phrases.whom_to_call(stationery))
    kinds, first = _kinds(visits), year.span.first_on.month
    costs, costs_remark = _costs(kinds, member.dues, association.currency)
    page = replace(
        page,
        figures=_figures(member),
        costs=costs,
        costs_remark=costs_remark,
        people=() if member.is_person else _people(visits),
    )
    if len(visits) <= _LISTED:
        events = Counter((each.event_id, each.on, each.title) for each in visits)
        listed = tuple((formats.date_text(on), title, count) for (_id, on, title), count in events.items())
        return replace(page, events_title=_("Your gatherings"), events=listed)
    rows = [(phrases.kind_name(each), each) for each in kinds[:MOST_KINDS]]
    if others := [visit for each in kinds[MOST_KINDS:] for visit in each]:
        rows.append((pgettext("gatherings", "Others"), others))
    matrix = []
    for name, each in rows:
        months = [0] * 12
        for visit in each:
            months[visit.on.month - first] += 1
        matrix.append((name, tuple(months)))
    return replace(page, events_title=_("Your gatherings, month by month"), matrix=tuple(matrix))


def _kinds(visits: Sequence[Visit]) -> list[list[Visit]]:
    """By club or commission, else by kind; the most attended first."""
    found = defaultdict(list)
    for each in visits:
        found[each.group, "" if each.group else each.kind].append(each)
    return sorted(found.values(), key=lambda each: -len(each))


def _figures(member: MemberYear) -> tuple[tuple[str, str], ...]:
    visits = member.visits
    events, people = len({each.event_id for each in visits}), len({each.who for each in visits})
    found = [
        (formats.number(len(visits)), ngettext("participation", "participations", len(visits))),
        (formats.number(events), ngettext("gathering", "gatherings", events)),
    ]
    if not member.is_person:
        found.append((formats.number(people), ngettext("person who came", "persons who came", people)))
    if minutes := sum(each.minutes for each in member.hours):
        given = ngettext("given {to_whom}", "given {to_whom}", minutes // 60, to_whom=phrases.to_whom(member.hours))
        found.append((duration(minutes), given))
    return tuple(found)


def _people(visits: Sequence[Visit]) -> tuple[tuple[str, int], ...]:
    """Four names, then the others together, among them those who object to being named."""
    names, counts = {each.who: each.name for each in visits}, Counter(each.who for each in visits)
    named = [(names[who], count) for who, count in counts.most_common() if names[who]][:MOST_NAMES]
    if rest := len(counts) - len(named):
        said = (
            ngettext("and {count} other person", "and {count} other persons", rest)
            if named
            else ngettext("{count} person", "{count} persons", rest)
        )
        named.append((said, len(visits) - sum(count for _name, count in named)))
    return tuple(named)


def _costs(
    kinds: Sequence[Sequence[Visit]], dues: Decimal | None, currency: str
) -> tuple[tuple[tuple[str, str, str], ...], str]:
    """What has a price for a member or for a guest, with its total, and the sentence below."""
    priced = [found for each in kinds if (found := [one for one in each if one.price or one.guest_price])]
    if not priced:
        return (), _("Nothing more than your dues.") if dues else _("All of it was free of charge.")
    rows = [(phrases.places(each), each) for each in priced[:MOST_COSTS]]
    if others := [one for each in priced[MOST_COSTS:] for one in each]:
        rows.append((ngettext("{count} other place", "{count} other places", len(others)), others))
    rows.append((_("All in all"), [one for each in priced for one in each]))
    sums = [
        (name, sum((one.price for one in each), Decimal(0)), sum((one.guest_price for one in each), Decimal(0)))
        for name, each in rows
    ]
    _name, paid, guest = sums[-1]
    remark, less = "", formats.short_money(guest - paid, currency)
    if guest - paid > _WORTH_SAYING[currency]:
        remark = (
            _("That is {less} less, for dues of {dues}.", less=less, dues=formats.short_money(dues, currency))
            if dues
            else _("That is {less} less.", less=less)
        )
    return tuple(
        (
            name,
            formats.short_money(paid, currency) if paid else pgettext("in the dues", "included"),
            formats.short_money(guest, currency),
        )
        for name, paid, guest in sums
    ), remark


def _offered(member: MemberYear, coming: Sequence[OpenEvent]) -> tuple[list[OpenEvent], str]:
    """Three events in the order of days, and why these: those of its clubs, those that name one of its domains, then
    those that most people chose. Nobody is invited to a group that one is admitted to."""

    def rank(event: OpenEvent) -> tuple[int, int]:
        if event.body_id in member.groups:
            return 0, 0
        return (1, 0) if any(_bare(each) in event.words for each in member.domains) else (2, -event.registered)

    chosen = sorted((each for each in coming if not each.is_by_admission or each.body_id in member.groups), key=rank)
    del chosen[_OFFERED:]
    remark = _("chosen from your clubs") if chosen and rank(chosen[0])[0] == 0 else ""
    if domains := [each for each in member.domains if any(_bare(each) in event.words for event in chosen)]:
        remark = _("chosen from your domains: {domains}", domains=", ".join(domains[:3]))
    return sorted(chosen, key=lambda each: each.starts_at), remark
