"""Write the minutes' sentences on the quorum's rule, figures and changes (AG-22)."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import NO_BREAK
from secretariat.features.meetings.minutes.rules.meeting_facts import QuorumFact
from secretariat.features.meetings.minutes.rules.name_formatting import prefix_with_to
from secretariat.features.meetings.minutes.rules.number_spelling import spell_fraction_with_article
from secretariat.features.meetings.text import format_quorum_bounds


def format_quorum_rule_sentence(quorum: QuorumFact) -> str:
    """Format the sentence stating the required quorum and its article; empty if the statutes set none."""
    if quorum.fraction is None:
        return ""
    words = spell_fraction_with_article(quorum.fraction)
    share = (
        pgettext("quorum", "more than {fraction}", fraction=words)
        if quorum.is_strict
        else pgettext("quorum", "at least {fraction}", fraction=prefix_with_to(words))
    )
    if quorum.is_plus_one:
        share = prefix_with_to(_("half plus one"))
    if quorum.counts_votes:
        share = _("{share} of the votes", share=share)
    elif quorum.counts_up_to_date:
        share = _("{share} of the members up to date", share=share)
    else:
        share = _("{share} of the members", share=share)
    share += format_quorum_bounds(quorum.floor, quorum.cap)
    article = f"{NO_BREAK}({quorum.article})" if quorum.article else ""
    return _("The quorum is {share}{article}.", share=share, article=article)


def format_quorum_numbers(quorum: QuorumFact) -> str:
    """Format a quorum's figures, e.g. « 39 présents ou représentés sur 178, pour 45 requis »."""
    count, values = quorum.counted, {"base": quorum.base, "threshold": quorum.threshold or 0}
    if quorum.advance and not quorum.counts_votes:  # Advance voters are neither present nor represented.
        return ngettext(
            "{count} taking part of {base}, {threshold} required",
            "{count} taking part of {base}, {threshold} required",
            count,
            **values,
        )
    if quorum.counts_votes:
        if quorum.counts_represented:
            return ngettext(
                "{count} vote present or represented of {base}, {threshold} required",
                "{count} votes present or represented of {base}, {threshold} required",
                count,
                **values,
            )
        return ngettext(
            "{count} vote present of {base}, {threshold} required",
            "{count} votes present of {base}, {threshold} required",
            count,
            **values,
        )
    if quorum.counts_represented:
        return ngettext(
            "{count} present or represented of {base}, {threshold} required",
            "{count} present or represented of {base}, {threshold} required",
            count,
            **values,
        )
    return ngettext(
        "{count} present of {base}, {threshold} required",
        "{count} present of {base}, {threshold} required",
        count,
        **values,
    )


def format_quorum_update(quorum: QuorumFact, *, has_new_rule: bool = False) -> str:
    """Restate a quorum that changed before a resolution (AG-22), with its rule if that changed too."""
    if quorum.threshold is None:
        return ngettext("One member takes part.", "{count} members take part.", quorum.counted)
    if has_new_rule:
        figures = _("There are {figures}{ways}.", figures=format_quorum_numbers(quorum), ways="")
        return " ".join(part for part in (format_quorum_rule_sentence(quorum), figures) if part)
    if quorum.is_reached:
        return _("The quorum remains reached: {figures}.", figures=format_quorum_numbers(quorum))
    return _("The quorum is no longer reached: {figures}.", figures=format_quorum_numbers(quorum))
