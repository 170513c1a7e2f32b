"""Write a short letterhead PDF with a title, a few facts, small tables and closing text."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.pdf.letter_content import LetterTable
from secretariat.pdf.letterhead import Letterhead


@dataclass(frozen=True, slots=True, kw_only=True)
class TableDocument:
    """Hold the content of a document of tables: ``facts`` go under the title, ``closing`` below the tables."""

    letterhead: Letterhead
    title: str
    facts: tuple[str, ...]
    tables: tuple[LetterTable, ...]
    closing: tuple[str, ...] = ()
