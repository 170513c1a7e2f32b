"""Recognise and hide the web addresses that may be personal ballot links."""

from __future__ import annotations

import re
from dataclasses import replace
from itertools import groupby, islice

from secretariat.core.i18n import _
from secretariat.core.rich_text import (
    MarkdownRun,
    Runs,
    flatten_parts,
    format_printed_address,
    join_run_texts,
    normalize_runs,
)
from secretariat.core.template_markdown import map_runs
from secretariat.core.text_normalization import normalize
from secretariat.pdf.letter_content import Letter, LetterList, LetterListItem, LetterParagraphs, LetterPart, LetterTable

_WEB_ADDRESS = re.compile(r"(?i:https?://|\bwww\.)[^\s<]*[^\s<.,)]|\b(?:[\w-]+\.)+[a-z]{2,}/[^\s<]*[^\s<.,)]")

_CODE_IN_PATH = re.compile(r"\w[/?#].*[\dA-Z]")

_VOTE_WORDS = re.compile(
    r"\b(vot(e[srz]?|ere?[az]|ants?|ons|ing)|scrutins?|suffrages?|urnes?|elect(ion|eur|rice)s?|eli(re|sez)"
    r"|procurations?|candidate?s?|resolutions?|bulletins?(?! d'(adhesion|inscription|information))"
    r"|ballots?|balotilo|belenios)\b"
)

_ASSEMBLY_WORDS = re.compile(r"\b((?i:assembl[ée]e|convocation)|AG[OE]?)\b")


def may_hold_ballot_link(subject: str, text: str, *, is_for_one_address: bool = False) -> bool:
    """Return whether a message has a link, and speaks of voting or has an assembly as its subject.

    A personal link is pasted for one address, so there any mention of an assembly, or a code in the link, is enough.
    """
    message = f"{subject} {text}"
    links = [match[0] for match in _WEB_ADDRESS.finditer(message)]
    if not links:
        return False

    if is_for_one_address and (_ASSEMBLY_WORDS.search(text) or any(map(_CODE_IN_PATH.search, links))):
        return True
    return bool(_ASSEMBLY_WORDS.search(subject) or _VOTE_WORDS.search(normalize(message)))


def replace_links(text: str, replacement: str) -> str:
    """Replace each web address of a text."""
    return _WEB_ADDRESS.sub(replacement, text)


def list_text_links(letter: Letter) -> list[str]:
    """List the addresses behind the words of a letter's paragraphs."""
    paragraphs = (part for part in letter.parts if isinstance(part, LetterParagraphs))
    return [run.link for part in paragraphs for run in flatten_parts(part.parts) if run.link]


def hide_typed_links(letter: Letter) -> Letter:
    """Take the web addresses out of a letter's subject, text, tables and agenda, for a second parent.

    A ballot may be on any site, so its link cannot be told from the others.
    """

    def hide_in_item(item: LetterListItem) -> LetterListItem:
        details = tuple(map(_hide_in_text, item.details))
        return LetterListItem(title=_hide_in_text(item.title), details=details, heading=_hide_in_text(item.heading))

    def hide_in_part(part: LetterPart) -> LetterPart:
        if isinstance(part, LetterParagraphs):
            return replace(part, paragraphs=tuple(map_runs(text, _hide_in_runs) for text in part.parts))
        if isinstance(part, LetterList):
            return replace(part, points=tuple(map(hide_in_item, part.points)))
        if isinstance(part, LetterTable):
            return replace(part, rows=tuple(tuple(map(_hide_in_text, row)) for row in part.rows))
        return part

    return replace(letter, subject=_hide_in_text(letter.subject), parts=tuple(map(hide_in_part, letter.parts)))


def _hide_in_text(text: str) -> str:
    return replace_links(text, _("[link sent to the legal guardian]"))


def _hide_in_runs(runs: Runs) -> Runs:
    """Hide the links of a paragraph or a cell, and its addresses even if their style changes halfway."""
    unlinked: list[MarkdownRun] = []
    for link, group in groupby(runs, key=lambda run: run.link):
        words = tuple(group)
        if not _WEB_ADDRESS.match(link):
            unlinked += words
        elif format_printed_address(join_run_texts(words), link):
            unlinked += [*(run._replace(link="") for run in words), MarkdownRun(f" {link}")]
        else:
            unlinked.append(MarkdownRun(link))

    text = join_run_texts(tuple(unlinked))
    characters = list(text)
    for address in _WEB_ADDRESS.finditer(text):
        characters[address.start() : address.end()] = [_hide_in_text(address[0]), *[""] * (len(address[0]) - 1)]
    remaining = iter(characters)
    return normalize_runs(run._replace(text="".join(islice(remaining, len(run.text)))) for run in unlinked)
