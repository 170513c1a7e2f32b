"""Word the ways of taking part that a convocation's reply page offers: attending, standing and voting online."""

from __future__ import annotations

from datetime import timedelta

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
    format_time,
)
from secretariat.features.association.rules import ASSEMBLIES
from secretariat.features.meetings.rows import ConvocationDraft, MeetingDetail
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.text.meeting_phrases import (
    format_article_suffix,
)
from secretariat.pdf.convocation_reply_options import ParticipationOption, ReplyChoice
from secretariat.pdf.letter_content import LetterLink, LetterParagraphs, LetterPart


def format_candidacy_paragraphs(draft: ConvocationDraft) -> tuple[str, ...]:
    """Return the written call for candidates, or else a paragraph per election with its candidates.

    To save a page per letter, a written call is followed by only one short line per election, and by none if there is a
    single election.
    """
    paragraphs = [part.strip() for part in draft.meeting.candidacy_text.split("\n") if part.strip()]
    is_written = bool(paragraphs)
    if is_written and len(draft.elections) == 1:
        return tuple(paragraphs)

    for election in draft.elections:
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

    if not is_written and (call := _format_call_for_candidates(draft)):
        paragraphs.append(call)
    return tuple(paragraphs)


def _format_call_for_candidates(draft: ConvocationDraft) -> str:
    """Say how to stand at an assembly's election, with a deadline only if one was entered."""
    meeting = draft.meeting
    has_election = draft.elections or any(item.subject is AgendaSubject.ELECTION for item in meeting.agenda)
    if meeting.kind not in ASSEMBLIES or not has_election:
        return ""

    due_on = meeting.candidacies_due_on
    if due_on is None and (days := meeting.statutes.compute_candidacy_closing_days(meeting.held_on)):
        due_on = meeting.held_on - timedelta(days=days)

    if due_on is None:
        return _("To stand for election, contact the association.")
    if due_on < draft.issued_on:
        return _("Candidacies closed on {date}.", date=format_date(due_on))
    return _("To stand for election, contact the association by {date}.", date=format_date(due_on))


def build_online_vote_parts(meeting: MeetingDetail) -> tuple[LetterPart, ...]:
    """Return the instructions and the link of the online vote, as far as they were entered."""
    parts: list[LetterPart] = []
    if instructions := meeting.voting_instructions.strip():
        lines = _("Online vote: {instructions}", instructions=instructions).splitlines()
        parts.append(LetterParagraphs(paragraphs=tuple(filter(None, lines))))
    if meeting.voting_link:
        parts.append(LetterLink(label=_("Vote online"), address=meeting.voting_link))
    return tuple(parts)


def format_advance_voting_paragraphs(meeting: MeetingDetail) -> tuple[str, ...]:
    """Explain online and postal voting; return an empty tuple if the statutes allow neither."""
    statutes = meeting.statutes
    methods: dict[str, str] = {}  # by the name of the rule that allows each
    if statutes.electronic_vote_allowed:
        methods["electronic_vote_allowed"] = _("online")
    if statutes.postal_vote_allowed:
        methods["postal_vote_allowed"] = _("by correspondence")
    if not methods:
        return ()

    articles = ", ".join(dict.fromkeys(statutes.articles[name] for name in methods if name in statutes.articles))
    values = {"ways": format_list(list(methods.values())), "article": format_article_suffix(articles)}
    if statutes.advance_for_elections_only:
        allowed = _("The statutes allow you to vote {ways} in elections{article}.", **values)
    else:
        allowed = _("The statutes allow you to vote {ways}{article}.", **values)
    if not build_online_vote_parts(meeting):
        allowed += " " + _("If you have not received the instructions, ask the association.")
    return (allowed + " " + _("You cannot vote again at the meeting."),)


def list_attendance_options(meeting: MeetingDetail) -> list[ParticipationOption]:
    """List the ways of attending in person: in the room, and by video."""
    options = []
    if meeting.place:
        address = ", ".join(part for part in (meeting.street, meeting.city) if part)
        lines = [part for part in (meeting.room, address) if part]
        if meeting.starts:
            lines.append(_("At {hour}", hour=format_time(meeting.starts)))
        options.append(ParticipationOption(mode=ReplyChoice.ROOM, title=_("In the room"), lines=tuple(lines)))

    if meeting.video_link:
        lines = [_("Using the link below")]
        if meeting.video_opens:
            lines.append(_("Opens at {hour}", hour=format_time(meeting.video_opens)))
        options.append(ParticipationOption(mode=ReplyChoice.REMOTE, title=_("Remotely"), lines=tuple(lines)))
    return options
