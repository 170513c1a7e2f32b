"""Reprint letters that are waiting to be posted, from their stored copies."""

from __future__ import annotations

import io
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.progress import Progress
from secretariat.features.association.letterhead_data import build_letterhead
from secretariat.features.association.queries import load_stationery
from secretariat.features.mail.rows import MailAttachment, MessageRow, OutgoingMessage, format_delivery_mention
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.mail.text.merge_fields import format_place_and_date
from secretariat.features.members.rules.members import Channel
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.bulk_letter_writer import write_letters
from secretariat.pdf.enclosures import concatenate_pdfs, is_pdf, sanitize_enclosure, write_with_enclosures
from secretariat.pdf.letter_content import Letter, LetterParagraphs

if TYPE_CHECKING:
    from secretariat.application.facade import Application


@document_language()
def print_resent_letters(
    app: Application, mailing_id: int, target: Target, progress: Progress | None = None, stale_ids: Collection[int] = ()
) -> int:
    """Print the resent letters of a mailing, each behind a cover page with the current address.

    Returns the number of letters. Raises ``UserError`` if there is nothing to print.
    """
    envelopes = _group_by_envelope(
        row for row in app.outbox.messages(mailing_id) if row.replaces_id and row.id not in stale_ids
    )
    letters = [first for first, *_others in envelopes]
    with app.store.read() as unit:
        letter_stationery = load_stationery(unit.session, app.today, app.store.person)
    explanation = _("This letter could not be delivered to another address. We are sending it again unchanged.")

    contents = {row.id: app.outbox.message_content(row.id) for row in letters}

    def build_cover(row: MessageRow) -> Letter:
        return Letter(
            subject=row.subject,
            subtitle=format_delivery_mention(row.channel),
            parts=(LetterParagraphs(paragraphs=_build_email_cover_paragraphs(contents[row.id]) or (explanation,)),),
            place_and_date=format_place_and_date(letter_stationery.association.city, letter_stationery.on),
            address_lines=tuple(row.address.splitlines()),
        )

    def write(file: Target, pages_of: Callable[[object, int, int], None]) -> None:
        head = build_letterhead(letter_stationery.association, letter_stationery.logo)
        write_letters(file, head, letters, build_cover, title=explanation, progress=progress, pages_of=pages_of)

    stored_files = [_load_envelope_files(app, rows) for rows in envelopes]
    attachments = [[(file.name, file.content) for file in files if is_pdf(file.content)] for files in stored_files]
    write_with_enclosures(target, write, attachments)
    return len(letters)


def _group_by_envelope(rows: Iterable[MessageRow]) -> list[list[MessageRow]]:
    """Group the letters that wait to be posted, so that those of one family come together."""
    envelopes: defaultdict[int | str, list[MessageRow]] = defaultdict(list)
    for row in rows:
        if row.state is MessageState.PRINTED:
            is_family_letter = row.addressed_to and row.channel is Channel.PAPER
            envelopes[row.address if is_family_letter else row.id].append(row)
    return list(envelopes.values())


def _load_envelope_files(app: Application, rows: Sequence[MessageRow]) -> tuple[MailAttachment, ...]:
    """Load the stored files of one envelope; a letter that serves several members comes once."""
    first, *others = (app.outbox.message_content(row.id) for row in rows)
    return first.with_files_of(others).files


def _build_email_cover_paragraphs(message: OutgoingMessage) -> tuple[str, ...]:
    """Return the cover page paragraphs for an e-mail resent by post; empty for a letter.

    Includes the e-mail's text unless the recipient's own PDF already contains it.
    """
    if not message.text:
        return ()

    explanation = _("This message could not reach you by e-mail. Please tell us an address that works.")
    if message.digest:  # only set if the letter itself was attached
        return (explanation,)

    without_signature = message.text.partition("\n-- \n")[0]
    lines = without_signature.replace(" \n", " ").splitlines()  # a trailing space marks a wrapped line
    return (explanation, *(line for line in lines if line.strip()))


@document_language()
def print_letters(
    app: Application, mailing_id: int, target: Path, progress: Progress | None = None, stale_ids: Collection[int] = ()
) -> int:
    """Reprint the unposted letters of a mailing from their stored copies and return their number.

    Resent letters come first, each behind a cover page with the current address. The letters in ``stale_ids`` are left
    out. Raises ``OutdatedMailingError``, or ``UserError`` if no copy was kept.
    """
    app.outbox.check_not_outdated(mailing_id)
    progress = progress or Progress()
    rows_to_print = (row for row in app.outbox.messages(mailing_id) if row.id not in stale_ids)
    letters = [row for row in rows_to_print if row.state is MessageState.PRINTED]
    envelopes = _group_by_envelope(row for row in letters if not row.replaces_id)

    resent_count = 0
    pages: list[bytes] = []
    if any(row.replaces_id for row in letters):
        resent_pdf = io.BytesIO()
        resent_count = print_resent_letters(app, mailing_id, resent_pdf, stale_ids=stale_ids)
        pages.append(resent_pdf.getvalue())

    for count, rows in enumerate(envelopes, start=1):
        files = _load_envelope_files(app, rows)
        pages += [sanitize_enclosure(file.name, file.content) for file in files if is_pdf(file.content)]
        progress.update(count, len(envelopes))

    if not pages:
        raise UserError(N_("No copy of these letters was kept: write them again."))
    concatenate_pdfs(target, pages)
    return resent_count + len(envelopes)
