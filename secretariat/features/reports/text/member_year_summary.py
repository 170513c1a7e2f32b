"""Write the sentences of a member's yearly summary (« Votre année avec nous »)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from datetime import datetime

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_hours
from secretariat.core.text_normalization import normalize
from secretariat.features.accounting.rules.periods import AccountingPeriod
from secretariat.features.association.rows import Stationery
from secretariat.features.events.rules.kind_keys_and_labels import format_kind_plural
from secretariat.features.members.rules import Gender, infer_gender
from secretariat.features.reports.rows.member_year_summary import MemberEventVisit, MemberYear
from secretariat.features.reports.rules import TimeGiven


def format_span_years(span: AccountingPeriod) -> str:
    """Format the calendar years of a period: « 2026 » or « 2026–2027 »."""
    return "–".join(map(str, dict.fromkeys((span.first_on.year, span.last_on.year))))


def format_summary_opening(member: MemberYear, span: AccountingPeriod) -> str:
    """Write the opening that thanks a member for visits and volunteer hours, or invites them.

    Example: « Merci. Vous êtes venus 31 fois, à quatre, et Nadia Nasri a donné 14 heures au club Cyber. »
    """
    gender = infer_gender(member.civility) if member.is_person else None
    hours_clause, count = _format_hours_given(member), len(member.visits)
    if not count:
        seen = _pick_gender_form(
            gender,
            (
                pgettext("a man", "seen"),
                pgettext("a woman", "seen"),
                pgettext("anybody", "seen"),
                pgettext("several", "seen"),
            ),
        )
        if hours_clause:
            return _("Thank you: {given}. Our gatherings are open to you too.", given=hours_clause)
        if member.was_seen:
            return _(
                "We have not {seen} you in {year}. Our gatherings are open to you: it would be a pleasure to "
                "welcome you there.",
                seen=seen,
                year=format_span_years(span),
            )
        return _(
            "We have not {seen} you yet. Our gatherings are open to you: it would be a pleasure to welcome you there.",
            seen=seen,
        )
    came = _pick_gender_form(
        gender,
        (
            pgettext("a man", "came"),
            pgettext("a woman", "came"),
            pgettext("anybody", "came"),
            pgettext("several", "came"),
        ),
    )
    clauses = [ngettext("You {came} once", "You {came} {count} times", count, came=came)]
    if (people := len({visit.who for visit in member.visits})) > 1:
        in_words = _("two three four five six seven eight nine ten").split()
        clauses.append(
            _(
                "{people} of you",
                people=in_words[people - 2] if people <= 10 else locale_formatting.format_number(people),
            )
        )
    if hours_clause:
        clauses.append(_("and {given}", given=hours_clause))
    return _("Thank you. {facts}. Here is what we did together.", facts=", ".join(clauses))


def _pick_gender_form(gender: Gender | None, forms: tuple[str, str, str, str]) -> str:
    return forms[(Gender.MAN, Gender.WOMAN, Gender.NONE, None).index(gender)]


def _format_hours_given(member: MemberYear) -> str:
    """Describe the volunteer hours, naming the top contributor if that is allowed."""
    minutes = Counter[tuple[int, str]]()
    for entry in member.hours:
        minutes[entry.person_id, entry.person] += entry.minutes
    if not minutes:
        return ""
    (((_id, name), top_minutes),) = minutes.most_common(1)
    values = {"time": format_hours(minutes.total()), "to_whom": format_hours_beneficiary(member.hours)}
    if member.is_person or not name:
        return _("you gave {time} {to_whom}", **values)
    if len(minutes) == 1:
        return _("{name} gave {time} {to_whom}", name=name, **values)
    return _("you gave {time} {to_whom}, {most} of them by {name}", most=format_hours(top_minutes), name=name, **values)


def format_hours_beneficiary(hours: Sequence[TimeGiven]) -> str:
    """Name the beneficiary of volunteer hours: « au club Cyber » or « à l'association ».

    A committee is named only if it got all the hours and its French article is known.
    """
    body, *others = {entry.body for entry in hours}
    first = normalize(body).partition(" ")[0]
    name = body[:1].lower() + body[1:]
    if not others and first in ("club", "conseil", "bureau", "comite", "groupe"):
        return pgettext("masculine", "to the {body}", body=name)
    if not others and first == "commission":
        return pgettext("feminine", "to the {body}", body=name)
    return _("to the association")


def format_visit_group_name(visits: Sequence[MemberEventVisit]) -> str:
    """Name a group of visits after its only event, else its club, else its event kind."""
    first = visits[0]
    if all(visit.event_id == first.event_id for visit in visits):
        return first.title
    return first.group or _get_kind_plural(first) or first.kind_name


def format_visit_count(visits: Sequence[MemberEventVisit]) -> str:
    """Count visits: « 6 petits déjeuners » if one per event, else « Conférences, 8 places »."""
    name = format_visit_group_name(visits)
    if name == _get_kind_plural(visits[0]) and len({visit.event_id for visit in visits}) == len(visits):
        return f"{len(visits)}{locale_formatting.NO_BREAK}{name.lower()}"
    short = name if len(name) <= 20 or name == _get_kind_plural(visits[0]) else visits[0].kind_name
    return ngettext("{name}, {count} place", "{name}, {count} places", len(visits), name=short)


def _get_kind_plural(visit: MemberEventVisit) -> str:
    return format_kind_plural(visit.kind, visit.kind_name)


def format_weekday_and_time(moment: datetime) -> str:
    """Format a date and time without the year: « vendredi 15 janvier, 14 h »."""
    return (
        f"{locale_formatting.format_weekday(moment.date())} {locale_formatting.format_day_month(moment.date())}, "
        f"{locale_formatting.format_time(moment.time())}"
    )


def format_signer_with_title(name: str, title: str) -> str:
    """Join a name and a title without its article: « Hélène Fournier, présidente »."""
    article, _space, rest = title.partition(" ")
    title = rest if article.casefold() in ("le", "la") else title
    return f"{name}, {title[:1].lower()}{title[1:]}" if title else name


def format_contact_invitation(stationery: Stationery) -> str:
    """Invite the reader to call or e-mail the current user, else the default signatory."""
    association = stationery.association
    name = stationery.actor or next(
        (signatory.name for signatory in stationery.signatories if signatory.is_default), association.name
    )
    if association.phone:
        return _(
            "To talk about it, call {name} on {phone}.",
            name=name,
            phone=locale_formatting.format_phone(association.phone),
        )
    if association.email:
        return _("To talk about it, write to {name}: {email}", name=name, email=association.email)
    return _("To talk about it, ask for {name}.", name=name)
