"""A text for many, written out: each reader's own message, all of them given to the outbox or none."""

from __future__ import annotations

import io
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from hashlib import sha256
from pathlib import Path
from typing import TYPE_CHECKING

from secretariat.application.post import as_mail
from secretariat.base.errors import Cancelled, Refusal, SecretariatError
from secretariat.base.i18n import N_, _
from secretariat.base.paths import ensure_folder, free_file, safe_file_name
from secretariat.base.progress import Progress
from secretariat.base.writing import replacing
from secretariat.documents.letter_mail import plain_text, web_page
from secretariat.documents.merging import is_pdf
from secretariat.documents.target import CannotWrite
from secretariat.dues.service.campaigns import calls_left, reminders_taken
from secretariat.interchange.messages import mail_bytes, new_number, write_mail
from secretariat.mailing.accounts import send_test
from secretariat.mailing.commands import TakeMailing
from secretariat.mailing.printing import Correspondence
from secretariat.mailing.records import Mailing
from secretariat.mailing.rows import Addressee, DueMessage, File, MessageRow, OutgoingMessage
from secretariat.mailing.rules import HELD_S, MessageState
from secretariat.meetings.register.entailed import minutes_taken
from secretariat.meetings.service.convocations import convocations_left, convocations_taken
from secretariat.members.rules import Channel
from secretariat.newsletter.service import letter_taken
from secretariat.privacy.entailed import answers_left
from secretariat.store.units import WriteUnit

if TYPE_CHECKING:
    from secretariat.application.core import Application

_TOGETHER = 500
_PRINTED = frozenset(Channel) - {Channel.EMAIL}


@dataclass(frozen=True, slots=True, kw_only=True)
class WritingOut:
    """Composes the messages of one mailing, one by one: thousands of them take no more room than a few."""

    text: Correspondence
    chosen: Mapping[int, Collection[Channel]]
    enclosures: Collection[str]

    def messages(self, progress: Progress) -> Iterator[OutgoingMessage]:
        """The e-mails, then the letters, in the order of the readers."""
        done, total = 0, sum(map(len, self.chosen.values()))
        by_address: defaultdict[str, list[Addressee]] = defaultdict(list)
        for each in self._readers({Channel.EMAIL}):
            by_address[each.email.casefold()].append(each)
        groups = list(by_address.values())
        for start in range(0, len(groups), _TOGETHER):
            together = groups[start : start + _TOGETHER]
            self.text.make_ahead([reader for readers in together for reader in readers], self.enclosures)
            made: list[OutgoingMessage] = []  # composing many, then keeping many, is quicker than the two in turns
            for readers in together:
                made += self._emails(readers)
                done += len(readers)
                progress.update(done, total)
            yield from made
            made.clear()
        letters = self._readers(_PRINTED)
        for start in range(0, len(letters), _TOGETHER):
            self.text.print_ahead(letters[start : start + _TOGETHER], self.enclosures)
            for each in letters[start : start + _TOGETHER]:
                yield self._printed(each)
                done += 1
                progress.update(done, total)

    def write_pages(self, target: Path, progress: Progress) -> None:
        """All letters in one PDF, in the order of the envelopes."""
        self.text.write_pages(target, self._readers(_PRINTED), self.enclosures, progress)

    def _readers(self, channels: Collection[Channel]) -> list[Addressee]:
        """Those who are written to by one of these channels, each with that one."""
        return [
            replace(each, channel=channel)
            for each in self.text.addressees
            for channel in self.chosen.get(each.party_id, ())
            if channel in channels
        ]

    def _emails(self, readers: Sequence[Addressee]) -> Iterator[OutgoingMessage]:
        """Who shares an address gets one message where the text is the same, else one for each, which says for whom."""
        emails = [self.email(each) for each in readers]
        if len({(each.subject, each.text) for each in emails}) == 1:
            yield replace(emails[0], also_for=tuple(emails[1:]))
        else:
            yield from (replace(each, subject=f"{each.subject} – {each.name}") for each in emails)

    def email(self, reader: Addressee) -> OutgoingMessage:
        """The e-mail of one reader."""
        letter = self.text.letter(reader, by_email=True)
        files = self.text.files(reader, self.enclosures)
        return OutgoingMessage(
            party_id=reader.party_id,
            name=reader.name,
            channel=Channel.EMAIL,
            address=reader.email,
            subject=letter.subject,
            text=plain_text(letter),
            page=web_page(letter),
            files=files,
            paper=reader.paper,
            digest=_digest(files) if self.text.own in self.enclosures else "",
            contact_id=reader.contact_id,
        )

    def _printed(self, reader: Addressee) -> OutgoingMessage:
        (own,) = self.text.enclosed(reader, {self.text.own})
        is_handed = reader.channel is Channel.HAND
        if any(is_pdf(each.content) for each in self.text.files(reader, self.text.behind(self.enclosures))):
            pages = io.BytesIO()
            self.text.write_pages(
                pages, (replace(reader, channel=Channel.PAPER) if is_handed else reader,), self.enclosures
            )
            own = replace(own, content=pages.getvalue())
        files = (replace(own, name=f"{self.text.known_as}.pdf"),)
        return OutgoingMessage(
            party_id=reader.party_id,
            name=reader.name,
            channel=reader.channel,
            address="" if is_handed else "\n".join(reader.address_lines),
            subject=self.text.printed_subject(reader),
            files=files,
            digest=_digest(files),
            paper=reader.paper,
            contact_id=reader.contact_id,
        )


def _digest(files: Sequence[File]) -> str:
    """That of the reader's own document, which comes first."""
    return sha256(files[0].content).hexdigest() if files else ""


def write_out(
    app: Application,
    text: Correspondence,
    chosen: Mapping[int, Collection[Channel]],
    *,
    enclosures: Collection[str],
    sender: str = "",
    letters_to: Path | None = None,
    held_s: int = HELD_S,
    progress: Progress | None = None,
) -> int:
    """Give each reader's message to the outbox, all or none; the id of the mailing.

    ``chosen`` are the channels by party; without a ``sender`` e-mails become drafts. The letters are also written to
    one PDF, ``letters_to``, in the order of the envelopes.
    """
    progress = progress or Progress()
    writing = WritingOut(text=text, chosen=chosen, enclosures=enclosures)
    command = TakeMailing(
        kind=text.kind,
        about_table=text.about_table,
        about_id=text.about_id,
        title=text.known_as,
        sender=sender,
        messages=writing.messages(progress),
        held_s=held_s,
        is_erratum=text.is_erratum,
        stamp=text.stamp,
    )
    if letters_to is None:
        return app.outbox.take(command)
    with replacing(letters_to, kind=CannotWrite) as pages:  # no letter is there to be posted that was not taken
        writing.write_pages(pages, progress)
        return app.outbox.take(command)


def is_taken(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """Ask who made the text whether it still holds. Raises ``Refusal``."""
    convocations_taken(unit, mailing, stamp)
    minutes_taken(unit, mailing, stamp)
    reminders_taken(unit, mailing, stamp)
    letter_taken(unit, mailing, stamp)


def has_left(unit: WriteUnit, mailing: Mailing) -> None:
    """Tell who keeps account of it that the last message of a mailing left."""
    convocations_left(unit, mailing)
    calls_left(unit, mailing)
    answers_left(unit, mailing)


def try_out(
    app: Application, text: Correspondence, reader: Addressee, *, enclosures: Collection[str], sender: str
) -> str:
    """Send what a reader would get to the sender himself, at once and without a trace; the address it went to."""
    account = next((each for each in app.accounts() if each.address == sender), None)
    if account is None:
        raise Refusal(N_("Choose an address to send from first."))
    found = WritingOut(text=text, chosen={}, enclosures=enclosures).email(replace(reader, channel=Channel.EMAIL))
    trial = replace(found, address=account.address, subject=_("Trial: {subject}", subject=found.subject))
    due = DueMessage(number=new_number(account.address), kind=text.kind, content=trial)
    with account.line() as line:
        send_test(account, line, mail_bytes(as_mail(due, account, app.clock.now())))
    return account.address


def write_drafts(app: Application, mailing_id: int, folder: Path, progress: Progress | None = None) -> list[Path]:
    """Write the drafts of a mailing for the mail program, one file for each e-mail, in the order of names; the files.

    They never lie among those of another mailing. Unless all are written none stays, and the mailing is taken back.
    """
    progress, files = progress or Progress(), list[Path]()
    app.drafts[mailing_id] = files
    drafts = [row for row in app.outbox.messages(mailing_id) if row.state is MessageState.DRAFTED]
    try:
        if drafts and any(folder.glob("*.eml")):
            folder = free_file(folder / safe_file_name(drafts[0].title))
        ensure_folder(folder)
        for first, *others in _sharing(app, drafts):
            file = free_file(folder / f"{safe_file_name(first.name)}.eml")
            content = replace(first, files=replace(first, also_for=tuple(others)).all_files)
            write_mail(file, as_mail(DueMessage(number="", kind="", content=content)))
            files.append(file)
            progress.update(len(files), len(drafts))
    except (SecretariatError, Cancelled):
        hold_back(app, mailing_id, files)
        raise
    for earlier in app.drafts.keys() - {mailing_id}:  # a name may have been freed by hand, and taken again
        app.drafts[earlier] = list(set(app.drafts[earlier]) - set(files))
    return files


def _sharing(app: Application, drafts: Sequence[MessageRow]) -> Iterator[list[OutgoingMessage]]:
    """The messages that are one e-mail: the same text to the same address."""
    by_address = defaultdict(list)
    for row in drafts:
        by_address[row.address.casefold()].append(row.id)
    for ids in by_address.values():
        by_text = defaultdict(list)
        for each in map(app.outbox.content, ids):
            by_text[each.subject, each.text].append(each)
        yield from by_text.values()


def hold_back(app: Application, mailing_id: int, drafts: Collection[Path]) -> None:
    """Take a mailing back, with the files of its ``drafts``. Raises ``LeftAlready``."""
    app.outbox.take_back(mailing_id)
    app.drafts.pop(mailing_id, None)
    _remove(drafts)


def remove_undone_drafts(app: Application) -> None:
    """No file that could still be sent is left of a mailing that was undone."""
    for mailing_id in tuple(app.drafts):
        if all(row.state is MessageState.WITHDRAWN for row in app.outbox.messages(mailing_id)):
            _remove(app.drafts.pop(mailing_id))


def _remove(drafts: Collection[Path]) -> None:
    for file in drafts:
        with suppress(OSError):  # the mail program has it open
            file.unlink()
