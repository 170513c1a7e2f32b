"""Word the quorum of a meeting: its rule, its calculation and its count."""

from __future__ import annotations

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import format_fraction
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import (
    compute_quorum_threshold,
)
from secretariat.features.meetings.rules.presence import QuorumCount
from secretariat.features.meetings.rules.quorum import QuorumFigures
from secretariat.features.meetings.text.meeting_phrases import format_article_suffix, format_vote_count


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
    if figures.uncounted_ids:
        steps.append(_("Members who were only allowed to vote do not count for the quorum."))
    elif figures.non_voter_ids:
        steps.append(_("Members who are late with their dues count for the quorum, but do not vote."))
    elif figures.base > figures.voter_count and not (figures.counts_votes or figures.is_base_stated):
        steps.append(_("Members who cannot vote are included in the total, but are not counted as present."))
    return tuple(steps)


def format_quorum_count(quorum: QuorumCount) -> str:
    """State whether the quorum is reached; empty without a rule or without attendees."""
    if quorum.threshold is None or not (quorum.room or quorum.remote):
        return ""
    if quorum.is_in_doubt:
        return _("The quorum is reached only with the members on video")
    values = {"counted": quorum.counted, "base": quorum.base, "needed": quorum.threshold}
    if quorum.advance:
        online = N_("The quorum is reached: {counted} of {base} ({needed} required), including {advance} online.")
        both = N_(
            "The quorum is reached: {counted} of {base} ({needed} required), including {advance} online or by post."
        )
        return _(both if quorum.postal_count else online, advance=quorum.advance, **values)

    if quorum.is_reached:
        verdict = _("The quorum is reached: {counted} of {base} ({needed} required).", **values)
    else:
        verdict = _("The quorum is not reached: {counted} of {base} ({needed} required).", **values)
    return " ".join((verdict, *list_absent_voter_sentences(quorum.online_count, quorum.postal_count)))


def list_absent_voter_sentences(online_count: int, postal_count: int) -> list[str]:
    """State how many members voted without attending or being represented."""
    sentences = []
    if online_count:
        sentences.append(
            ngettext("One other member voted online.", "{count} other members voted online.", online_count)
        )
    if postal_count:
        sentences.append(
            ngettext("One other member voted by post.", "{count} other members voted by post.", postal_count)
        )
    return sentences
