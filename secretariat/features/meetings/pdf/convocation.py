"""Write an assembly's convocations, a letter and a proxy form per member, thousands in seconds (AG-6, AG-16)."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cached_property

from secretariat.core.i18n import _
from secretariat.core.progress import Progress
from secretariat.features.meetings.pdf.convocation_content import Convocation, ConvocationRecipient
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import LetterPageWriter
from secretariat.pdf.document_series import build_series_pdfs, write_series
from secretariat.pdf.letter_content import Letter, LetterList, LetterParagraphs, LetterPart
from secretariat.pdf.reply_page import ProxyPages
from secretariat.pdf.writer import PdfWriter


def write_convocations(
    target: Target,
    convocation: Convocation,
    recipients: Iterable[ConvocationRecipient],
    *,
    progress: Progress | None = None,
    invariant: bool = False,
    pages_of: Callable[[ConvocationRecipient, int, int], None] | None = None,
) -> tuple[int, ...]:
    """Write all convocations into one PDF and return each one's page count, in recipient order.

    The other arguments are those of ``write_series``.
    """
    return write_series(
        target,
        recipients,
        lambda pdf: _ConvocationWriter(pdf, convocation).write,
        title=convocation.title,
        author=convocation.letterhead.name,
        progress=progress,
        invariant=invariant,
        pages_of=pages_of,
    )


def build_convocation_pdfs(convocation: Convocation, recipients: Iterable[ConvocationRecipient]) -> list[bytes]:
    """Return each recipient's convocation as a separate PDF, for e-mail attachments."""
    return build_series_pdfs(
        recipients,
        lambda pdf: _ConvocationWriter(pdf, convocation).write,
        title=convocation.title,
        author=convocation.letterhead.name,
    )


def build_convocation_letter(convocation: Convocation, recipient: ConvocationRecipient) -> Letter:
    """Build one recipient's convocation letter, without the reply page."""
    if not recipient.has_proxy_form:
        convocation = convocation.without_proxy or convocation

    parts: list[LetterPart] = [
        LetterParagraphs(paragraphs=tuple(filter(None, (recipient.salutation, *recipient.opening))))
    ]
    if convocation.agenda:
        parts.append(LetterList(title=_("Agenda"), points=convocation.agenda))
    parts += convocation.online_vote
    if convocation.notices:
        parts.append(LetterParagraphs(paragraphs=convocation.notices, is_boxed=True))
    parts.append(LetterParagraphs(paragraphs=recipient.closing))

    return Letter(
        subject=convocation.title,
        subtitle=convocation.subtitle,
        parts=tuple(parts),
        signatories=convocation.signatories,
        place_and_date=convocation.place_and_date,
        address_lines=recipient.address_lines,
        reference_lines=tuple(filter(None, (convocation.case_line, *recipient.reference_lines))),
        pictures=convocation.pictures,
    )


class _ConvocationWriter:
    """Write a meeting's letters, each followed by its reply page."""

    def __init__(self, pdf: PdfWriter, convocation: Convocation) -> None:
        self._pdf = pdf
        self._convocation = convocation
        self._letters = LetterPageWriter(pdf, convocation.letterhead)
        self._proxy = ProxyPages(pdf, convocation.letterhead, convocation.participation, convocation.title)

    @cached_property
    def _reply_only(self) -> ProxyPages:
        content = self._convocation.without_proxy or self._convocation
        return ProxyPages(self._pdf, content.letterhead, content.participation, content.title)

    def write(self, recipient: ConvocationRecipient) -> int:
        """Write one recipient's letter and reply page, and return the page count."""
        if not self._convocation.has_reply_page:
            return self._letters.write(build_convocation_letter(self._convocation, recipient))

        reply = self._proxy if recipient.has_proxy_form else self._reply_only
        letter_pages = self._letters.write(
            build_convocation_letter(self._convocation, recipient), following=reply.page_count
        )

        count = letter_pages + reply.page_count
        reply.write(
            recipient.giver,
            number_text=recipient.number_text,
            votes_text=recipient.votes_text,
            token=recipient.proxy_token,
            access_code=recipient.access_code,
            footers=[self._letters.footer(number, count) for number in range(letter_pages + 1, count + 1)],
        )
        return count
