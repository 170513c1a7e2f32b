"""Define the commands that edit newsletter issues and calls for tenders."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from secretariat.core.field_copying import UNCHANGED, Unchanged
from secretariat.core.field_validation import FieldValidator
from secretariat.core.i18n import N_
from secretariat.features.newsletter.rules import STANDARD_BLOCKS, BlockKind


@dataclass(frozen=True, slots=True, kw_only=True)
class SetBlock:
    """Enable or disable a block of an issue, or set its text.

    ``over`` is the text that the user started from, used to detect concurrent edits.
    """

    week: date
    block_id: int
    is_on: bool | Unchanged = UNCHANGED
    text: str | Unchanged = UNCHANGED
    over: str | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class AddBlock:
    """Append a block to an issue. An image or document block also has a file ``content``."""

    week: date
    kind: BlockKind
    text: str = ""
    file_name: str = ""
    content: bytes = b""

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.parse_choice("kind", BlockKind)
        if self.kind in STANDARD_BLOCKS:
            check.add_error("kind", N_("This section already exists. Tick it to include it."))
        check.finish()


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveTender:
    """Add a call for tenders, or change the one of ``id``; ``domains`` are names of domains of competence.

    Without any, it is for every reader.
    """

    id: int | None = None
    version: int | None = None
    title: str
    link: str = ""
    answer_by: date | None = None
    domains: tuple[str, ...] = ()

    def __post_init__(self) -> None:
        check = FieldValidator(self)
        check.collapse_all_spaces()
        check.require("title", N_("Enter a title for the call for tenders."))
        if self.link and (" " in self.link or "." not in self.link):
            check.add_error("link", N_("This link is not valid. Copy it from your browser’s address bar."))
        check.check_years()
        check.finish()
