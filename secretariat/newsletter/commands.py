"""What may be asked of the weekly letter."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.base.fields import KEPT, FieldCheck, Kept
from secretariat.base.i18n import N_
from secretariat.newsletter.rules import STANDING, BlockKind


@dataclass(frozen=True, slots=True, kw_only=True)
class SetBlock:
    """Tick a part of the letter of a week, or write its text; ``over`` is the text that was typed over."""

    week: date
    block_id: int
    is_on: bool | Kept = KEPT
    text: str | Kept = KEPT
    over: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AddBlock:
    """Add a part to the letter of a week, at its end; an image or a document brings its ``content``."""

    week: date
    kind: BlockKind
    text: str = ""
    file_name: str = ""
    content: bytes = b""

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.word("kind", BlockKind)
        if self.kind in STANDING:
            check.refuse("kind", N_("Every letter has this part already: tick it."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveTender:
    """Add a call for tenders, or change the one of ``id``; ``domains`` are names of domains of competence."""

    id: int | None = None
    version: int | None = None
    title: str
    link: str = ""
    answer_by: date | None = None
    domains: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        check = FieldCheck(self)
        check.squeeze_all()
        check.require("title", N_("Give the call for tenders a title: readers see it first."))
        if self.link and (" " in self.link or "." not in self.link):
            check.refuse("link", N_("This is no address of a page: copy it from the line above the page."))
        if not self.domains:
            check.refuse("domains", N_("Choose at least one domain: it tells who reads this call for tenders."))
        check.years()
        check.finish()
