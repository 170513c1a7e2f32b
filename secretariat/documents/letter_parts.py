"""What a letter says, part by part: the same parts make its page and its e-mail."""

from __future__ import annotations

from dataclasses import dataclass

from secretariat.documents.signatures import Signatory


@dataclass(frozen=True, slots=True, kw_only=True)
class Words:
    """Paragraphs of text, ``<b>…</b>`` bold; boxed ones stand in a panel with a bar at its left."""

    paragraphs: tuple[str, ...]
    is_boxed: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class AgendaItem:
    """One point of a list; ``details`` are paragraphs set under it (text of a resolution…).

    ``heading`` names the part of the list that begins with it.
    """

    title: str
    details: tuple[str, ...] = ()
    heading: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Points:
    """A titled list of numbered points, such as an agenda."""

    title: str
    points: tuple[AgendaItem, ...]


@dataclass(frozen=True, slots=True, kw_only=True)
class Table:
    """A small table with its titles; ``total`` is its last line, in bold. Columns of ``figures`` stand at the right."""

    title: str = ""
    titles: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    total: tuple[str, ...] = ()
    figures: frozenset[int] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class Settling:
    """« Pour régler »: labelled lines (IBAN, account holder, reference) and the text of the code to scan, if any."""

    title: str
    lines: tuple[tuple[str, str], ...]
    code: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    """One address to open, with the words that are shown for it; on paper the address itself is printed."""

    words: str
    address: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Coupon:
    """What the reader fills in, cuts off and returns: labels, each with room to write beside it."""

    title: str
    labels: tuple[str, ...]
    return_text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class NewsItem:
    """One line of news, with the day before it, if it has one, and its ``detail`` below it.

    ``address`` opens at a click on the text; ``note`` is said behind it, to this reader alone: « vous êtes inscrite ».
    ``actions`` are words with what they open, such as a message that is ready to be sent.
    """

    text: str = ""
    day: str = ""
    address: str = ""
    note: str = ""
    detail: str = ""
    actions: tuple[tuple[str, str], ...] = ()

    @property
    def pieces(self) -> tuple[tuple[str, str], ...]:
        """What stands on the line, each piece with what it opens."""
        return tuple(each for each in ((self.text, self.address), (self.note, ""), *self.actions) if each[0])


@dataclass(frozen=True, slots=True, kw_only=True)
class News:
    """A titled list of news; on paper with a ``code`` to scan, which opens the first of them."""

    title: str = ""
    items: tuple[NewsItem, ...]
    code: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Image:
    """A picture (PNG or JPEG) with the words for who does not see it; in an e-mail it is the file of that ``name``."""

    name: str
    content: bytes
    words: str = ""


Part = Words | Points | Table | Settling | Link | Coupon | News | Image


@dataclass(frozen=True, slots=True, kw_only=True)
class Letter:
    """One text for one reader, ready to be printed or sent; nothing in it is left to fill in.

    ``parts`` run from the salutation to the closing formula. ``subject`` is that of the e-mail and the title of the
    page; ``reference_lines`` and ``address_lines`` are printed only, ``sender_lines`` stand at the end of an e-mail.
    """

    subject: str
    parts: tuple[Part, ...]
    signatories: tuple[Signatory, ...] = ()
    place_and_date: str = ""
    subtitle: str = ""
    address_lines: tuple[str, ...] = ()
    reference_lines: tuple[str, ...] = ()
    sender_lines: tuple[str, ...] = ()

    def apart(self) -> tuple[list[Part], list[Coupon]]:
        """What stands above the signatures, and what the reader returns, below them."""
        coupons = [part for part in self.parts if isinstance(part, Coupon)]
        return [part for part in self.parts if part not in coupons], coupons
