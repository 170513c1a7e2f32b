"""The sentences of « Votre année avec nous »."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import datetime

from secretariat.association.rows import Stationery
from secretariat.base import formats
from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.base.text import fold
from secretariat.bodies.phrases import hours_text
from secretariat.bodies.rows import HoursRow
from secretariat.books.rules.periods import Span
from secretariat.events.rules.kinds import plural_of
from secretariat.members.rules import Gender, gender_of
from secretariat.reports.rows.member_year import MemberYear, Visit


def year_label(span: Span) -> str:
    """« 2026 », « 2026–2027 »."""
    return "–".join(map(str, dict.fromkeys((span.first_on.year, span.last_on.year))))


def opening(member: MemberYear, span: Span) -> str:
    """« Merci. Vous êtes venus 31 fois, à quatre, et Nadia Nasri a donné 14 heures au club Cyber. … »"""
    gender = gender_of(member.civility) if member.is_person else None
    given, count = _given(member), len(member.visits)
    if not count:
        seen = _agreeing(
            gender,
            (
                pgettext("a man", "seen"),
                pgettext("a woman", "seen"),
                pgettext("anybody", "seen"),
                pgettext("several", "seen"),
            ),
        )
        if given:
            return _("Thank you: {given}. Our gatherings are open to you too.", given=given)
        if member.was_seen:
            return _(
                "We have not {seen} you in {year}. Our gatherings are open to you: it would be a pleasure to "
                "welcome you there.",
                seen=seen,
                year=year_label(span),
            )
        return _(
            "We have not {seen} you yet. Our gatherings are open to you: it would be a pleasure to welcome you there.",
            seen=seen,
        )
    came = _agreeing(
        gender,
        (
            pgettext("a man", "came"),
            pgettext("a woman", "came"),
            pgettext("anybody", "came"),
            pgettext("several", "came"),
        ),
    )
    said = [ngettext("You {came} once", "You {came} {count} times", count, came=came)]
    if (people := len({each.who for each in member.visits})) > 1:
        in_words = _("two three four five six seven eight nine ten").split()
        said.append(_("{people} of you", people=in_words[people - 2] if people <= 10 else formats.number(people)))
    if given:
        said.append(_("and {given}", given=given))
    return _("Thank you. {facts}. Here is what we did together.", facts=", ".join(said))


def _agreeing(gender: Gender | None, forms: tuple[str, str, str, str]) -> str:
    return forms[(Gender.MAN, Gender.WOMAN, Gender.NONE, None).index(gender)]


def _given(member: MemberYear) -> str:
    """The hours, with who gave most where that one may be named."""
    minutes = Counter[tuple[int, str]]()
    for each in member.hours:
        minutes[each.person_id, each.person] += each.minutes
    if not minutes:
        return ""
    (((_id, name), most),) = minutes.most_common(1)
    said = {"time": hours_text(minutes.total()), "to_whom": to_whom(member.hours)}
    if member.is_person or not name:
        return _("you gave {time} {to_whom}", **said)
    if len(minutes) == 1:
        return _("{name} gave {time} {to_whom}", name=name, **said)
    return _("you gave {time} {to_whom}, {most} of them by {name}", most=hours_text(most), name=name, **said)


def to_whom(hours: Sequence[HoursRow]) -> str:
    """« au club Cyber » where all went to one body whose name tells its article, else « à l'association »."""
    body, *others = {each.body for each in hours}
    first = fold(body).partition(" ")[0]
    name = body[:1].lower() + body[1:]
    if not others and first in ("club", "conseil", "bureau", "comite", "groupe"):
        return pgettext("masculine", "to the {body}", body=name)
    if not others and first == "commission":
        return pgettext("feminine", "to the {body}", body=name)
    return _("to the association")


def kind_name(visits: Sequence[Visit]) -> str:
    """Of the participations in one kind of event: the club, the only event, or the kind."""
    first = visits[0]
    if all(each.event_id == first.event_id for each in visits):
        return first.title
    return first.group or _several(first) or first.kind_name


def places(visits: Sequence[Visit]) -> str:
    """« 6 petits déjeuners » for one place at each of six; else « Conférences, 8 places »."""
    name = kind_name(visits)
    if name == _several(visits[0]) and len({each.event_id for each in visits}) == len(visits):
        return f"{len(visits)}{formats.NO_BREAK}{name.lower()}"
    short = name if len(name) <= 20 or name == _several(visits[0]) else visits[0].kind_name
    return ngettext("{name}, {count} place", "{name}, {count} places", len(visits), name=short)


def _several(visit: Visit) -> str:
    return plural_of(visit.kind, visit.kind_name)


def day_and_hour(at: datetime) -> str:
    """« vendredi 15 janvier, 14 h »."""
    return f"{formats.weekday(at.date())} {formats.full_day_month(at.date())}, {formats.time_text(at.time())}"


def signer(name: str, title: str) -> str:
    """« Hélène Fournier, présidente » for who signs as « La présidente »."""
    article, _space, rest = title.partition(" ")
    title = rest if article.casefold() in ("le", "la") else title
    return f"{name}, {title[:1].lower()}{title[1:]}" if title else name


def whom_to_call(stationery: Stationery) -> str:
    """Who handles the letters, else who signs them, at the number or the address of the association."""
    association = stationery.association
    name = stationery.actor or next((each.name for each in stationery.signatories if each.is_default), association.name)
    if association.phone:
        return _("To talk about it, call {name} on {phone}.", name=name, phone=formats.phone(association.phone))
    if association.email:
        return _("To talk about it, write to {name}: {email}", name=name, email=association.email)
    return _("To talk about it, ask for {name}.", name=name)
