"""The signed minutes as the desk « Écrire » is given them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from secretariat.documents.letter_parts import Part, Words
from secretariat.mailing.phrases.wordings import Place
from secretariat.mailing.printing import WrittenLetters
from secretariat.mailing.rows import Addressee, File
from secretariat.meetings.printing import announced_values
from secretariat.meetings.rows import MeetingSheet


@dataclass(frozen=True, kw_only=True)
class MinutesLetters(WrittenLetters):
    """A few words, the lines that quote the fingerprints, and ``documents`` by the keys of their enclosures."""

    sheet: MeetingSheet
    marks: tuple[str, ...]
    documents: Mapping[str, File]

    def own_values(self, addressee: Addressee) -> Mapping[str, Any]:
        return announced_values(self.sheet)

    def part_at(self, place: Place, addressee: Addressee) -> Part | None:
        return Words(paragraphs=self.marks, is_boxed=True) if self.marks else None

    def enclosed(self, addressee: Addressee, keys: Collection[str]) -> tuple[File, ...]:
        return (*super().enclosed(addressee, keys), *(file for key, file in self.documents.items() if key in keys))
