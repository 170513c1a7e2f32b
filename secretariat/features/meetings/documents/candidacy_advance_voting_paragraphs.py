"""Format the paragraphs of a convocation about candidacies and advance voting."""

from __future__ import annotations

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_list
from secretariat.features.association.rules import Statutes
from secretariat.features.meetings.rows import ConvocationDraft


def format_candidacy_paragraphs(draft: ConvocationDraft) -> tuple[str, ...]:
    """Return the written call for candidates, or else a paragraph per election with its candidates.

    To save a page per letter, a written call is followed by only one short line per election, and by none if there is a
    single election.
    """
    paragraphs = [part.strip() for part in draft.meeting.candidacy_text.split("\n") if part.strip()]
    is_written = bool(paragraphs)
    for election in () if is_written and len(draft.elections) == 1 else draft.elections:
        seats = ngettext("{count} seat to fill", "{count} seats to fill", election.seats)
        text = _("{title}: {seats}.", title=election.title, seats=seats)
        if election.candidates and not is_written:
            text += " " + ngettext(
                "Candidacy received by {date}: {names}.",
                "Candidacies received by {date}: {names}.",
                len(election.candidates),
                date=format_date(draft.issued_on),
                names=format_list(election.candidates),
            )
        paragraphs.append(text)
    return tuple(paragraphs)


def format_advance_voting_paragraphs(statutes: Statutes) -> tuple[str, ...]:
    """Explain online and postal voting; return an empty tuple if the statutes allow neither."""
    methods = {"electronic_vote_allowed": _("online"), "postal_vote_allowed": _("by correspondence")}
    methods = {name: method for name, method in methods.items() if getattr(statutes, name)}
    if not methods:
        return ()
    articles = ", ".join(dict.fromkeys(statutes.articles[name] for name in methods if name in statutes.articles))
    values = {"ways": format_list(list(methods.values())), "article": f"{NO_BREAK}({articles})" if articles else ""}
    if statutes.advance_for_elections_only:
        allowed = _("The statutes let you vote {ways} in elections{article}.", **values)
    else:
        allowed = _("The statutes let you vote {ways}{article}.", **values)
    once = _("Ask the association how, unless it has told you. Who votes this way does not vote again in the sitting.")
    return (f"{allowed} {once}",)
