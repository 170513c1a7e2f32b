"""Letters that wait to be posted, printed once more from the copies that were kept."""

from __future__ import annotations

import io
from pathlib import Path
from typing import TYPE_CHECKING, Any

from secretariat.association.printing import letterhead
from secretariat.association.reads import stationery
from secretariat.base.errors import Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.documents.letter import write_letters
from secretariat.documents.letter_parts import Letter, Words
from secretariat.documents.merging import bound, is_pdf, readable, written_with
from secretariat.documents.target import Target
from secretariat.mailing.rows import MessageRow, OutgoingMessage, mention_of
from secretariat.mailing.rules import MessageState

if TYPE_CHECKING:
    from secretariat.application.core import Application


def print_again(app: Application, mailing_id: int, target: Target, progress: Progress | None = None) -> int:
    """Print the letters that are sent again: as they were written, behind a page with the address of today; how many.

    Raises ``NothingToPrint``.
    """
    letters = [row for row in app.outbox.messages(mailing_id) if row.state is MessageState.PRINTED and row.replaces_id]
    with app.store.read() as unit:
        sheet = stationery(unit.session, app.today, app.store.person)
    said = _("This letter came back from another address. Here it is again, as it was written.")

    contents = {row.id: app.outbox.content(row.id) for row in letters}

    def cover(row: MessageRow) -> Letter:
        return Letter(
            subject=row.subject,
            subtitle=mention_of(row.channel),
            parts=(Words(paragraphs=_of_email(contents[row.id]) or (said,)),),
            place_and_date=_("{city}, {date}", city=sheet.association.city, date=date_text(sheet.on)),
            address_lines=tuple(row.address.splitlines()),
        )

    def write(file: Target, pages_of: Any) -> None:
        head = letterhead(sheet.association, sheet.logo)
        write_letters(file, head, letters, cover, title=said, progress=progress, pages_of=pages_of)

    kept = [each.files for each in contents.values()]
    behind = [[(file.name, file.content) for file in files if is_pdf(file.content)] for files in kept]
    written_with(target, write, behind, on_recto=sheet.association.letters_on_recto)
    return len(letters)


def _of_email(message: OutgoingMessage) -> tuple[str, ...]:
    """What stands before an e-mail that goes by post: its words, unless its reader's own paper says them."""
    if not message.text:
        return ()
    said = _("This message could not reach you by e-mail. Please tell us an address that works.")
    lines = message.text.partition("\n-- \n")[0].replace(" \n", " ").splitlines()
    return (said,) if message.digest else (said, *filter(str.strip, lines))


def print_letters(app: Application, mailing_id: int, target: Path, progress: Progress | None = None) -> int:
    """Print what is still to be posted, once more, from the copies that were kept; how many letters.

    Those that are sent again come first, behind the page with the address of today.
    """
    progress = progress or Progress()
    letters = [row for row in app.outbox.messages(mailing_id) if row.state is MessageState.PRINTED]
    pages: list[bytes] = []
    if any(row.replaces_id for row in letters):
        again = io.BytesIO()
        print_again(app, mailing_id, again)
        pages.append(again.getvalue())
    for count, row in enumerate(letters, start=1):
        if not row.replaces_id:
            files = app.outbox.content(row.id).files
            pages += [readable(file.name, file.content) for file in files if is_pdf(file.content)]
        progress.update(count, len(letters))
    if not pages:
        raise Refusal(N_("No copy of these letters was kept: write them again."))
    with app.store.read() as unit:
        on_recto = stationery(unit.session, app.today, app.store.person).association.letters_on_recto
    bound(target, pages, on_recto=on_recto)
    return len(letters)
