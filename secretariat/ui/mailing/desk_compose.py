"""What one reader gets, made away from the window: the text, the files that go with it, the pages of a letter."""

from __future__ import annotations

import io
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from mimetypes import guess_type
from pathlib import Path

from secretariat.base.databases import read_chosen
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_
from secretariat.documents.letter_parts import Letter
from secretariat.documents.merging import page_count, safe_pdf
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.rows import Addressee, Enclosure, File
from secretariat.store.attachments import LARGEST, refuse_useless


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """Whose message is looked at, which way he gets it, and the keys of what goes with it."""

    text: Correspondence
    addressee: Addressee
    by_email: bool
    on_paper: bool
    keys: Collection[str]
    is_whole: bool = False  # its page at once, however small


@dataclass(frozen=True, slots=True, kw_only=True)
class Composed:
    """The text of an e-mail or the pages of a letter; or why there is none."""

    wanted: Wanted
    letter: Letter | None = None
    pages: bytes = b""
    fault: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Joined:
    """A file that goes with an e-mail, as its tile shows it; ``page_count`` is 0 for what has no pages."""

    label: str
    is_own: bool
    name: str
    pages: bytes
    page_count: int


def compose(wanted: Wanted) -> Composed:
    """The message of one reader."""
    try:
        if wanted.by_email:
            return Composed(wanted=wanted, letter=wanted.text.letter(wanted.addressee, by_email=True))
        return Composed(wanted=wanted, pages=pages_of(wanted))
    except Refusal as refusal:
        return Composed(wanted=wanted, fault=str(refusal))


def pages_of(wanted: Wanted) -> bytes:
    """The letter of one reader on paper, with what goes behind it."""
    target = io.BytesIO()
    wanted.text.write_pages(target, (wanted.addressee,), wanted.keys)
    return target.getvalue()


def count_pages(text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> int:
    """How many pages the letters of these readers have, with what goes behind them."""
    target = io.BytesIO()
    text.write_pages(target, addressees, keys)
    return page_count(target.getvalue())


def longer_letters(text: Correspondence, addressees: Sequence[Addressee], keys: Collection[str]) -> tuple[str, ...]:
    """The names of those whose letters have more pages than the shortest."""
    counts = [count_pages(text, (each,), keys) for each in addressees]
    return tuple(each.name for each, count in zip(addressees, counts, strict=True) if count > min(counts))


def joined(wanted: Wanted) -> tuple[Joined, ...]:
    """The files that go with somebody's e-mail, in order."""
    found = []
    for enclosure in enclosures(wanted.text):
        if enclosure.key in wanted.keys:
            for file in wanted.text.files(wanted.addressee, (enclosure.key,)):
                pages = b"" if not _is_pdf(file) else file.content if enclosure.is_own else safe_pdf(file.content)
                found.append(
                    Joined(
                        label=enclosure.label,
                        is_own=enclosure.is_own,
                        name=file.name,
                        pages=pages,
                        page_count=page_count(pages) if pages else 0,
                    )
                )
    return tuple(found)


def enclosures(text: Correspondence) -> tuple[Enclosure, ...]:
    """All that may go with a text: what its maker offers, then the files joined on the desk."""
    own = (
        Enclosure(
            key=each.name, label=each.name.rpartition(".")[0] or each.name, is_own=False, is_printed=_is_pdf(each)
        )
        for each in text.joined
    )
    return (*text.enclosures, *own)


def read_file(path: Path) -> File:
    """A file to go with every message. Raises ``Refusal``."""
    try:
        content = read_chosen(path, LARGEST)
    except OSError as error:
        raise Refusal(N_("“{name}” cannot be read: {reason}"), name=path.name, reason=error.strerror) from error
    refuse_useless(content, path.name)
    file = File(name=path.name, content=content, media_type=guess_type(path.name)[0] or "application/octet-stream")
    if _is_pdf(file) and not safe_pdf(content):
        raise Refusal(N_("“{name}” cannot be opened: it is damaged, or no PDF. Choose another copy."), name=path.name)
    return file


def _is_pdf(file: File) -> bool:
    return file.media_type == "application/pdf"
