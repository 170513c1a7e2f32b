"""Build the e-mail that is sent, or written as a draft, for a message of the outbox."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from urllib.parse import quote

from secretariat.core.i18n import _, document_language
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.hookspecs import find_mailing_kinds
from secretariat.features.mail.rows import ClaimedEmail, MessageRow, OutgoingMessage
from secretariat.features.mail.rules.kinds import COPY_MAILING_KIND
from secretariat.formats.eml_writer import Attachment, ComposedMail


@document_language()
def build_outbox_mail(
    claimed: ClaimedEmail, account: MailAccount | None = None, sent_at: datetime | None = None
) -> ComposedMail:
    """Build the e-mail for an outbox message; without ``account``, build a draft with no sender."""
    content = claimed.content
    unsubscribe_subject = _("No more letters")
    can_unsubscribe = any(kind.can_unsubscribe for kind in find_mailing_kinds(claimed.kind))
    if claimed.kind == COPY_MAILING_KIND and f"subject={quote(unsubscribe_subject)}" in content.page:
        can_unsubscribe = True  # the original has a link to unsubscribe

    return ComposedMail(
        name=content.addressed_to or content.name,
        email=content.address,
        subject=content.subject,
        text=content.text,
        page=content.page,
        pictures=content.pictures,
        attachments=tuple(
            Attachment(name=file.name, content=file.content, kind=file.media_type) for file in content.files
        ),
        sender=account.address if account else "",
        sender_name=account.name if account else "",
        reply_to=account.reply_to if account else "",
        number=claimed.number,
        at=sent_at,
        unsubscribe_subject=unsubscribe_subject if can_unsubscribe else "",
    )


def list_batch_addresses(rows: Iterable[MessageRow]) -> list[str]:
    """List the addresses of the messages of a batch, each once."""
    return list({row.address.casefold(): row.address for row in rows}.values())


def build_batch_mail(content: OutgoingMessage, addresses: Sequence[str]) -> ComposedMail:
    """Build the draft of a batch from any of its messages, with ``addresses`` in Bcc and no visible recipient."""
    draft = build_outbox_mail(ClaimedEmail(number="", kind="", content=content))
    return replace(draft, name="", email="", bcc=tuple(addresses))
