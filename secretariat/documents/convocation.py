"""Convocations to an assembly, one letter and pouvoir per member, thousands in a few seconds (AG-6, AG-16)."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from secretariat.base.i18n import _
from secretariat.base.progress import Progress
from secretariat.documents.convocation_texts import Convocation, Recipient
from secretariat.documents.letter import LetterPages, each_of_series, write_series
from secretariat.documents.letter_parts import Letter, Points, Words
from secretariat.documents.page import Paper
from secretariat.documents.proxy_form import ProxyPages
from secretariat.documents.target import Target


def write_convocations(
    target: Target,
    convocation: Convocation,
    recipients: Iterable[Recipient],
    *,
    on_recto: bool = False,
    progress: Progress | None = None,
    invariant: bool = False,
    pages_of: Callable[[Recipient, int, int], None] | None = None,
) -> tuple[int, ...]:
    """Write all letters into one PDF and return how many pages each has, in the order of the recipients.

    The other arguments are those of :func:`secretariat.documents.letter.write_series`.
    """

    def begin(paper: Paper) -> Callable[[Recipient], int]:
        return _Convocations(paper, convocation).write

    return write_series(
        target,
        recipients,
        begin,
        title=convocation.title,
        author=convocation.letterhead.name,
        on_recto=on_recto,
        progress=progress,
        invariant=invariant,
        pages_of=pages_of,
    )


def each_convocation(convocation: Convocation, recipients: Iterable[Recipient]) -> list[bytes]:
    """The letter of each member as a PDF of its own, to go with an e-mail."""

    def begin(paper: Paper) -> Callable[[Recipient], int]:
        return _Convocations(paper, convocation).write

    return each_of_series(recipients, begin, title=convocation.title, author=convocation.letterhead.name)


def as_letter(convocation: Convocation, recipient: Recipient) -> Letter:
    """What one member reads before the page that comes back."""
    agenda = Points(title=_("Agenda"), points=convocation.agenda)
    parts = (
        Words(paragraphs=tuple(filter(None, (recipient.salutation, *recipient.opening)))),
        *((agenda,) if agenda.points else ()),
        *((Words(paragraphs=convocation.notices, is_boxed=True),) if convocation.notices else ()),
        Words(paragraphs=recipient.closing),
    )
    return Letter(
        subject=convocation.title,
        subtitle=convocation.subtitle,
        parts=parts,
        signatories=convocation.signatories,
        place_and_date=convocation.place_and_date,
        address_lines=recipient.address_lines,
        reference_lines=tuple(filter(None, (convocation.case_line, *recipient.reference_lines))),
    )


class _Convocations:
    """Writes the letters of one meeting, each with the page that comes back."""

    def __init__(self, paper: Paper, convocation: Convocation) -> None:
        self._convocation = convocation
        self._letters = LetterPages(paper, convocation.letterhead, convocation.mark)
        self._proxy = ProxyPages(paper, convocation.letterhead, convocation.participation, convocation.title)

    def write(self, recipient: Recipient) -> int:
        """Write one letter; returns its number of pages."""
        first = self._letters.write(as_letter(self._convocation, recipient), following=self._proxy.page_count)
        count = first + self._proxy.page_count
        self._proxy.write(
            recipient.giver,
            number_text=recipient.number_text,
            votes_text=recipient.votes_text,
            token=recipient.proxy_token,
            access_code=recipient.access_code,
            footers=[self._letters.footer(number, count) for number in range(first + 1, count + 1)],
        )
        return count
