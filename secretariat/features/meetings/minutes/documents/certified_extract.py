"""Build a certified extract from the passages of minutes."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from itertools import groupby, takewhile
from typing import NamedTuple

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_long_date
from secretariat.core.rich_text import MarkdownLine, escape_markdown_inline, join_run_texts, parse_markdown
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes, VotePassage
from secretariat.features.meetings.minutes.rules.marked_lines import read_decisions
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading
from secretariat.features.meetings.minutes.rules.signing_line import has_signing_line, remove_signing_line
from secretariat.features.meetings.pdf.minutes import MinutesContent
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import guess_subject
from secretariat.features.meetings.rules.minutes_text import parse_heading, split_paragraphs
from secretariat.features.meetings.rules.states import MinutesKind
from secretariat.pdf.signature_blocks import DocumentSignatory

WHOLE_TEXT_NOTICE = N_(
    "The extract will contain the whole text of the minutes, because a vote cannot be told from the rest. "
    "Read it before you hand it over."
)


class ExtractPassage(NamedTuple):
    """A passage of printed minutes in Markdown, with its position among their characters and the heading above it."""

    position: int
    heading: str
    text: str


def format_plain_text(markdown: str) -> str:
    """Return the words of a passage, with a line for each paragraph, list item or row of a table."""
    lines = []
    for part in parse_markdown(markdown):
        rows = [(part.runs,)] if isinstance(part, MarkdownLine) else part.rows
        lines += [" · ".join(map(join_run_texts, cells)) for cells in rows]
    return "\n".join(lines)


def list_preamble(minutes: QuotableMinutes) -> list[str]:
    """List the paragraphs typed before the first title. A text without a title has none: they would be all of it."""
    typed = split_paragraphs(minutes.typed_text)
    # Version 1.2.0 stored a reference in place of each title.
    first = list(takewhile(lambda part: not part.startswith(("#", "{{item")), typed))
    printed = split_paragraphs(minutes.document.body)
    return [] if first == typed else [part for part in first if part in printed]


def list_optional_paragraphs(minutes: QuotableMinutes) -> list[ExtractPassage]:
    """List the paragraphs that are no vote or decision, and that an extract carries only on request."""
    carried = (minutes.opening, minutes.attendance, minutes.rules, *list_preamble(minutes))
    quoted = {part for text in (*carried, *(vote.text for vote in minutes.votes)) for part in split_paragraphs(text)}

    body = minutes.document.body
    passages: list[ExtractPassage] = []
    heading = ""
    end = 0
    follows_introduction = False
    for part in split_paragraphs(body):
        start = body.find(part, end)
        end = start + len(part)
        heading = parse_heading(part) or heading
        is_decision = len(read_decisions(part)) == len(part.splitlines())
        is_optional = not (parse_heading(part) or part in quoted or is_decision or has_signing_line(part))
        if is_optional:
            start = passages.pop().position if follows_introduction else start
            passages.append(ExtractPassage(start, heading, body[start:end]))
        follows_introduction = is_optional and part.endswith(":")
    return passages


def _locate_votes(
    minutes: QuotableMinutes, chosen: Collection[VotePassage], preamble: list[str]
) -> list[ExtractPassage]:
    """Return the passages of the chosen votes. An election under another subject's heading goes under its own title."""
    passages = []
    position = 0
    for vote in filter(lambda vote: vote.text, minutes.votes):
        parts = split_paragraphs(vote.text)
        for part in parts:
            position = max(position, minutes.document.body.find(part, position))

        heading = vote.heading
        has_own_title = parts[0] == f"**{escape_markdown_inline(vote.title)}**"
        if vote.is_election and has_own_title and guess_subject(heading) is not AgendaSubject.ELECTION:
            heading = vote.title
            del parts[0]
        if vote in chosen:
            passages.append(ExtractPassage(position, heading, "\n\n".join(p for p in parts if p not in preamble)))
    return passages


def needs_whole_text(votes: Iterable[VotePassage]) -> bool:
    """Return whether an extract of these votes has to quote all the minutes."""
    return not all(vote.text for vote in votes)


def build_certified_extract(
    minutes: QuotableMinutes,
    votes: Sequence[VotePassage],
    *,
    kind: MinutesKind,
    decisions: Sequence[str] = (),
    paragraphs: Sequence[ExtractPassage] = (),
    source_note: str,
    signing_line: str,
    signatories: tuple[DocumentSignatory, ...],
) -> MinutesContent:
    """Build an extract that quotes the attendance, the preamble and what was chosen (AG-35).

    ``source_note`` names its source.
    """
    source = minutes.document
    if needs_whole_text(votes):
        # Nothing marks the votes in a free text, and sentences rebuilt from the records would not be a true copy.
        blocks = [remove_signing_line(source.body).strip()]
    else:
        blocks = [minutes.opening, minutes.attendance]
        if any(not vote.is_election for vote in votes):
            blocks.append(minutes.rules)
        preamble = list_preamble(minutes)
        blocks += preamble
        chosen = sorted((*_locate_votes(minutes, votes, preamble), *paragraphs), key=lambda passage: passage.position)
        for heading, passages in groupby(chosen, key=lambda passage: passage.heading):
            blocks.append(heading and format_markdown_heading(escape_markdown_inline(heading)))
            blocks += [passage.text for passage in passages]
        quoted_decisions = read_decisions("\n".join(blocks))
        for text in decisions:
            if text not in quoted_decisions:
                blocks.append(_("**Decision:** {text}", text=escape_markdown_inline(text)))

    blocks.append(escape_markdown_inline(source_note))
    blocks += ["**{}**".format(_("Certified true extract")), signing_line]

    title = N_("Extract of the minutes {of_meeting}")
    if kind is MinutesKind.SHORT:
        title = N_("Extract of the notes {of_meeting}")
    return MinutesContent(
        letterhead=source.letterhead,
        title=_(title, of_meeting=minutes.of_meeting),
        subtitle=capitalise_first(format_long_date(minutes.held_on)),
        held_on=minutes.held_on,
        facts=source.facts,
        pictures=source.pictures,
        body="\n\n".join(filter(None, blocks)),
        signatories=signatories,
    )
