"""Format notice periods, quorums and majorities as sentences for screens, letters and minutes."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date, time
from fractions import Fraction

from secretariat.core.i18n import N_, Reason, _, document_language, get_language, ngettext, pgettext, retranslatable
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_fraction, format_long_date, format_time
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import (
    ASSEMBLIES,
    MajorityBase,
    MeetingKind,
    Statutes,
    compute_quorum_threshold,
)
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.convocation import ConvocationDeadline
from secretariat.features.meetings.rules.electoral_roll import find_guardian_note
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.rules.states import MinutesState

_ARTICLE = re.compile(r"^art(?:icle|\.)?\s*(?P<number>[0-9].*)$", re.IGNORECASE)
_ASSEMBLY = re.compile(r"assembl[ée]e\b", re.IGNORECASE)
_YEAR = re.compile(r" \d{4}$")
_NUMBERS = {
    1: N_("one"),
    2: N_("two"),
    3: N_("three"),
    4: N_("four"),
    5: N_("five"),
    6: N_("six"),
    7: N_("seven"),
    8: N_("eight"),
    9: N_("nine"),
    10: N_("ten"),
    14: N_("fourteen"),
    15: N_("fifteen"),
    20: N_("twenty"),
    21: N_("twenty-one"),
    30: N_("thirty"),
}
TO_MEETING: Mapping[MeetingKind, str] = {
    MeetingKind.ORDINARY: N_("to the ordinary general meeting"),
    MeetingKind.EXTRAORDINARY: N_("to the extraordinary general meeting"),
    MeetingKind.MIXED: N_("to the mixed general meeting"),
    MeetingKind.BOARD: N_("to the meeting of the board"),
    MeetingKind.BUREAU: N_("to the meeting of the bureau"),
    MeetingKind.COMMISSION: N_("to the meeting of the commission"),
}
OF_MEETING: Mapping[MeetingKind, str] = {
    MeetingKind.ORDINARY: N_("of the ordinary general meeting"),
    MeetingKind.EXTRAORDINARY: N_("of the extraordinary general meeting"),
    MeetingKind.MIXED: N_("of the mixed general meeting"),
    MeetingKind.BOARD: N_("of the meeting of the board"),
    MeetingKind.BUREAU: N_("of the meeting of the bureau"),
    MeetingKind.COMMISSION: N_("of the meeting of the commission"),
}
SHORT_MEETING: Mapping[MeetingKind, str] = {
    MeetingKind.ORDINARY: N_("Ordinary meeting"),
    MeetingKind.EXTRAORDINARY: N_("Extraordinary meeting"),
    MeetingKind.MIXED: N_("Mixed meeting"),
    MeetingKind.BOARD: N_("Board meeting"),
    MeetingKind.BUREAU: N_("Bureau meeting"),
    MeetingKind.COMMISSION: N_("Commission meeting"),
}


def format_article(article: str) -> str:
    """Expand an article reference, « art. 9 » to « l’article 9 ». Other forms are kept as typed."""
    match = _ARTICLE.match(article.strip())
    return _("article {number}", number=match["number"]) if match else article.strip()


def format_article_suffix(article: str | None) -> str:
    """Put an article of the statutes in brackets, to follow a phrase; return "" without an article."""
    return f"{NO_BREAK}({article})" if article else ""


def translate_small_number(number: int) -> str:
    """Spell out a common small number, e.g. « quinze »; return digits for the others."""
    spelled = _NUMBERS.get(number)
    return _(spelled) if spelled else str(number)


def format_reasons(reasons: Sequence[Reason]) -> str:
    """Translate reasons, such as « cotisation 2026 impayée », and join them with semicolons."""
    return join_clauses(_(message, **values) if values else _(message) for message, values in reasons)


def join_clauses(parts: Iterable[str]) -> str:
    """Join the non-empty parts with semicolons, spaced as the current language requires."""
    separator = "\u202f; " if get_language() == "fr" else "; "
    return separator.join(part for part in parts if part)


def format_no_vote(reasons: Sequence[Reason]) -> str:
    """Explain why a member cannot vote, e.g. « ne vote pas : cotisation 2026 impayée »."""
    return _("does not vote: {reason}", reason=format_reasons(reasons))


@retranslatable
def format_convocation_gaps(gaps: Sequence[Reason]) -> str:
    """List the information missing from a convocation, separated by semicolons."""
    return format_reasons(gaps)


def format_vote_count(votes: int) -> str:
    """Format a number of votes, e.g. « 1 voix »."""
    return ngettext("{count} vote", "{count} votes", votes)


def format_meeting_time(held_on: date, starts: time | None) -> str:
    """Format the date and start time of a meeting, e.g. « jeudi 17 juin 2027 à 18 h 30 », or only its date."""
    if starts is None:
        return format_long_date(held_on)
    return _("{day} at {hour}", day=format_long_date(held_on), hour=format_time(starts))


@document_language()
def has_usual_title(title: str) -> bool:
    """Return whether an assembly's title is a proposed one, even if its kind or date has changed since."""
    usual_titles = {""}
    for kind in ASSEMBLIES:
        usual_titles |= {kind.label, _(kind.label)}
    return _YEAR.sub("", title) in usual_titles


def format_meeting_kind(kind: MeetingKind, title: str = "") -> str:
    """Return the kind of a meeting in lower case, or its own title if that names a kind of assembly."""
    label = _YEAR.sub("", title) if _ASSEMBLY.match(title) and not has_usual_title(title) else _(kind.label)
    return label[:1].lower() + label[1:]


def format_of_meeting(kind: MeetingKind, title: str) -> str:
    """Name a meeting after « Procès-verbal », e.g. « de l’assemblée générale constitutive »."""
    if kind not in ASSEMBLIES or has_usual_title(title):
        return _(OF_MEETING[kind])
    if _ASSEMBLY.match(title):
        return _("of the {assembly}", assembly=format_meeting_kind(kind, title))
    return _("of the general meeting “{title}”", title=title)


def format_short_meeting_label(kind: MeetingKind, held_on: date) -> str:
    """Name a meeting by its kind and date, e.g. « AG ordinaire du 17 juin 2027 »."""
    return _("{meeting} of {date}", meeting=_(SHORT_MEETING[kind]), date=format_date(held_on))


def format_deadline(on: date | None, at: time | None) -> str:
    """Format a deadline, e.g. « le 15 juin 2027 à 12 h »; empty without a date."""
    if on is None:
        return ""
    if at is None:
        return pgettext("before", "{date}", date=format_date(on))
    return pgettext("before", "{date} at {hour}", date=format_date(on), hour=format_time(at))


def format_sending_title(deadline: ConvocationDeadline) -> str:
    """Format the convocation deadline as a headline, e.g. « À envoyer aujourd’hui au plus tard »."""
    if deadline.is_advised:
        day = format_long_date(deadline.last_on)
        return _("Send as soon as possible") if deadline.is_late else _("Recommended: send by {date}", date=day)
    if deadline.is_late:
        return _("The notice period can no longer be met")
    if deadline.days_left == 0:
        return _("Send today at the latest")
    if deadline.days_left == 1:
        return _("Send tomorrow at the latest")
    return _("Send by {date}", date=format_long_date(deadline.last_on))


def format_notice_warning(meeting: MeetingDetail) -> str:
    """Warn that a meeting was convened later than its statutes require, or than is advised; else return ""."""
    sent_on = meeting.last_sent_on or meeting.convened_on
    if sent_on is None or not meeting.shows_deadline:
        return ""

    deadline = meeting.sending
    if not deadline.is_advised:
        if sent_on <= deadline.last_on:
            return ""
        return _(
            "Convened on {date}, after the deadline of {last}",
            date=format_date(sent_on),
            last=format_date(deadline.last_on),
        )

    days = (meeting.held_on - sent_on).days
    if days >= deadline.notice_days:
        return ""
    if days < 0:
        return _("Convocation sent after the meeting")
    if days == 0:
        return _("Convened on the day itself; {advised} days are recommended", advised=deadline.notice_days)
    return ngettext(
        "Convened {count} day before; {advised} days are recommended",
        "Convened {count} days before; {advised} days are recommended",
        days,
        advised=deadline.notice_days,
    )


def format_notice_period(deadline: ConvocationDeadline) -> str:
    """Format the notice period of a convocation, e.g. « quinze jours francs » or « un mois »."""
    if deadline.months:
        return ngettext(
            "{count} month", "{count} months", deadline.months, shown=translate_small_number(deadline.months)
        )
    return format_day_count(deadline.notice_days, is_clear=deadline.is_clear and not deadline.is_advised)


def format_day_count(count: int, *, is_clear: bool = False) -> str:
    """Spell out a number of days or clear days, e.g. « quinze jours francs »."""
    if is_clear:
        return ngettext("{count} clear day", "{count} clear days", count, shown=translate_small_number(count))
    return ngettext("{count} day", "{count} days", count, shown=translate_small_number(count))


def append_safety_day(days: str, is_cautious: bool) -> str:
    """Append « and one day to be safe » to a period if the program adds a day to the statutes'."""
    return _("{days} (and one day to be safe)", days=days) if is_cautious else days


def format_sending_deadline(deadline: ConvocationDeadline, held_on: date) -> str:
    """State the last date for sending convocations, with a warning if it has passed.

    Example: « Le délai est de quinze jours francs avant le 17 juin. La date limite d’envoi est le mardi 1er juin. »
    """
    required_notice = format_notice_period(deadline)
    if deadline.is_advised:
        return _(
            "No notice period is recorded. The law requires reasonable notice, such as {days}.", days=required_notice
        )

    text = _(
        "The notice period is {days} before {meeting_day}. The sending deadline is {last_day}.",
        days=append_safety_day(required_notice, deadline.is_cautious),
        meeting_day=_format_without_year(held_on),
        last_day=_format_without_year(deadline.last_on, with_weekday=True),
    )
    if not deadline.is_late:
        return text

    actual_notice = ngettext("{count} day", "{count} days", deadline.notice_given)
    if deadline.article:
        warning = _(
            "If you send the convocation today, the notice will be {given}, but {article} requires {asked}.",
            given=actual_notice,
            article=format_article(deadline.article),
            asked=required_notice,
        )
    else:
        warning = _(
            "If you send the convocation today, the notice will be {given}, but the statutes require {asked}.",
            given=actual_notice,
            asked=required_notice,
        )
    return f"{text} {warning}"


def explain_sending_deadline(deadline: ConvocationDeadline, held_on: date) -> tuple[str, ...]:
    """Explain step by step how the last date for sending convocations is computed (AG-8)."""
    steps = [_("The meeting is on {date}.", date=format_long_date(held_on))]
    if deadline.is_advised:
        steps.append(format_sending_deadline(deadline, held_on))
    if deadline.months:
        months = format_notice_period(deadline)
        steps.append(
            _("The notice period is {months}, that is {count} days.", months=months, count=deadline.notice_days)
        )

    if deadline.is_cautious:
        days = format_day_count(deadline.notice_days)
        steps.append(
            _("To be safe, the program counts {days} excluding the sending day and the meeting day.", days=days)
        )
    elif deadline.is_clear:
        steps.append(
            ngettext(
                "One clear day is required. The sending day and the meeting day do not count.",
                "{count} clear days are required. The sending day and the meeting day do not count.",
                deadline.notice_days,
            )
        )
    else:
        steps.append(
            ngettext(
                "One calendar day is required. The meeting day counts, but not the sending day.",
                "{count} calendar days are required. The meeting day counts, but not the sending day.",
                deadline.notice_days,
            )
        )

    steps.append(_("The sending deadline is therefore {date}.", date=format_long_date(deadline.raw_on)))
    if deadline.last_on != deadline.raw_on:
        steps.append(
            _(
                "This is not a working day, so the deadline is brought forward to {date}.",
                date=format_long_date(deadline.last_on),
            )
        )
    return tuple(steps)


def format_quorum_share(figures: QuorumFigures) -> str:
    """Format the share required for the quorum, e.g. « un quart au moins »; empty without a quorum."""
    if figures.fraction is None:
        return ""
    if figures.is_plus_one:
        return _("half plus one")
    fraction_label = format_fraction(figures.fraction)
    if figures.is_strict:
        return _("more than {fraction}", fraction=fraction_label)
    return _("at least {fraction}", fraction=fraction_label)


def format_quorum_bounds(floor: int | None, cap: int | None) -> str:
    """Format the bounds of a quorum as a suffix, e.g. « , entre 10 et 100 »; empty without bounds."""
    if floor and cap:
        return ", " + _("between {floor} and {cap}", floor=floor, cap=cap)
    if floor:
        return ", " + _("never fewer than {floor}", floor=floor)
    return ", " + _("never more than {cap}", cap=cap) if cap else ""


def format_quorum_summary(figures: QuorumFigures) -> str:
    """Summarise the number of votes and the quorum that results from it.

    Example: « 178 voix pour 184 adhérents, dont 6 sans droit de vote. Un quart au moins, soit 45 (art. 12). »
    """
    members = ngettext("{count} member", "{count} members", figures.member_count)
    votes = format_vote_count(figures.vote_count)
    if figures.without_vote_count:
        base = _(
            "{votes} for {members}, including {count} not entitled to vote.",
            votes=capitalise_first(votes),
            members=members,
            count=figures.without_vote_count,
        )
    else:
        base = _("{votes} for {members}.", votes=capitalise_first(votes), members=members)

    if figures.threshold is None:
        return base + " " + _("The recorded rules set no quorum.")
    if figures.is_base_stated:
        base = _("Number used to calculate the quorum: {base}.", base=figures.base)
    elif figures.base != figures.vote_count:
        base += " " + ngettext(
            "The quorum is based on {count} member.", "The quorum is based on {count} members.", figures.base
        )

    share = capitalise_first(format_quorum_share(figures)) + format_quorum_bounds(figures.floor, figures.cap)
    article = format_article_suffix(figures.article)
    need = _("{share}, that is {threshold}{article}.", share=share, threshold=figures.threshold, article=article)
    return f"{base} {need}"


_MAJORITY_BASES: Mapping[MajorityBase, str] = {
    MajorityBase.EXPRESSED: N_("the votes cast"),
    MajorityBase.BALLOTS: N_("the votes cast, blank and null ones included"),
    MajorityBase.VOTERS: N_("all who take part, abstentions included"),
    MajorityBase.PRESENT_AND_REPRESENTED: N_("the members present and represented"),
    MajorityBase.PRESENT: N_("the members present"),
    MajorityBase.ROLL: N_("all members with a vote"),
    MajorityBase.CONSENT: N_("all who take part, if the votes against stay below this share"),
}


def format_majority(statutes: Statutes) -> str:
    """Describe the required majority, e.g. « plus de la moitié des suffrages exprimés » (AG-24)."""
    fraction = statutes.majority if statutes.specifies_majority else None
    return format_majority_share(fraction, statutes.majority_base, is_strict=statutes.majority_is_strict)


def format_majority_share(fraction: Fraction | None, majority_base: MajorityBase, *, is_strict: bool) -> str:
    """Describe a majority from its terms; None is the simple majority."""
    if fraction is None:
        return _("more votes for than against")
    base = _(_MAJORITY_BASES[majority_base])
    if fraction == 1:
        return _("unanimity of {base}", base=base)
    share = N_("more than {fraction}") if is_strict else N_("at least {fraction}")
    return _("{share} of {base}", share=_(share, fraction=format_fraction(fraction)), base=base)


def format_majorities(statutes: Statutes, dissolving: Statutes | None) -> str:
    """Describe the majority of an assembly, preceded by the majority for dissolution if it differs."""
    if dissolving is None or format_majority(dissolving) == format_majority(statutes):
        return format_majority(statutes)
    return _(
        "{own} to dissolve{article}, and {usual} for other decisions",
        own=format_majority(dissolving),
        usual=format_majority(statutes),
        article=format_article_suffix(dissolving.articles.get("majority")),
    )


def format_second_meeting_delay(statutes: Statutes) -> str:
    """Format the minimum delay between a failed quorum and the second meeting, if any (AG-11)."""
    if statutes.second_gap_days:
        return format_day_count(statutes.second_gap_days, is_clear=statutes.specifies_clear_days)
    return ""


def explain_quorum(figures: QuorumFigures) -> tuple[str, ...]:
    """Explain step by step how the quorum is computed (AG-20, AG-21)."""
    if figures.is_base_stated:
        steps = [_("The membership was entered with the totals of the attendance sheet.")]
    else:
        steps = [
            ngettext("{count} member on the roll.", "{count} members on the roll.", figures.member_count),
            ngettext("{count} of them without a vote.", "{count} of them without a vote.", figures.without_vote_count),
        ]
    steps.append(_("Number used to calculate the quorum: {base}.", base=figures.base))
    if figures.threshold is None or figures.fraction is None:
        return (*steps, _("The recorded rules set no quorum."))

    product = f"{figures.base} × {figures.fraction.numerator} / {figures.fraction.denominator}"
    share = compute_quorum_threshold(figures.base, figures.fraction, figures.is_strict)
    rounded = _("raised to the next whole number") if figures.is_strict else _("rounded up")
    steps.append(
        _(
            "{share}: {product}, {rounded}: {threshold}.",
            share=capitalise_first(format_quorum_share(figures)),
            product=product,
            rounded=rounded,
            threshold=share,
        )
    )

    if share < figures.threshold:
        steps.append(
            _("The quorum is raised to the minimum set by the statutes: {threshold}.", threshold=figures.threshold)
        )
    elif share > figures.threshold:
        steps.append(
            _("The quorum is limited to the maximum set by the statutes: {threshold}.", threshold=figures.threshold)
        )

    if figures.counts_represented:
        steps.append(_("Members present or represented count towards the quorum."))
    else:
        steps.append(_("Only members present count towards the quorum."))
    if figures.non_voter_ids:
        steps.append(_("Members who are late with their dues count for the quorum, but do not vote."))
    elif figures.base > figures.voter_count and not (figures.counts_votes or figures.is_base_stated):
        steps.append(_("Members who cannot vote are included in the total, but are not counted as present."))
    return tuple(steps)


def _format_without_year(day: date, *, with_weekday: bool = False) -> str:
    text = format_long_date(day) if with_weekday else format_date(day)
    return text.removesuffix(f" {day.year}")


def format_minutes_state(state: MinutesState, is_short: bool = False) -> str:
    """Return the label of the state of formal minutes or, with ``is_short``, of meeting notes."""
    if is_short:
        labels = {MinutesState.NONE: _("Notes to write"), MinutesState.DRAFT: _("Notes in progress")}
        return labels.get(state, _("Notes finished"))
    return {
        MinutesState.NONE: _("Minutes to write"),
        MinutesState.DRAFT: _("Minutes being written"),
        MinutesState.SIGNED: _("Minutes signed"),
        MinutesState.APPROVED: pgettext("short", "Minutes approved"),
        MinutesState.SEALED: _("In the minute book"),
    }[state]


def format_representative(representative: str, reasons: Sequence[Reason]) -> str:
    """Name who votes for a member on the roll: a child's guardian, with that title, or else the representative."""
    note = find_guardian_note(reasons)
    return representative if note is None else format_reasons((note,))


def format_voting_age_rule(statutes: Statutes) -> str:
    """Say in a sentence what becomes of the vote of a member under the voting age."""
    if not statutes.specifies("voting_age", "guardian_votes"):
        return _(
            "By custom, the legal guardian votes for a child under {age}. Your statutes may say otherwise.",
            age=statutes.voting_age,
        )
    if statutes.guardian_votes:
        return _("Before the age of {age}, the legal guardian votes for the child.", age=statutes.voting_age)
    return _("Members vote from the age of {age}.", age=statutes.voting_age)


def format_quorum_count(quorum: QuorumCount) -> str:
    """State whether the quorum is reached; empty without a rule or without attendees."""
    if quorum.threshold is None or not (quorum.room or quorum.remote):
        return ""
    if quorum.is_in_doubt:
        return _("The quorum is reached only with the members on video")
    values = {"counted": quorum.counted, "base": quorum.base, "needed": quorum.threshold}
    if quorum.is_reached:
        return _("The quorum is reached: {counted} of {base} ({needed} required).", **values)
    return _("The quorum is not reached: {counted} of {base} ({needed} required).", **values)


@document_language()
def format_default_meeting_title(kind: MeetingKind, held_on: date) -> str:
    """Return the default title of a meeting, e.g. « Assemblée générale ordinaire 2027 »."""
    label = _(kind.label)
    return f"{label} {held_on.year}" if kind in ASSEMBLIES else label
