"""Prepare the convocations of a meeting, or the letters that cancel it."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from secretariat.core.field_copying import copy_fields
from secretariat.core.file_names import guess_media_type, safe_file_name
from secretariat.core.i18n import _, document_language
from secretariat.db.attachments import load_attachment_content
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.association import queries as association_queries
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.association.signers import load_signers
from secretariat.features.association.template_queries import (
    load_template_body,
    load_template_pictures,
    load_template_subject,
)
from secretariat.features.mail.addressees import build_addressee, find_already_sent_reason
from secretariat.features.mail.models import Message
from secretariat.features.mail.queries.messages import load_previous_messages
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.service.enclosures import build_card_enclosure
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.queries.convocation_recipients import (
    load_convocation_recipients,
    load_departing_members,
)
from secretariat.features.meetings.queries.convocation_send_log import (
    select_all_convocations,
)
from secretariat.features.meetings.queries.last_cancellation import load_earlier_mailing_ids
from secretariat.features.meetings.queries.meeting_detail import compute_convocation_digest
from secretariat.features.meetings.queries.meetings import (
    find_failed_quorum_date,
)
from secretariat.features.meetings.queries.members_to_convene import count_remaining_recipients
from secretariat.features.meetings.rows import ConvocationDraft
from secretariat.features.meetings.rules.convocation import compute_convocation_deadline
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.service_base import MeetingsServiceBase
from secretariat.features.meetings.text.letter_templates import CANCELLATION, PROXY, get_convocation_template
from secretariat.features.members.rows import MemberAddressee

if TYPE_CHECKING:
    from secretariat.features.meetings.documents.cancellation_letters import CancellationLetters
    from secretariat.features.meetings.documents.convocation_letters import ConvocationLetters


class ConvocationActions(MeetingsServiceBase, LetterServiceBase):
    """Prepare the convocations of a meeting."""

    def recipient_count(self, meeting_id: int) -> int:
        """Return the number of members who have not yet been sent a convocation for a meeting."""
        with self._store.read() as unit:
            return count_remaining_recipients(unit.session, unit.get(Meeting, meeting_id))

    def convocation_draft(self, meeting_id: int, *, with_candidates: bool = False) -> ConvocationDraft:
        """Load the data for a meeting's convocations: recipients, voting rights, addresses and templates."""
        from secretariat.features.meetings.voting.queries.elections import load_announced_elections

        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            detail = self._load_detail(unit, meeting_id)
            roll = self._load_roll(unit, meeting)
            association = association_queries.load_association_detail(unit.session)

            # These letters are sent today at the earliest, even if others were sent before.
            sending = compute_convocation_deadline(detail.held_on, detail.statutes, association.territory, detail.today)
            extraordinary = None
            if meeting.kind is MeetingKind.MIXED:
                extraordinary = association_queries.load_statutes_on(
                    unit.session, MeetingKind.EXTRAORDINARY, meeting.held_on
                )

            return ConvocationDraft(
                meeting=replace(detail, sending=sending),
                association=association,
                logo=association_queries.load_logo(unit.session),
                signers=load_signers(unit.session, detail.today),
                quorum=roll.quorum,
                reference_on=roll.reference_on,
                recipients=load_convocation_recipients(
                    unit.session, meeting, roll, today=detail.today, with_candidates=with_candidates
                ),
                failed_on=find_failed_quorum_date(unit.session, meeting),
                departing=load_departing_members(unit.session, meeting),
                extraordinary=extraordinary,
                templates={
                    template.name: load_template_body(unit.session, template.name)
                    for template in (get_convocation_template(is_informal=detail.is_informal), PROXY)
                },
                pictures=load_template_pictures(unit.session),
                issued_on=detail.today,
                actor=self._store.person,
                stamp=compute_convocation_digest(detail),
                elections=load_announced_elections(unit.session, meeting_id),
            )

    @document_language()
    def convocation_letters(
        self, meeting_id: int, *, is_erratum: bool = False, with_candidates: bool = True
    ) -> ConvocationLetters | CancellationLetters:
        """Build the convocation mailing of a meeting, or a corrected one, with its enclosures.

        For a cancelled meeting, returns the cancellation letters instead.
        """
        from secretariat.features.meetings.documents.convocation_letters import build_convocation_letters

        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            if meeting.state is MeetingState.CANCELLED:
                return self._build_cancellation_letters(unit, meeting)

        draft = self.convocation_draft(meeting_id, with_candidates=with_candidates)
        if draft.meeting.postponements and not draft.meeting.issued_count:
            is_erratum = False  # The first letter to give the new date is the one from which notice runs.

        template = get_convocation_template(is_informal=draft.meeting.is_informal)
        with self._store.read() as unit:
            subject = load_template_subject(unit.session, template.name)
            documents = {
                document.id: MailAttachment(
                    name=safe_file_name(document.file_name or document.title),
                    content=load_attachment_content(unit.session, document.digest),
                    media_type=guess_media_type(document.file_name),
                )
                for document in draft.meeting.documents
                if document.digest
            }

        letters = build_convocation_letters(
            draft, subject, documents, is_erratum=is_erratum, now=self._store.clock.now()
        )

        if draft.meeting.kind not in ASSEMBLIES:
            return letters
        card = build_card_enclosure(self._store, draft.association, draft.meeting.held_on, {})
        return replace(letters, enclosures=(*letters.enclosures, card))

    def _build_cancellation_letters(self, unit: ReadUnit, meeting: Meeting) -> CancellationLetters:
        from secretariat.features.meetings.documents.cancellation_letters import CancellationLetters

        session = unit.session
        detail = self._load_detail(unit, meeting.id)
        rows = load_convocation_recipients(
            session, meeting, self._load_roll(unit, meeting), today=detail.today, with_candidates=True
        )

        # Those who were convened for a former date get the letter too.
        sent_query = select_all_convocations(meeting.id, Message.party_id).where(Message.sent_on.is_not(None))
        reached_ids = set(session.scalars(sent_query))
        convened = [row for row in rows if row.id in reached_ids] or [row for row in rows if not row.is_candidate]
        readers = [
            copy_fields(MemberAddressee, row, party_id=row.id, defaulted=("contact_id", "refusal")) for row in convened
        ]

        # A notice from before the meeting was restored does not announce this cancellation.
        notices = load_previous_messages(session, CANCELLATION.name, Meeting.__tablename__, meeting.id, detail.today)
        earlier_ids = load_earlier_mailing_ids(session, meeting.id)
        sent_messages = {key: row for key, row in notices.items() if row.mailing_id not in earlier_ids}
        return CancellationLetters(
            **self._load_letter_fields(unit, CANCELLATION, readers, attach_letter=False),
            title=_(CANCELLATION.label),
            subtitle=detail.title,
            about_table=Meeting.__tablename__,
            about_id=meeting.id,
            detail=detail,
            addressees=tuple(
                build_addressee(reader, exclusion_reason=find_already_sent_reason(sent_messages, reader))
                for reader in readers
            ),
        )
