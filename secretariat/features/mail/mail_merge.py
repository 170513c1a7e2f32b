"""Compose one message per recipient of a mailing and queue them all, or none, in the outbox."""

from __future__ import annotations

import io
from collections import defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence
from dataclasses import replace
from hashlib import sha256
from itertools import cycle
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.core.atomic_write import write_atomically
from secretariat.core.errors import UserError
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_list
from secretariat.core.lock_preserving_file_reads import read_user_file
from secretariat.core.progress import Progress
from secretariat.core.structs import Struct
from secretariat.core.text_pictures import list_picture_names
from secretariat.db.attachments import MAX_ATTACHMENT_SIZE, check_attachment_size
from secretariat.features.mail.account_verification import send_test
from secretariat.features.mail.ballot_links import hide_typed_links, list_text_links, may_hold_ballot_link
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.common_message import can_use_bcc, find_bcc_addressee, number_batches
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.family_letters import address_together, group_addressees
from secretariat.features.mail.outbox_email import build_outbox_mail
from secretariat.features.mail.recipes import build_recipe
from secretariat.features.mail.rows import Addressee, ClaimedEmail, MailAttachment, OutgoingMessage
from secretariat.features.mail.rules.message_states import SEND_DELAY_S
from secretariat.features.mail.rules.recipient_ids import NO_PARTY_ID
from secretariat.features.members.rules.members import Channel
from secretariat.formats.eml_writer import build_eml_bytes, generate_message_id
from secretariat.pdf.atomic_file_output import PdfWriteError
from secretariat.pdf.enclosures import is_pdf, sanitize_pdf
from secretariat.pdf.letter_content import Letter, LetterParagraphs
from secretariat.pdf.letter_to_email import list_email_pictures, render_letter_html, render_letter_text

if TYPE_CHECKING:
    from secretariat.application.facade import Application

_BATCH_SIZE = 500
_PRINTED_CHANNELS = frozenset(Channel) - {Channel.EMAIL}


class MailMerge(Struct, frozen=True, kw_only=True):
    """Compose the messages of one mailing in batches, so that memory use stays bounded.

    With ``prefers_bcc``, those whose e-mail need not be personal share a message (see ``common_message``).
    """

    text: Correspondence
    channels_by_party: Mapping[int, Collection[Channel]]
    enclosures: Collection[str]
    prefers_bcc: bool = False

    def iter_messages(self, progress: Progress) -> Iterator[OutgoingMessage]:
        """Yield the e-mails, then the printed letters, in recipient order."""
        total = sum(map(len, self.channels_by_party.values()))
        emailed = self._select_recipients({Channel.EMAIL})
        is_for_one_address = len({addressee.email.casefold() for addressee in emailed}) == 1

        groups = [*group_addressees(emailed), *self.text.list_parent_copies(emailed)]
        if self.prefers_bcc and can_use_bcc(self.text, emailed, self.enclosures):
            common, groups = self._build_common_emails(groups, progress)
            yield from number_batches(common)

        personal = [addressee for group in groups for addressee in group if not addressee.is_second_parent]
        yield from self._iter_emails(personal, progress, total)
        for group in groups:
            if group[0].is_second_parent:
                yield _assign_to_second_parent(
                    self._build_parent_copy(group, is_for_one_address=is_for_one_address), group
                )
        yield from self._iter_printed_letters(progress, len(emailed), total)

    def _build_common_emails(
        self, groups: Sequence[list[Addressee]], progress: Progress
    ) -> tuple[list[OutgoingMessage], list[list[Addressee]]]:
        """Return the e-mails that can go in Bcc, one for each reader, and the groups who need a personal one."""
        emails: list[OutgoingMessage] = []
        personal_groups = []
        built: dict[Hashable, OutgoingMessage] = {}  # a PDF is rendered once, or each copy would have other bytes
        for done, group in enumerate(groups):
            progress.update(done, len(groups))
            addressee = find_bcc_addressee(self.text, group)
            if addressee is None:
                personal_groups.append(group)
                continue

            letter = self.text.build_email_letter([addressee])
            if addressee.is_second_parent and self._may_send_vote(letter, addressee):
                copy = self._build_parent_copy([addressee], is_for_one_address=False)
                emails.append(_assign_to_second_parent(copy, group))
                continue

            version = letter, self.text.build_attachments(addressee, set(self.enclosures) - {self.text.letter_key})
            if version not in built:
                (built[version],) = self.build_emails([addressee])
            if addressee.is_second_parent:
                emails.append(_assign_to_second_parent(built[version], group))
            else:
                emails += (self._assign_email(built[version], member) for member in address_together(group))
        return emails, personal_groups

    def _iter_emails(self, emailed: Sequence[Addressee], progress: Progress, total: int) -> Iterator[OutgoingMessage]:
        """Yield the recipients' personal e-mails."""
        # Organisations and guests have no family: they do not join the e-mail of the persons at their address.
        by_address: defaultdict[tuple[str, bool], list[Addressee]] = defaultdict(list)
        for addressee in emailed:
            has_no_family = addressee.family is None
            by_address[addressee.email.casefold(), has_no_family].append(addressee)
        groups = list(by_address.values())

        done = 0
        for start in range(0, len(groups), _BATCH_SIZE):
            batch = groups[start : start + _BATCH_SIZE]
            self.text.prerender_attachments(
                [recipient for recipients in batch for recipient in self.text.join_addressees(recipients)],
                self.enclosures,
            )

            # Composing a batch and then storing it is faster than alternating.
            emails: list[OutgoingMessage] = []
            for recipients in batch:
                emails += self._build_shared_address_emails(recipients)
                done += len(recipients)
                progress.update(done, total)
            yield from emails
            emails.clear()  # frees their attachments before the next batch is rendered

    def _iter_printed_letters(self, progress: Progress, done: int, total: int) -> Iterator[OutgoingMessage]:
        """Yield each recipient's printed letter; progress goes on from ``done``."""
        envelopes = group_addressees(self._select_recipients(_PRINTED_CHANNELS))
        for start in range(0, len(envelopes), _BATCH_SIZE):
            batch = envelopes[start : start + _BATCH_SIZE]
            contents = [self.text.address_envelope(group) for group in batch]
            self.text.prerender_attachments(
                [letter for letters in contents for letter in letters], {self.text.letter_key}
            )

            for group, letters in zip(batch, contents, strict=True):
                messages = [self._build_printed_letter(letter) for letter in letters]
                # If one letter serves the whole group, each member's record gets a copy of it.
                for message, member in zip(cycle(messages), address_together(group)):
                    yield self._assign_to(message, member)
                done += len(group)
                progress.update(done, total)

    def write_pages(self, target: Path, progress: Progress) -> None:
        """Write all printed letters to one PDF, in envelope order."""
        self.text.write_pages(target, self._select_recipients(_PRINTED_CHANNELS), self.enclosures, progress)

    def _select_recipients(self, channels: Collection[Channel]) -> list[Addressee]:
        """Return the recipients reached through one of ``channels``, each with that channel set."""
        recipients = []
        for recipient in self.text.addressees:
            for channel in self.channels_by_party.get(recipient.party_id, ()):
                if channel in channels:
                    recipients.append(replace(recipient, channel=channel))
        return recipients

    def _build_shared_address_emails(self, recipients: Sequence[Addressee]) -> Iterator[OutgoingMessage]:
        """Yield the e-mails for recipients who share an address.

        Persons get one message, and so do organisations with identical texts; otherwise each subject gets a name.
        """
        emails = [email for group in group_addressees(recipients) for email in self.build_emails(group)]
        if len({(email.subject, email.text) for email in emails}) == 1:
            yield replace(emails[0], also_for=tuple(emails[1:]))
        else:
            yield from (replace(email, subject=f"{email.subject} – {email.name}") for email in emails)

    def build_emails(self, group: Sequence[Addressee]) -> Iterator[OutgoingMessage]:
        """Yield each member's part of the one e-mail of a group: the common text, with their own attachments."""
        email = build_email(self.text.build_email_letter(group))
        attachments = self.text.build_group_attachments(group, self.enclosures)

        for member, files in zip(address_together(group), attachments, strict=True):
            digest = _compute_digest(files) if self.text.letter_key in self.enclosures else ""
            yield self._assign_email(replace(email, files=files, digest=digest), member)

    def _assign_email(self, email: OutgoingMessage, member: Addressee) -> OutgoingMessage:
        """Return an e-mail as it is addressed to one member and recorded for her."""
        email = replace(
            email,
            party_id=member.record_id,
            name=member.name,
            address=member.email,
            paper=member.document_number,
            contact_id=member.contact_id,
        )
        return self._assign_to(email, member)

    def _may_send_vote(self, letter: Letter, addressee: Addressee) -> bool:
        """Return whether a common e-mail may let its reader vote, or else its PDF, whose text can differ."""
        letters = [letter]
        if self.text.letter_key in self.enclosures:
            letters.append(self.text.build_letter(addressee, by_email=False))
        return any(self._may_hold_vote(version, is_for_one_address=False) for version in letters)

    def _may_hold_vote(self, letter: Letter, *, is_for_one_address: bool) -> bool:
        """Return whether an e-mail may let its reader vote, which a second parent must not."""
        if self.text.about_table == "meeting":
            return True
        text = " ".join((render_letter_text(letter), *list_text_links(letter)))
        return may_hold_ballot_link(letter.subject, text, is_for_one_address=is_for_one_address)

    def _build_parent_copy(self, children: Sequence[Addressee], *, is_for_one_address: bool) -> OutgoingMessage:
        """Build a second parent's e-mail, without personal documents such as the proxy form and its code."""
        personal_keys = {enclosure.key for enclosure in self.text.enclosures if enclosure.is_personal}
        personal_keys.add(self.text.letter_key)

        letter = self.text.build_email_letter(children)
        if self._may_hold_vote(letter, is_for_one_address=is_for_one_address):
            letter = hide_typed_links(letter)

        note = _("This is a copy for your information. Personal documents go to the legal guardian only.")
        letter = replace(letter, parts=(LetterParagraphs(paragraphs=(note,), is_boxed=True), *letter.parts))
        files = self.text.build_attachments(children[0], set(self.enclosures) - personal_keys)
        return replace(build_email(letter), files=files)

    def _build_printed_letter(self, recipient: Addressee) -> OutgoingMessage:
        (document,) = self.text.build_enclosures(recipient, {self.text.letter_key})
        is_handed = recipient.channel is Channel.HAND

        # The stored copy includes the printed enclosures.
        enclosed = self.text.build_attachments(recipient, self.text.filter_printed_keys(self.enclosures))
        if any(is_pdf(file.content) for file in enclosed):
            pages = io.BytesIO()
            printed_for = replace(recipient, channel=Channel.PAPER) if is_handed else recipient
            self.text.write_pages(pages, (printed_for,), self.enclosures)
            document = replace(document, content=pages.getvalue())

        files = (replace(document, name=f"{self.text.mailing_title}.pdf"),)
        return OutgoingMessage(
            party_id=recipient.record_id,
            name=recipient.name,
            channel=recipient.channel,
            address="" if is_handed else "\n".join(recipient.address_lines),
            subject=self.text.format_printed_subject(recipient),
            files=files,
            digest=_compute_digest(files),
            paper=recipient.document_number,
            contact_id=recipient.contact_id,
        )

    def _assign_to(self, message: OutgoingMessage, member: Addressee) -> OutgoingMessage:
        """Return a message, which may be a family's, as it is recorded for one member."""
        message = replace(message, receivable_ids=self.text.list_reminded_ids(member) or None)
        if member.family is None:
            return message

        relative_ids = sorted(member.family.party_ids - {member.party_id}) or None
        return replace(
            message,
            party_id=member.party_id,
            name=member.name,
            addressed_to=member.addressed_to,
            relative_ids=relative_ids,
        )


def build_email(letter: Letter) -> OutgoingMessage:
    """Render a letter as an e-mail that has no recipient yet."""
    page = render_letter_html(letter)
    return OutgoingMessage(
        party_id=NO_PARTY_ID,
        name="",
        channel=Channel.EMAIL,
        address="",
        subject=letter.subject,
        text=render_letter_text(letter),
        page=page,
        pictures=tuple(list_email_pictures(letter, page)),
    )


def _assign_to_second_parent(email: OutgoingMessage, children: Sequence[Addressee]) -> OutgoingMessage:
    """Return an e-mail as it is addressed to the second parent of these children, and recorded for nobody."""
    return replace(
        email,
        party_id=NO_PARTY_ID,
        name=_("{names} (copy)", names=format_list([child.name for child in children])),
        address=children[0].email,
        contact_id=None,
        relative_ids=sorted(child.party_id for child in children),
        is_parent_copy=True,
    )


def _load_pictures(app: Application, text: Correspondence) -> Correspondence:
    """Return a correspondence with all the pictures of its text, which may have been added since it was loaded."""
    return text.with_pictures(app.pictures.load(text.body)) if list_picture_names(text.body) else text


def _compute_digest(files: Sequence[MailAttachment]) -> str:
    """Return the SHA-256 of the first file, the recipient's own document; empty without files."""
    return sha256(files[0].content).hexdigest() if files else ""


@document_language()
def queue_mailing(
    app: Application,
    text: Correspondence,
    channels_by_party: Mapping[int, Collection[Channel]],
    *,
    enclosures: Collection[str],
    sender: str = "",
    prefers_bcc: bool = False,
    letters_to: Path | None = None,
    held_s: int = SEND_DELAY_S,
    progress: Progress | None = None,
) -> int:
    """Queue every recipient's message in the outbox, all or none, and return the mailing id.

    Args:
        channels_by_party: Delivery channels by party id.
        sender: Sending address; without one, e-mails become drafts.
        prefers_bcc: Whether drafts that need not be personal are one message with everybody in Bcc.
        letters_to: PDF file that also receives the printed letters, in envelope order.
        held_s: Seconds to wait before sending.
    """
    progress = progress or Progress()
    text = _load_pictures(app, text).with_enclosures(enclosures)
    mail_merge = MailMerge(
        text=text, channels_by_party=channels_by_party, enclosures=enclosures, prefers_bcc=prefers_bcc and not sender
    )
    command = QueueMailing(
        kind=text.mailing_kind,
        about_table=text.about_table,
        about_id=text.about_id,
        title=text.mailing_title,
        sender=sender,
        messages=mail_merge.iter_messages(progress),
        held_s=held_s,
        is_erratum=text.is_erratum,
        stamp=text.stamp,
        leaves_out_unsubscribed=text.is_news_for_group,
        signers=text.chosen_signers,
        recipe=build_recipe(text, enclosures),
    )

    if letters_to is None:
        return app.outbox.enqueue(command)
    with write_atomically(letters_to, kind=PdfWriteError) as pages:  # keep the PDF only if queuing succeeds
        mail_merge.write_pages(pages, progress)
        return app.outbox.enqueue(command)


@document_language()
def send_test_email(
    app: Application, text: Correspondence, *group: Addressee, enclosures: Collection[str], sender: str
) -> str:
    """Send the e-mail of a recipient or a family to the sender's own address, bypassing the outbox.

    Returns that address. Raises ``UserError`` if ``sender`` is not an account, and ``MailAccountError`` if sending
    fails.
    """
    account = next((candidate for candidate in app.list_usable_mail_accounts() if candidate.address == sender), None)
    if account is None:
        raise UserError(N_("Choose an address to send from first."))

    text = _load_pictures(app, text).with_enclosures(enclosures)
    email, *others = MailMerge(text=text, channels_by_party={}, enclosures=enclosures).build_emails(
        [replace(recipient, channel=Channel.EMAIL) for recipient in group]
    )
    email = email.with_files_of(others)
    trial = replace(email, address=account.address, subject=_("Test: {subject}", subject=email.subject))
    claimed = ClaimedEmail(number=generate_message_id(account.address), kind=text.mailing_kind, content=trial)

    with account.create_connection() as connection:
        send_test(account, connection, build_eml_bytes(build_outbox_mail(claimed, account, app.clock.now())))
    return account.address


def read_mail_attachment(path: Path) -> MailAttachment:
    """Read a file to attach. Raises ``UserError`` if it is unreadable, too large or a damaged PDF."""
    try:
        content = read_user_file(path, MAX_ATTACHMENT_SIZE)
    except OSError as error:
        raise UserError(N_("“{name}” cannot be read: {reason}"), name=path.name, reason=error.strerror) from error
    check_attachment_size(content, path.name)

    file = MailAttachment(name=path.name, content=content, media_type=guess_media_type(path.name))
    if file.is_pdf and not sanitize_pdf(content):
        raise UserError(N_("“{name}” is damaged or is not a PDF. Choose another file."), name=path.name)
    return file
