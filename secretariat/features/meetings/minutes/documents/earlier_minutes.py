"""Convert the formal minutes that were finished before 2.0 into the text of a page, when they are corrected."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import time
from itertools import chain, takewhile

from secretariat.core.i18n import _, for_document
from secretariat.core.locale_formatting import format_time
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.core.structs import Struct
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes
from secretariat.features.meetings.minutes.rules.meeting_facts import AnnexFact
from secretariat.features.meetings.minutes.rules.number_spelling import format_resolution_ordinal
from secretariat.features.meetings.minutes.rules.signing_line import remove_signing_line
from secretariat.features.meetings.rules.minutes_text import (
    find_section_end,
    format_block,
    join_paragraphs,
    split_annexes,
    split_paragraphs,
)

_REFERENCE = re.compile(r"^\{\{\w+( \w+)*\}\}$", re.MULTILINE)
_MARGIN_TIME = re.compile(r"\[\d[^\]]*\]")

# What only the printed text still says.
_TELLERS = re.compile(r"(?:Scrutateurs\s:|Les votes sont comptés par) .*")
_OPENING_HOUR = re.compile(r"Le \S+\s\S+\s\d{4} à (\d+\sh(?:\s\d\d)?),")
_WITHDRAWAL = re.compile(r"(retire sa candidature|retirent leur candidature|renonce à son poste)\.$")

# The sentences of the page's opening that each generated passage held.
_OPENING_SENTENCES = {
    "opening": ("meeting", "place", "chair", "secretary"),
    "convocation": ("first_meeting", "postponement", "convocation", "documents"),
    "agenda": ("agenda",),
    "attendance": ("attendance", "minors", "non_voters", "guests", "names", "overruled", "quorum"),
}
ALL_OPENING_SENTENCES = (*chain(*_OPENING_SENTENCES.values()), "online", "excused_guests", "movements")

# What the versions before 1.2.0 wrote. These patterns must not follow later changes of wording.
_WRITTEN_OPENING = re.compile(
    r"L’an deux mille|In the year |^Le \d\w*\s\w+\s\d{4}[^,]*, les membres d.+ se sont réunis"
    r"|^À l’ouverture, on compte ",
    re.MULTILINE,
)
_WRITTEN_LABEL = re.compile(r"(\*\*|### )(?P<name>([\w-]+ r|R)ésolution)\b")
_WRITTEN_RESULT = re.compile(
    r"(Cette r|R)ésolution(, mise aux voix, est)? \*\*(adoptée|rejetée)\*\*|Cette résolution n’est pas mise aux voix\.$"
    r"|Vote [^.]+majorité requise|Le quorum (reste|demeure) atteint"
)
_WRITTEN_ELECTION = re.compile(
    r"(L’assemblée|Le conseil|Le bureau)[^.]* (ré)?élit |.*sièges? (est|sont) à pourvoir|Candidat\w*\s: "
    r"|\*\*\w+ tour\*\*\s: \d|\| Candidat \||Sièges pourvus à ce tour|(\*\*|### )Élection\b"
)


class WrittenVote(Struct, frozen=True, kw_only=True):
    """Describe a vote to find in a text: resolution ``number``, or an election if None, under the title ``item``."""

    key: str
    item: str
    number: int | None
    text: str


def has_written_opening(text: str) -> bool:
    """Return whether a text itself says who met and when."""
    return _WRITTEN_OPENING.search(text) is not None


def convert_written_text(text: str, votes: Sequence[WrittenVote]) -> str:
    """Return minutes that were stored as printed, with a block for each vote and without their generated ending.

    A block replaces only the sentences that the program is known to have written: any other may have been typed.
    """
    body, _list_of_annexes = split_annexes(remove_signing_line(text))
    paragraphs = [part for part in split_paragraphs(body) if not _MARGIN_TIME.fullmatch(part)]
    for vote in votes:
        start, end = _find_written_passage(paragraphs, vote)
        passage = paragraphs[start:end]
        is_generated = [_is_generated(part, vote) for part in passage]
        first = is_generated.index(True) if any(is_generated) else len(passage)
        kept = [part for part, is_replaced in zip(passage, is_generated, strict=True) if not is_replaced]
        paragraphs[start:end] = [*kept[:first], format_block(vote.key), *kept[first:]]
    return join_paragraphs(paragraphs)


def _find_written_passage(paragraphs: list[str], vote: WrittenVote) -> tuple[int, int]:
    """Return the range of a resolution's paragraphs, or of an election's item; an empty one if there are none."""
    if vote.number is not None:
        names = (format_resolution_ordinal(vote.number).lower(), "résolution")
        for start, part in enumerate(paragraphs):
            if (label := _WRITTEN_LABEL.match(part)) and label["name"].lower() in names:
                following = paragraphs[start + 1 :]
                own = takewhile(lambda other: not other.startswith("#") and not _WRITTEN_LABEL.match(other), following)
                return start, start + 1 + len(list(own))

    # Only the headings of items end a section: an election had a smaller one of its own.
    sections = [part.lstrip("#") if part.startswith("###") else part for part in paragraphs]
    end = find_section_end(join_paragraphs(sections), vote.item) if vote.item else None
    if end is None:
        return len(paragraphs), len(paragraphs)
    if vote.number is not None:
        return end, end
    return max(rank for rank in range(end) if sections[rank].startswith("#")) + 1, end


def _is_generated(paragraph: str, vote: WrittenVote) -> bool:
    if vote.number is None:
        return _WRITTEN_ELECTION.match(paragraph) is not None
    if _WRITTEN_RESULT.match(paragraph):
        return True
    wording = re.sub(r"^(\*\*.*?\*\*|### .*)", "", paragraph) if _WRITTEN_LABEL.match(paragraph) else paragraph
    words = " ".join(wording.replace("\\", "").split())
    return not words or words in (" ".join(line.split()) for line in vote.text.splitlines())


def list_written_sentences(draft: str) -> list[str]:
    """List the sentences of the opening that the converted text already says, in the user's words or with times."""
    reworded = re.findall(r"^\{\{(\w+)\}\}\n\{\{[0-9a-f]{8}\}\}", draft, flags=re.MULTILINE)
    keys = [key for passage in reworded for key in _OPENING_SENTENCES.get(passage, ())]
    return [*keys, "movements"] if "{{movement " in draft else keys


def convert_printed_text(
    printed: QuotableMinutes,
    draft: str,
    keys: Mapping[int | str, str],
    annexes: Iterable[AnnexFact],
    starts: time | None,
) -> str:
    """Return the printed text without its generated opening and ending, and with a block for each vote and annex.

    Args:
        draft: The text as it was stored, with a reference such as ``{{item 3}}`` for each generated passage.
        keys: The key of each resolution by its number, and of each election by itself, in order.
        starts: The hour for which the meeting was convened, which the page's opening gives.
    """
    # The user's wording of a generated passage was stored as a quotation under its reference.
    typed = set(split_paragraphs(re.sub(r"^> ?", "", _REFERENCE.sub("", draft), flags=re.MULTILINE)))
    body, _list_of_annexes = split_annexes(remove_signing_line(printed.document.body))
    paragraphs = [part for part in split_paragraphs(body) if part in typed or not _MARGIN_TIME.fullmatch(part)]

    opening_length = 0
    for passage in (printed.opening, printed.attendance, printed.rules):
        for paragraph in split_paragraphs(passage):
            if paragraph in paragraphs:
                opening_length = max(opening_length, paragraphs.index(paragraph) + 1)
    kept = []
    if (hour := _OPENING_HOUR.match(printed.opening)) and hour[1] != format_time(starts):
        kept.append(for_document(_("The meeting is opened at {hour}.", hour=hour[1])))
    for part in paragraphs[:opening_length]:
        kept += [part] if part in typed else _TELLERS.findall(part)
    text = "\n\n" + "\n\n".join((*kept, *paragraphs[opening_length:])) + "\n\n"

    election_keys = (key for number, key in keys.items() if isinstance(number, str))
    passages = [
        (next(election_keys, None) if vote.number is None else keys.get(vote.number), vote.text)
        for vote in printed.votes
    ]
    for annex in annexes:
        name = _("Annex {number}: {title}", number=annex.number, title=escape_markdown_inline(annex.title))
        passages.append((annex.key, for_document(name) + "."))

    for key, passage in passages:
        if key and passage:
            wanted = "\n\n".join(split_paragraphs(passage))
            remarks = [part for part in split_paragraphs(passage) if part in typed or _WITHDRAWAL.search(part)]
            block = "\n\n".join((format_block(key), *remarks))
            text = text.replace(f"\n\n{wanted}\n\n", f"\n\n{block}\n\n", 1)
    return join_paragraphs(split_paragraphs(text))
