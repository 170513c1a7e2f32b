"""The weekly letter from its first word to the answer of who no longer wants it; each call is one action."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from datetime import date, timedelta
from mimetypes import guess_type

from sqlalchemy import select

from secretariat.base.apart import Perished
from secretariat.base.errors import NotFound, Refusal, StaleRecord
from secretariat.base.fields import KEPT
from secretariat.base.i18n import N_
from secretariat.base.text import fold
from secretariat.documents.pictures import clean_picture
from secretariat.mailing.phrases.wordings import wording
from secretariat.mailing.reads import Leaving
from secretariat.mailing.records import Mailing
from secretariat.mailing.rows import Addressee, addressee
from secretariat.meetings.writing.rules.joining import joined
from secretariat.members.rules import Purpose
from secretariat.newsletter import reads
from secretariat.newsletter.commands import AddBlock, SaveTender, SetBlock
from secretariat.newsletter.phrases import NEWSLETTER
from secretariat.newsletter.reads.audience import audience, consents, people
from secretariat.newsletter.records import Issue, IssueBlock, Tender
from secretariat.newsletter.rows import IssueSheet, TenderRow
from secretariat.newsletter.rules import (
    READY_FROM,
    STANDING,
    WITH_FILE,
    BlockKind,
    IssueState,
    deadline_in,
    domains_in,
    monday,
    standing_id,
)
from secretariat.newsletter.service.letters import NewsletterLettersActions
from secretariat.store.attachments import keep
from secretariat.store.units import ReadUnit, WriteUnit


class IssueSent(Refusal):
    """The letter of that week has left: it is neither changed nor sent again."""


class IssueChanged(StaleRecord):
    """An event was cancelled, moved or added since the letter was read."""


class NewsletterService(NewsletterLettersActions):
    """The letter of each week, named by its Monday, and the calls for tenders that it tells."""

    def issue(self, week: date | None = None) -> IssueSheet:
        """The letter of a week as it stands now; without one, the letter that is worked on."""
        with self._store.read() as unit:
            return self._sheet(unit, week)

    def waiting(self) -> IssueSheet | None:
        """From Friday on, the letter that is still to be read again and sent; nothing where none was ever sent."""
        with self._store.read() as unit:
            today = self._today(unit)
            if today.weekday() < READY_FROM or reads.mailing_of(unit.session, Issue.week < monday(today)) is None:
                return None
            found = self._sheet(unit, monday(today))
        return found if found.state is IssueState.DRAFT else None

    def readers_of(self, tender_id: int) -> tuple[Addressee, ...]:
        """Who reads a call for tenders, in the order of names."""
        with self._store.read() as unit:
            tender = unit.get(Tender, tender_id)
            return self._people(unit, audience(unit.session, self._today(unit)).concerned(tender.domain_ids))

    def without_domains(self) -> tuple[Addressee, ...]:
        """The members whom no call for tenders can reach, in the order of names."""
        with self._store.read() as unit:
            return self._people(unit, audience(unit.session, self._today(unit)).without_domains)

    def _people(self, unit: ReadUnit, party_ids: Collection[int]) -> tuple[Addressee, ...]:
        on = self._today(unit)
        found = people(unit.session, on, audience(unit.session, on))
        chosen = [addressee(each) for party_id, each in found.items() if party_id in party_ids]
        return tuple(sorted(chosen, key=lambda each: each.sort_key))

    def read_link(self, link: str) -> TenderRow:
        """What the page behind a pasted address proposes for a call for tenders; without network, its address alone."""
        from secretariat.interchange.announcements import page_behind

        title, text = page_behind(link)
        with self._store.read() as unit:
            today, names = self._today(unit), reads.domain_names(unit.session).values()
        return TenderRow(
            id=0, title=title, link=link, answer_by=deadline_in(text, today), domains=domains_in(title, text, names)
        )

    # What is changed

    def set_subject(self, week: date, subject: str) -> None:
        """Give the letter another subject than the usual one."""
        with self._changing(week) as (_unit, issue):
            issue.subject = subject

    def set_block(self, command: SetBlock) -> bool:
        """Tick a part, or write its text. Raises ``WrongWording``.

        True when somebody else wrote there meanwhile: the two texts are joined then, as minutes are.
        """
        if isinstance(command.text, str):
            wording(NEWSLETTER, command.text)
        with self._changing(command.week) as (unit, issue):
            block = _block(unit, issue, command.block_id)
            if command.is_on is not KEPT:
                block.is_on = bool(command.is_on)
            known = {each.strip() for each in (command.over, command.text, "") if isinstance(each, str)}
            has_both = command.over is not None and block.text.strip() not in known
            if isinstance(command.text, str):
                block.text = joined(command.over or "", command.text, block.text).text if has_both else command.text
            return has_both

    def add_block(self, command: AddBlock) -> int:
        """Add a part at the end of the letter; its id."""
        with self._changing(command.week) as (unit, issue):
            digest = None
            if command.kind in WITH_FILE:
                kind = guess_type(command.file_name)[0] or "application/octet-stream"
                content = _picture(command.content) if command.kind is BlockKind.IMAGE else command.content
                digest = keep(unit.session, content, file_name=command.file_name, media_type=kind)
            values = IssueBlock.told_by(command) | {"issue_id": issue.id, "digest": digest}
            return unit.add(IssueBlock(**values, position=len(_blocks(unit, issue)))).id

    def move_block(self, week: date, block_id: int, position: int) -> None:
        """Put a part before or behind others; the first position is 0."""
        with self._changing(week) as (unit, issue):
            moved = _block(unit, issue, block_id)
            others = [each for each in _blocks(unit, issue) if each is not moved]
            others.insert(max(position, 0), moved)
            for rank, each in enumerate(others):
                each.position = rank

    def remove_block(self, week: date, block_id: int) -> None:
        """Take out a part that somebody added."""
        with self._changing(week) as (unit, issue):
            block = _block(unit, issue, block_id)
            if block.kind in STANDING:
                raise Refusal(N_("Every letter has this part: untick it to leave it out."))
            unit.delete(block)

    def choose_dates(self, week: date, keys: Collection[str]) -> None:
        """Announce these of the coming events and meetings only; what comes up later is announced too."""
        with self._changing(week) as (unit, issue):
            shown = self._sheet(unit, week).dates
            issue.left_out = [each.key for each in shown if each.key not in keys]

    def skip(self, week: date) -> None:
        """« Passer cette semaine »."""
        with self._changing(week) as (unit, issue):
            unit.label(N_("No letter in week {week}"), week=issue.week.isocalendar().week)
            issue.is_skipped = True

    def resume(self, week: date) -> None:
        """« Écrire quand même »."""
        with self._changing(week) as (_unit, issue):
            issue.is_skipped = False

    def prepare_next(self) -> date:
        """Begin the letter of the week after the one that is shown; its Monday."""
        with self._store.read() as unit:
            week = reads.present_week(unit.session, self._today(unit)) + timedelta(weeks=1)
        with self._changing(week) as (unit, _issue):
            unit.label(N_("Letter of week {week} begun"), week=week.isocalendar().week)
        return week

    def save_tender(self, command: SaveTender) -> int:
        """Add or change a call for tenders; its id."""
        with self._store.write(N_("Call for tenders “{title}” recorded"), title=command.title) as unit:
            known = {fold(name): id_ for id_, name in reads.domain_names(unit.session).items()}
            unknown = next((each for each in command.domains if fold(each) not in known), None)
            if unknown is not None:
                raise NotFound(N_("There is no domain of competence called “{name}”."), name=unknown)
            domain_ids = [known[fold(each)] for each in command.domains]
            return unit.save(Tender, command.id, command, domain_ids=domain_ids).id

    def remove_tender(self, tender_id: int) -> None:
        """Tell a call for tenders no more."""
        with self._store.write(N_("Call for tenders “{title}” removed")) as unit:
            tender = unit.get(Tender, tender_id)
            unit.label(N_("Call for tenders “{title}” removed"), title=tender.title)
            unit.delete(tender)

    def _sheet(self, unit: ReadUnit, week: date | None) -> IssueSheet:
        week = monday(week) if week else reads.present_week(unit.session, self._today(unit))
        return reads.issue_sheet(unit.session, week, self._store.clock.now(), seat=self._store.seat)

    @contextmanager
    def _changing(self, week: date) -> Iterator[tuple[WriteUnit, Issue]]:
        """Change the letter of a week, which comes into the file with its first change. Raises :class:`IssueSent`."""
        week = monday(week)
        with self._store.write(N_("Letter of week {week} changed"), week=week.isocalendar().week) as unit:
            issue = begun(unit, week)
            refuse_sent(unit, issue)
            yield unit, issue


def begun(unit: WriteUnit, week: date) -> Issue:
    """The letter of a week in the file, made like the one before if nobody changed it yet."""
    issue = reads.issue_of(unit.session, week)
    if issue is None:
        before, blocks = reads.latest_issue(unit.session, week), reads.block_rows(unit.session, week)
        issue = unit.add(Issue(week=week, left_out=before.left_out if before else []))
        for position, row in enumerate(blocks):
            unit.add(IssueBlock(**IssueBlock.told_by(row), issue_id=issue.id, position=position))
    return issue


def refuse_sent(unit: WriteUnit, issue: Issue) -> None:
    """Raise :class:`IssueSent` for a letter that has left, or waits to leave."""
    if reads.mailing_of(unit.session, Issue.id == issue.id) is not None:
        said = N_("The letter of week {week} has been sent already. Prepare the one of next week.")
        raise IssueSent(said, week=issue.week.isocalendar().week)


def letter_is_refused(it: Leaving) -> bool:
    """Whether its readers asked for no more letters while theirs was waiting."""
    asked = consents(it.session, Purpose.NEWSLETTER)
    return all(asked.get(each) is False for each in it.party_ids)


def letter_taken(unit: WriteUnit, mailing: Mailing, stamp: str) -> None:
    """The outbox takes the letter of a week: each leaves once, and announces nothing that was called off meanwhile.

    Raises :class:`IssueSent` and :class:`IssueChanged`.
    """
    if mailing.kind != NEWSLETTER.name:
        return
    issue = begun(unit, date.fromisoformat(stamp.partition(" ")[0]))
    unit.session.refresh(issue, with_for_update=True)  # another seat may be sending it
    refuse_sent(unit, issue)
    if reads.stamp_of(reads.issue_sheet(unit.session, issue.week, unit.now)) != stamp:
        raise IssueChanged(N_("What the letter announces has changed meanwhile: look at it again, then send it."))
    mailing.about_table, mailing.about_id = Issue.__tablename__, issue.id
    issue.is_skipped = False


def _picture(content: bytes) -> bytes:
    try:
        return clean_picture(content)
    except Perished:
        raise Refusal(N_("This picture cannot be read. Choose a PNG or JPEG picture.")) from None


def _blocks(unit: WriteUnit, issue: Issue) -> list[IssueBlock]:
    query = select(IssueBlock).where(IssueBlock.issue_id == issue.id)
    return list(unit.session.scalars(query.order_by(IssueBlock.position, IssueBlock.id)))


def _block(unit: WriteUnit, issue: Issue, block_id: int) -> IssueBlock:
    """The part of that id, as :class:`~secretariat.newsletter.rows.BlockRow` has it."""
    for each in _blocks(unit, issue):
        if block_id == (standing_id(each.kind) if each.kind in STANDING else each.id):
            return each
    raise NotFound(N_("This record no longer exists: it was deleted elsewhere."))
