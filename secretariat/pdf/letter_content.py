"""Define the parts of a letter's content, from which both its PDF and its e-mail are rendered."""

from __future__ import annotations

from secretariat.core.rich_text import (
    LINE_BREAK,
    MarkdownLine,
    MarkdownPart,
    MarkdownRun,
    flatten_parts,
    join_run_texts,
)
from secretariat.core.structs import Struct
from secretariat.pdf.letterhead import Letterhead
from secretariat.pdf.qr import SepaTransfer
from secretariat.pdf.signature_blocks import DocumentSignatory

LetterText = str | MarkdownPart
"""A paragraph of a letter: plain text, in which nothing is markup, or a formatted line or table."""


def to_markdown_part(text: LetterText) -> MarkdownPart:
    return MarkdownLine((MarkdownRun(text.replace("\n", LINE_BREAK)),)) if isinstance(text, str) else text


def to_plain_text(text: LetterText) -> str:
    return text if isinstance(text, str) else join_run_texts(flatten_parts((text,))).replace(LINE_BREAK, "\n")


def build_bold_line(bold_text: str, plain_text: str = "") -> MarkdownLine:
    """Return a paragraph that starts in bold."""
    runs = MarkdownRun(bold_text, is_bold=True), MarkdownRun(plain_text.replace("\n", LINE_BREAK))
    return MarkdownLine(runs if plain_text else runs[:1])


class LetterParagraphs(Struct, frozen=True, kw_only=True):
    """Hold paragraphs, headings, items, tables and pictures. Boxed ones appear in a panel with a bar on the left."""

    paragraphs: tuple[LetterText, ...]
    is_boxed: bool = False

    @property
    def parts(self) -> tuple[MarkdownPart, ...]:
        return tuple(map(to_markdown_part, self.paragraphs))

    @property
    def texts(self) -> tuple[str, ...]:
        """Return the words of each paragraph, without their styles."""
        return tuple(map(to_plain_text, self.paragraphs))


class LetterListItem(Struct, frozen=True, kw_only=True):
    """Hold one item of a numbered list. ``details`` are paragraphs below it, such as a resolution's text.

    ``heading`` is the title of a section that starts with this item.
    """

    title: str
    details: tuple[str, ...] = ()
    heading: str = ""


class LetterList(Struct, frozen=True, kw_only=True):
    """Hold a titled, numbered list, such as an agenda."""

    title: str
    points: tuple[LetterListItem, ...]


class LetterTable(Struct, frozen=True, kw_only=True):
    """Hold a small table. ``total`` is a bold last row; ``figures`` are the indexes of right-aligned columns.

    ``wide_column`` is the index of a column of sentences, which gets the most room.
    """

    title: str = ""
    titles: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]
    total: tuple[str, ...] = ()
    figures: frozenset[int] = frozenset()
    wide_column: int | None = None


class PaymentInstructions(Struct, frozen=True, kw_only=True):
    """Hold the « Pour régler » panel: labelled lines (IBAN, holder, reference) and the transfer of its QR code.

    ``link`` is a page for enrolling or paying online. It comes first, and has its own QR code on paper.
    """

    title: str
    lines: tuple[tuple[str, str], ...]
    transfer: SepaTransfer | None = None
    link: LetterLink | None = None


class LetterLink(Struct, frozen=True, kw_only=True):
    """Hold a link and its label. The printed letter also shows the address."""

    label: str
    address: str


class ReplyCoupon(Struct, frozen=True, kw_only=True):
    """Hold a form to fill in, cut off and return, with a blank beside each label."""

    title: str
    labels: tuple[str, ...]
    return_text: str = ""


class ReplyLink(Struct, frozen=True, kw_only=True):
    """A link that starts an e-mail to ``address``, and shows that e-mail's ``subject``. It is never printed."""

    address: str
    subject: str


LetterPart = LetterParagraphs | LetterList | LetterTable | PaymentInstructions | LetterLink | ReplyCoupon | ReplyLink


class Letter(Struct, frozen=True, kw_only=True):
    """Hold one recipient's fully rendered letter, ready to print or send.

    ``parts`` run from the salutation to the closing. ``subject`` is the e-mail subject and the printed title.
    ``reference_lines`` and ``address_lines`` are only printed; ``sender_lines`` end an e-mail.
    ``letterhead`` gives an e-mail its logo and colour, and replaces on paper the letterhead of the series.
    ``pictures`` are the (name, content) of those that the text may show.
    """

    subject: str
    parts: tuple[LetterPart, ...]
    signatories: tuple[DocumentSignatory, ...] = ()
    place_and_date: str = ""
    subtitle: str = ""
    address_lines: tuple[str, ...] = ()
    reference_lines: tuple[str, ...] = ()
    sender_lines: tuple[str, ...] = ()
    letterhead: Letterhead | None = None
    pictures: tuple[tuple[str, bytes], ...] = ()

    def split_coupons(self) -> tuple[list[LetterPart], list[ReplyCoupon]]:
        """Return (body parts, reply coupons), which go above and below the signatures."""
        coupons = [part for part in self.parts if isinstance(part, ReplyCoupon)]
        return [part for part in self.parts if part not in coupons], coupons
