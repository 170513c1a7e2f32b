"""Edit newsletter issues and calls for tenders. Each change is one action."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from datetime import date, timedelta

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.field_copying import UNCHANGED
from secretariat.core.file_names import guess_media_type
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_list
from secretariat.core.sandbox import WorkerDiedError
from secretariat.core.text_normalization import normalize
from secretariat.db.attachments import load_attachment_content, store_attachment
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.mail.addressees import build_addressee
from secretariat.features.mail.rows import Addressee, MailAttachment
from secretariat.features.mail.service.common_letter_data import LetterServiceBase, fall_back_on_sending_address
from secretariat.features.mail.text.template_engine import compile_template
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.newsletter import queries
from secretariat.features.newsletter.audience import (
    Audience,
    find_children_copied_to,
    find_readers_by_email,
    load_newsletter_audience,
    load_newsletter_recipients,
)
from secretariat.features.newsletter.commands import AddBlock, SaveTender, SetBlock
from secretariat.features.newsletter.documents import NewsletterLetters
from secretariat.features.newsletter.issues import check_issue_not_sent, get_or_create_issue
from secretariat.features.newsletter.models import Issue, IssueBlock, Tender
from secretariat.features.newsletter.programme import load_convened_by_meeting, load_programme_registrations
from secretariat.features.newsletter.rows import NEW_TENDER_ID, BlockRow, EndedConsent, IssueDetail, TenderRow
from secretariat.features.newsletter.rules import (
    REMINDER_WEEKDAY,
    SECOND_PARENT_PURPOSE,
    STANDARD_BLOCKS,
    WITH_FILE,
    BlockKind,
    IssueState,
    find_tender_deadline,
    find_tender_domains,
    get_block_row_id,
    monday_of_week,
)
from secretariat.features.newsletter.text import NEWSLETTER, UNSUBSCRIBED_MESSAGES, parse_unsubscribe_subject
from secretariat.formats.bounce_parser import parse_reply_headers
from secretariat.pdf.image_sanitizing import clean_picture


class UnknownReaderError(NotFoundError):
    """Raised when an unsubscribe request comes from an address that receives no newsletter."""


class NewsletterLettersActions(LetterServiceBase):
    """Build the letters of an issue and record unsubscriptions."""

    @document_language()
    def letters(self, week: date | None = None) -> NewsletterLetters:
        """Load the personalised letters of a week's issue, by default the current one, in one read unit."""
        with self._store.read() as unit:
            session = unit.session
            on = self._today(unit)
            week = monday_of_week(week) if week else queries.find_current_issue_week(session, on)
            readers = load_newsletter_audience(session, on)
            issue = queries.load_issue_detail(
                session, week, self._store.clock.now(), workstation=self._store.workstation, readers=readers
            )
            recipients = load_newsletter_recipients(session, on, readers)

            greeting = next(block.text for block in issue.blocks if block.kind is BlockKind.GREETING)
            letter_fields = self._load_letter_fields(unit, NEWSLETTER, recipients.values())
            letter_fields["stationery"] = fall_back_on_sending_address(unit, letter_fields["stationery"])
            letters = NewsletterLetters(
                **letter_fields | {"subject": issue.subject, "body": greeting, "enclosures": ()},
                title=_("Newsletter"),
                outbox_title=_("Newsletter, week {week}", week=issue.number),
                about_table=Issue.__tablename__,
                stamp=queries.compute_issue_stamp(issue),
                issue=issue,
                domains=_load_reader_domains(session, readers),
                convened=load_convened_by_meeting(session, issue.chosen_dates),
                registered=load_programme_registrations(session, issue.chosen_dates),
                attached_files=tuple(
                    _load_attachment(session, block) for block in issue.blocks if block.is_on and block.digest
                ),
                addressees=tuple(
                    build_addressee(reader)
                    for reader in sorted(recipients.values(), key=lambda reader: reader.sort_key)
                ),
            )
            return letters.without_empty_letters(letter_fields["body"])

    def process_unsubscribe_reply(self, content: bytes, *, is_automatic: bool = False) -> EndedConsent | None:
        """Withdraw the sender's consent if a raw e-mail unsubscribes from the newsletter or from tenders.

        Return None for any other e-mail. With ``is_automatic`` the change cannot be undone. Raises
        ``UnknownReaderError`` if the sender is not a reader.
        """
        (answer,) = parse_reply_headers([content])
        purpose = parse_unsubscribe_subject(answer.subject)
        # An empty sender would match every party without an address.
        if purpose is None or "@" not in answer.sender:
            return None

        with self._store.write(UNSUBSCRIBED_MESSAGES[purpose]) as unit:
            if is_automatic:
                unit.workstation = ""
                unit.is_undoable = False
            on = min(answer.on or date.max, self._today(unit))
            parties = find_readers_by_email(unit.session, answer.sender, self._today(unit))
            children = find_children_copied_to(unit.session, answer.sender)
            if not parties and not children:
                raise UnknownReaderError(
                    N_("No newsletter recipient has the address “{address}”."), address=answer.sender
                )

            unsubscribed = parties or children
            ids = tuple(party.id for party in unsubscribed)
            names = tuple(party.name for party in unsubscribed)
            unit.label(UNSUBSCRIBED_MESSAGES[purpose], name=format_list(names))
            for party in parties:
                withdraw_party_consent(unit, party.id, purpose, on, answer.subject)
            for child in children:
                withdraw_party_consent(unit, child.id, SECOND_PARENT_PURPOSE, on, answer.subject)
            return EndedConsent(party_ids=ids, names=names, purpose=purpose, on=on)


def _load_attachment(session: Session, block: BlockRow) -> MailAttachment:
    kind = guess_media_type(block.file_name)
    return MailAttachment(
        name=block.file_name, content=load_attachment_content(session, block.digest or ""), media_type=kind
    )


def _load_reader_domains(session: Session, readers: Audience) -> Mapping[int, frozenset[str]]:
    """Load the competence domain names of each reader who accepts calls for tenders, by party id."""
    names = queries.load_domain_names(session)
    return {
        party_id: frozenset(names[domain_id] for domain_id in readers.domains_of(party_id))
        for party_id in readers.readers - readers.without_tenders
    }


class NewsletterService(NewsletterLettersActions):
    """Manage the weekly issues, identified by their Monday, and the calls for tenders they announce.

    Every method that changes an issue raises ``IssueSentError`` if that issue is sent or queued.
    """

    def issue(self, week: date | None = None) -> IssueDetail:
        """Return the issue of a week, by default the one currently being prepared."""
        with self._store.read() as unit:
            return self._load_detail(unit, week)

    def find_unsent_issue(self) -> IssueDetail | None:
        """Return this week's issue if it is still a draft on Friday or later, otherwise None.

        Also return None if no earlier issue was ever sent.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            week = monday_of_week(today)
            if today.weekday() < REMINDER_WEEKDAY:
                return None
            if queries.find_issue_mailing(unit.session, Issue.week < week) is None:
                return None
            detail = self._load_detail(unit, week)
        return detail if detail.state is IssueState.DRAFT else None

    def list_tender_readers(self, tender_id: int) -> tuple[Addressee, ...]:
        """Return the readers who receive a call for tenders, sorted by name."""
        with self._store.read() as unit:
            tender = unit.get(Tender, tender_id)
            audience = load_newsletter_audience(unit.session, self._today(unit))
            return self._load_addressees(unit, audience.find_tender_readers(tender.domain_ids))

    def list_readers_without_domains(self) -> tuple[Addressee, ...]:
        """Return the members without a competence domain, whom no tender can reach, sorted by name."""
        with self._store.read() as unit:
            audience = load_newsletter_audience(unit.session, self._today(unit))
            return self._load_addressees(unit, audience.without_domains)

    def _load_addressees(self, unit: ReadUnit, party_ids: Collection[int]) -> tuple[Addressee, ...]:
        on = self._today(unit)
        recipients = load_newsletter_recipients(unit.session, on, load_newsletter_audience(unit.session, on))
        addressees = [build_addressee(reader) for party_id, reader in recipients.items() if party_id in party_ids]
        return tuple(sorted(addressees, key=lambda recipient: recipient.sort_key))

    def suggest_tender_from_link(self, link: str) -> TenderRow:
        """Fetch a web page and suggest the title, deadline and domains of a call for tenders.

        Without a network, only the link is filled in.
        """
        from secretariat.net.link_preview import fetch_page_text

        title, text = fetch_page_text(link)
        with self._store.read() as unit:
            today = self._today(unit)
            names = queries.load_domain_names(unit.session).values()
        return TenderRow(
            id=NEW_TENDER_ID,
            title=title,
            link=link,
            answer_by=find_tender_deadline(text, today),
            domains=find_tender_domains(title, text, names),
        )

    # Changes

    def set_subject(self, week: date, subject: str) -> None:
        """Override the default subject of a week's issue."""
        with self._edit_issue(week) as (_unit, issue):
            issue.subject = subject

    def set_block(self, command: SetBlock) -> bool:
        """Enable or disable a block, or set its text. Raises ``UserError`` if the template text is invalid.

        Return True if another user changed the text meanwhile. The new text then follows theirs.
        """
        if isinstance(command.text, str):
            compile_template(NEWSLETTER, command.text)
        with self._edit_issue(command.week) as (unit, issue):
            block = _get_block(unit, issue, command.block_id)
            if command.is_on is not UNCHANGED:
                block.is_on = bool(command.is_on)

            # There is no conflict if the stored text is the one that the user started from, the new one, or empty.
            expected_texts = {text.strip() for text in (command.over, command.text, "") if isinstance(text, str)}
            has_conflict = command.over is not None and block.text.strip() not in expected_texts
            if isinstance(command.text, str):
                block.text = f"{block.text.strip()}\n\n{command.text.strip()}\n" if has_conflict else command.text
            return has_conflict

    def add_block(self, command: AddBlock) -> int:
        """Append a block to an issue and return its id. Raises ``UserError`` if its picture cannot be read."""
        with self._edit_issue(command.week) as (unit, issue):
            digest = None
            if command.kind in WITH_FILE:
                kind = guess_media_type(command.file_name)
                content = _sanitize_picture(command.content) if command.kind is BlockKind.IMAGE else command.content
                digest = store_attachment(unit.session, content, file_name=command.file_name, media_type=kind)
            values = IssueBlock.column_values(command) | {"issue_id": issue.id, "digest": digest}
            return unit.add(IssueBlock(**values, position=len(_load_blocks(unit, issue)))).id

    def move_block(self, week: date, block_id: int, position: int) -> None:
        """Move a block of an issue to a zero-based position."""
        with self._edit_issue(week) as (unit, issue):
            moved = _get_block(unit, issue, block_id)
            others = [block for block in _load_blocks(unit, issue) if block is not moved]
            others.insert(max(position, 0), moved)
            for rank, block in enumerate(others):
                block.position = rank

    def remove_block(self, week: date, block_id: int) -> None:
        """Delete a block that was added to an issue. Raises ``UserError`` for a standard block."""
        with self._edit_issue(week) as (unit, issue):
            block = _get_block(unit, issue, block_id)
            if block.kind in STANDARD_BLOCKS:
                raise UserError(N_("This section cannot be deleted. Untick it to leave it out."))
            unit.delete(block)

    def choose_dates(self, week: date, keys: Collection[str]) -> None:
        """Announce only the upcoming events and meetings with these keys. Those added later are announced too."""
        with self._edit_issue(week) as (unit, issue):
            programme = self._load_detail(unit, week).dates
            issue.left_out = [line.key for line in programme if line.key not in keys]

    def skip(self, week: date) -> None:
        """Mark a week's issue as skipped (« Passer cette semaine »)."""
        with self._edit_issue(week) as (unit, issue):
            unit.label(N_("No letter in week {week}"), week=issue.week.isocalendar().week)
            issue.is_skipped = True

    def resume(self, week: date) -> None:
        """Turn a skipped issue back into a draft (« Écrire quand même »)."""
        with self._edit_issue(week) as (_unit, issue):
            issue.is_skipped = False

    def prepare_next(self) -> date:
        """Create the issue that follows the current one and return its Monday."""
        with self._store.read() as unit:
            week = queries.find_current_issue_week(unit.session, self._today(unit)) + timedelta(weeks=1)
        with self._edit_issue(week) as (unit, _issue):
            unit.label(N_("Letter of week {week} begun"), week=week.isocalendar().week)
        return week

    def save_tender(self, command: SaveTender) -> int:
        """Create or update a call for tenders and return its id. Raises ``NotFoundError`` for an unknown domain."""
        with self._store.write(N_("Call for tenders “{title}” recorded"), title=command.title) as unit:
            id_by_name = {normalize(name): id_ for id_, name in queries.load_domain_names(unit.session).items()}
            unknown = next((domain for domain in command.domains if normalize(domain) not in id_by_name), None)
            if unknown is not None:
                raise NotFoundError(N_("There is no field of expertise called “{name}”."), name=unknown)
            domain_ids = [id_by_name[normalize(domain)] for domain in command.domains]
            return unit.save(Tender, command.id, command, domain_ids=domain_ids).id

    def remove_tender(self, tender_id: int) -> None:
        """Delete a call for tenders."""
        with self._store.write(N_("Call for tenders “{title}” removed")) as unit:
            tender = unit.get(Tender, tender_id)
            unit.label(N_("Call for tenders “{title}” removed"), title=tender.title)
            unit.delete(tender)

    def _load_detail(self, unit: ReadUnit, week: date | None) -> IssueDetail:
        week = monday_of_week(week) if week else queries.find_current_issue_week(unit.session, self._today(unit))
        return queries.load_issue_detail(
            unit.session, week, self._store.clock.now(), workstation=self._store.workstation
        )

    @contextmanager
    def _edit_issue(self, week: date) -> Iterator[tuple[WriteUnit, Issue]]:
        """Yield a write unit and a week's issue, creating the issue if needed. Raises ``IssueSentError``."""
        week = monday_of_week(week)
        with self._store.write(N_("Letter of week {week} changed"), week=week.isocalendar().week) as unit:
            issue = get_or_create_issue(unit, week)
            check_issue_not_sent(unit, issue)
            yield unit, issue


def _sanitize_picture(content: bytes) -> bytes:
    try:
        return clean_picture(content)
    except WorkerDiedError:
        raise UserError(N_("This picture cannot be read. Choose a PNG or JPEG picture.")) from None


def _load_blocks(unit: WriteUnit, issue: Issue) -> list[IssueBlock]:
    query = select(IssueBlock).where(IssueBlock.issue_id == issue.id)
    return list(unit.session.scalars(query.order_by(IssueBlock.position, IssueBlock.id)))


def _get_block(unit: WriteUnit, issue: Issue, block_id: int) -> IssueBlock:
    """Return the stored block for the id of a ``BlockRow``."""
    for block in _load_blocks(unit, issue):
        if block_id == get_block_row_id(block.kind, block.id):
            return block
    raise NotFoundError(N_("This record no longer exists: it was deleted elsewhere."))
