"""What a convocation says of the votes to come: who stands for which seats, and how one may vote before the day."""

from __future__ import annotations

from secretariat.association.rules import Statutes
from secretariat.base.formats import NO_BREAK, date_text, enumeration
from secretariat.base.i18n import _, ngettext
from secretariat.meetings.rows import ConvocationDraft


def candidacy_text(draft: ConvocationDraft) -> tuple[str, ...]:
    """The call for candidates as it was written; without one, each election with who stands on the day of the letter.

    Beside a call, several elections get a short line each and one alone none: more would cost each letter a sheet.
    """
    said = [part.strip() for part in draft.meeting.candidacy_text.split("\n") if part.strip()]
    is_written = bool(said)
    for each in () if is_written and len(draft.elections) == 1 else draft.elections:
        seats = ngettext("{count} seat to fill", "{count} seats to fill", each.seats)
        text = _("{title}: {seats}.", title=each.title, seats=seats)
        if each.candidates and not is_written:
            text += " " + ngettext(
                "Candidacy received by {date}: {names}.",
                "Candidacies received by {date}: {names}.",
                len(each.candidates),
                date=date_text(draft.issued_on),
                names=enumeration(each.candidates),
            )
        said.append(text)
    return tuple(said)


def advance_text(statutes: Statutes) -> tuple[str, ...]:
    """That one may vote online or by post; nothing where the statutes do not say so."""
    ways = {"electronic_vote_allowed": _("online"), "postal_vote_allowed": _("by correspondence")}
    ways = {name: way for name, way in ways.items() if getattr(statutes, name)}
    if not ways:
        return ()
    articles = ", ".join(dict.fromkeys(statutes.articles[name] for name in ways if name in statutes.articles))
    values = {"ways": enumeration(list(ways.values())), "article": f"{NO_BREAK}({articles})" if articles else ""}
    if statutes.advance_for_elections_only:
        allowed = _("The statutes let you vote {ways} in elections{article}.", **values)
    else:
        allowed = _("The statutes let you vote {ways}{article}.", **values)
    once = _("Ask the association how, unless it has told you. Who votes this way does not vote again in the sitting.")
    return (f"{allowed} {once}",)
