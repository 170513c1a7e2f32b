"""Print the convocations of a meeting identified by its reference."""

from __future__ import annotations

from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.i18n import _, document_language
from secretariat.core.postal_addresses import lacks_street
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.members import Channel

if TYPE_CHECKING:
    from secretariat.application.facade import Application


class PrintedConvocations(Struct, frozen=True, kw_only=True):
    """Hold the number of letters printed and the ``(name, reason)`` of each skipped recipient."""

    count: int
    left_out: tuple[tuple[str, str], ...]
    without_street: tuple[str, ...]  # names


@document_language()
def print_convocations(
    app: Application, reference: str, target: Path, *, record: bool = False, progress: Progress | None = None
) -> PrintedConvocations:
    """Write one PDF with the convocations of all members who have a usable address.

    With ``record``, includes only the members not convened yet, and records their letters in the outbox.
    """
    progress = progress or Progress()
    letters = app.meetings.convocation_letters(app.meetings.find(reference), with_candidates=False)
    recipients = [
        recipient
        for recipient in letters.addressees
        if recipient.exclusion_reason is None or (recipient.may_be_included and not record)
    ]

    if record:
        channels = {
            recipient.party_id: (recipient.channel if recipient.channel.is_posted else Channel.PAPER,)
            for recipient in recipients
        }
        queue_mailing(app, letters, channels, enclosures=(), letters_to=target, held_s=0, progress=progress)
    else:
        letters.write_pages(target, recipients, (), progress)

    left_out = {
        recipient.name: recipient.exclusion_reason
        for recipient in letters.addressees
        if recipient.exclusion_reason is not None and recipient not in recipients
    }
    return PrintedConvocations(
        count=len(recipients),
        left_out=tuple((name, _(reason, **values)) for name, (reason, values) in left_out.items()),
        without_street=tuple(recipient.name for recipient in recipients if lacks_street(recipient.address_lines)),
    )
