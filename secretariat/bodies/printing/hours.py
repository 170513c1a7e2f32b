"""The papers of time given: a sheet to sign and an attestation for each person, and the annex of the accounts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base.formats import date_text, duration, money, month_year, number, short_date
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import sort_name
from secretariat.bodies.phrases import given_to, hours_text, rates_remark
from secretariat.bodies.rows import HoursRow, HoursYear
from secretariat.bodies.rules.worth import days_of, total
from secretariat.books.rows import Volunteered
from secretariat.documents.signatures import Signatory
from secretariat.documents.summary import Part, Summary
from secretariat.documents.tables import Align, Column

_LINES_ON_A_PAGE = 22


def by_person(year: HoursYear) -> list[list[HoursRow]]:
    """The entries of each person in the order of days, persons in that of their names."""
    found = defaultdict(list)
    for each in reversed(year.entries):
        found[each.person_id].append(each)
    return sorted(found.values(), key=lambda entries: sort_name(entries[0].person))


def sheet(entries: Sequence[HoursRow], year: int, stationery: Stationery) -> Summary:
    """Date, time and task, which the person and the association both sign (domain 10.2); by month where days would
    not hold on a page."""
    lines: dict[tuple[object, str, str], int] = defaultdict(int)
    for each in entries:
        if len(entries) <= _LINES_ON_A_PAGE:
            lines[each.id, short_date(each.given_on), given_to(each)] += each.minutes
        else:
            lines[None, month_year(each.given_on), each.body or each.event or each.task] += each.minutes
    minutes, person = total(entries).minutes, entries[0].person
    firms = dict.fromkeys(each.organisation for each in entries if each.organisation)
    table = Part(
        title=_("Time given"),
        columns=(Column(title=_("Date"), width=1.6), Column(title=_("Given to"), width=7), _time()),
        rows=[
            *((when, what, duration(time)) for (_id, when, what), time in lines.items()),
            (_("Total"), "", duration(minutes)),
        ],
    )
    sworn = _(
        "I certify that I gave the association {time} without pay between {first} and {last}, as detailed above.",
        time=hours_text(minutes),
        **_period(entries, year, stationery.on),
    )
    return Summary(
        letterhead=letterhead(stationery.association, stationery.logo),
        title=_("Sheet of hours given in {year}", year=str(year)),
        notes=(" · ".join((person, *firms)),),
        parts=(table,),
        closing=(sworn, _("Place and date:")),
        signatories=(Signatory(role=_("The volunteer"), name=person), _signer(stationery, with_image=False)),
    )


def attestation(entries: Sequence[HoursRow], year: int, stationery: Stationery) -> Summary:
    """What the association says of one person's year; no money is named."""
    association, lines = stationery.association, defaultdict[str, int](int)
    for each in entries:
        lines[each.body or each.event or each.task] += each.minutes
    said = _(
        "{association} certifies that {person} gave it {time} without pay between {first} and {last}.",
        association=association.name,
        time=hours_text(total(entries).minutes),
        person=entries[0].person,
        **_period(entries, year, stationery.on),
    )
    table = Part(
        title=_("Time given"),
        columns=(Column(title=_("Given to"), width=8.6), _time()),
        rows=[(what, duration(time)) for what, time in sorted(lines.items(), key=lambda line: -line[1])],
    )
    dated = _("{city}, {date}", city=association.city, date=date_text(stationery.on))
    return Summary(
        letterhead=letterhead(association, stationery.logo),
        title=_("Attestation of volunteering, {year}", year=str(year)),
        notes=(entries[0].person,),
        parts=(table,),
        closing=(said, dated if association.city else date_text(stationery.on)),
        signatories=(_signer(stationery, with_image=True),),
    )


def annex(year: HoursYear, label: str, periods: Sequence[Volunteered], stationery: Stationery) -> Summary:
    """Contributions in kind as the annex of the accounts tells them (ANC 2018-06, NET-51); it names nobody."""
    whole, code = total(year.entries), year.currency
    worth, people = money(whole.worth, code), len({each.person_id for each in year.entries})
    amount = Column(title=pgettext("hours", "Worth"), width=1.8, align=Align.RIGHT)
    purposes = defaultdict(list)
    for each in year.entries:
        purposes[each.body or (_("Events") if each.event else _("Other tasks"))].append(each)
    sums = sorted(((name, total(lines)) for name, lines in purposes.items()), key=lambda line: -line[1].minutes)
    last = (_("Total"), duration(whole.minutes), worth)
    parts = (
        Part(
            title=_("Time given"),
            columns=(Column(title=_("Given to"), width=6.8), _time(), amount),
            rows=[*((name, duration(each.minutes), money(each.worth, code)) for name, each in sums), last],
        ),
        Part(
            title=_("Hourly rates"),
            columns=(
                Column(title=_("Period"), width=5),
                Column(title=_("Hourly rate"), width=1.8, align=Align.RIGHT),
                _time(),
                amount,
            ),
            rows=[
                (
                    f"{short_date(each.first_on)} – {short_date(each.last_on)}",
                    money(each.rate, code),
                    duration(each.minutes),
                    money(each.worth, code),
                )
                for each in periods
            ],
            texts=tuple(filter(None, (_method(year), rates_remark(year)))),
        ),
        Part(
            title=_("Entry proposed to the accountant"),
            columns=(
                Column(title=pgettext("books", "Account"), width=6.4),
                *(
                    Column(title=title, width=1.8, align=Align.RIGHT)
                    for title in (pgettext("books", "Debit"), pgettext("books", "Credit"))
                ),
            ),
            rows=[("864000 " + _("Unpaid staff"), worth, ""), ("875000 " + _("Volunteering"), "", worth)]
            if whole.worth
            else [],
            texts=(
                _(
                    "Both stand at the foot of the income statement and leave the result as it is. Whether the time "
                    "of somebody whom a company pays is volunteering is for the accountant to say."
                ),
            )
            if whole.worth
            else (),
        ),
    )
    counted = ngettext(
        "{count} person gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        "{count} persons gave {time}: {days} days of 7 hours, {fte} full-time equivalent of 1,607 hours.",
        people,
        time=hours_text(whole.minutes),
        days=number(days_of(whole.minutes)),
        fte=number(whole.fte),
    )
    return Summary(
        letterhead=letterhead(stationery.association, stationery.logo),
        parts=parts,
        title=_("Annex of the accounts: volunteering in {year}", year=label),
        notes=(counted, _("Drawn up on {date}.", date=date_text(stationery.on))),
    )


def _method(year: HoursYear) -> str:
    kinds = {each.rate.is_own for each in year.entries if each.rate}
    said = (
        _("One rate for all, that of the day on which the time was given.") if kinds else "",
        _("Where the association set no rate, it is the gross minimum wage.") if False in kinds else "",
    )
    return " ".join(filter(None, said))


def _time() -> Column:
    return Column(title=pgettext("hours", "Time"), width=1.4, align=Align.RIGHT)


def _period(entries: Sequence[HoursRow], year: int, today: date) -> dict[str, str]:
    """Nobody signs for days to come."""
    last_on = max(min(date(year, 12, 31), today), entries[-1].given_on)
    return {"first": date_text(date(year, 1, 1)), "last": date_text(last_on)}


def _signer(stationery: Stationery, *, with_image: bool) -> Signatory:
    for each in stationery.signatories:
        if each.is_default:
            return Signatory(role=each.title, name=each.name, image=each.signature if with_image else None)
    return Signatory(role=_("For the association"), name="")
