"""Recognise and hide the web addresses that may be personal ballot links."""

from __future__ import annotations

import re
from dataclasses import replace

from secretariat.core.i18n import _
from secretariat.core.text_normalization import normalize
from secretariat.pdf.letter_content import Letter, LetterList, LetterListItem, LetterParagraphs, LetterPart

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


def hide_typed_links(letter: Letter) -> Letter:
    """Take the web addresses out of a letter's subject, paragraphs and agenda, for a second parent.

    A ballot may be on any site, so its link cannot be told from the others.
    """

    def hide(text: str) -> str:
        return replace_links(text, _("[link sent to the legal guardian]"))

    def hide_in_item(item: LetterListItem) -> LetterListItem:
        details = tuple(map(hide, item.details))
        return LetterListItem(title=hide(item.title), details=details, heading=hide(item.heading))

    def hide_in_part(part: LetterPart) -> LetterPart:
        if isinstance(part, LetterParagraphs):
            return replace(part, paragraphs=tuple(map(hide, part.paragraphs)))
        if isinstance(part, LetterList):
            return replace(part, points=tuple(map(hide_in_item, part.points)))
        return part

    return replace(letter, subject=hide(letter.subject), parts=tuple(map(hide_in_part, letter.parts)))
