"""List the drafts that a user sends with her own mail program, and check them before she does."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_, _
from secretariat.db.unit_of_work import ReadUnit
from secretariat.features.mail.models import Mailing, Message, MessageFile
from secretariat.features.mail.queries.contents import load_message_content
from secretariat.features.mail.queries.mailings import announces_past_date
from secretariat.features.mail.queries.messages import load_mailing_messages
from secretariat.features.mail.rows import EmailDraft, MessageRow, OutgoingMessage
from secretariat.features.mail.rules.message_states import PERSONAL_STALE_REASONS, MessageState, StaleReason
from secretariat.features.mail.service.outbox_service_base import format_recipient_names
from secretariat.features.mail.service.remaking import RemakeActions


class DraftActions(RemakeActions):
    """The drafts of the outbox. ``mark_sent`` confirms them."""

    def drafts(self, mailing_id: int) -> tuple[EmailDraft, ...]:
        """Return a mailing's unsent drafts: the Bcc batches in order, then the personal ones by name."""
        with self._store.read() as unit:
            rows = load_mailing_messages(unit.session, mailing_id, self._today(unit))
            unsent = [row for row in rows if row.state is MessageState.DRAFTED]
            attached = select(MessageFile.message_id).join(Message).where(Message.mailing_id == mailing_id)
            ids_with_files = set(unit.session.scalars(attached.where(MessageFile.name != "")))
            return tuple(
                EmailDraft(messages=tuple(group), has_files=any(row.id in ids_with_files for row in group))
                for group in _group_drafts(unit.session, unsent)
            )

    def draft_content(self, draft: EmailDraft) -> OutgoingMessage:
        """Return the text and attachments of a draft."""
        with self._store.read() as unit:
            first = unit.get(Message, draft.id)
            # The messages of a batch are identical, whereas each member of a family has her own documents.
            others = [] if draft.batch else [unit.get(Message, row.id) for row in draft.messages[1:]]
            return load_message_content(unit.session, first, others)

    def withdraw_stale_recipients(self, draft: EmailDraft) -> EmailDraft | None:
        """Withdraw the messages of a draft that must no longer be sent; return what is left of it, if anything.

        This can be undone, because the user may have sent the draft earlier without confirming it. For the same
        reason, a draft about a past date is left as it is, and raises ``UserError``; and one that must be made again
        raises ``OutdatedMailingError``.
        """
        self.check_not_outdated(draft.mailing_id)
        with self._store.read() as reading:
            if announces_past_date(reading.session, reading.get(Mailing, draft.mailing_id), self._store.clock.now()):
                raise UserError(
                    N_(
                        "The meeting or event is past. If you sent this message, confirm it with its date; otherwise, "
                        "cancel the mailing."
                    )
                )

        with self._store.write(N_("Mail sent")) as unit:
            query = select(Message).where(Message.id.in_(draft.message_ids), Message.state == MessageState.DRAFTED)
            messages = unit.session.scalars(query.order_by(Message.id).with_for_update()).all()
            reasons = self._find_stale_reasons(unit, unit.get(Mailing, draft.mailing_id), messages)

            for message, reason in reasons.items():
                message.state = MessageState.WITHDRAWN
                message.state_at = unit.now
                message.reply = reason
            if reasons:
                unit.label(N_("The e-mail to {name} will not be sent"), name=format_recipient_names(reasons))
                unit.notices.extend(f"{_(reason.label)}." for reason in dict.fromkeys(reasons.values()))
                self._notify_if_fully_sent(unit, draft.mailing_id)
        return next((rest for rest in self.drafts(draft.mailing_id) if rest.message_ids & draft.message_ids), None)

    def _find_stale_reasons(
        self, unit: ReadUnit, mailing: Mailing, messages: Sequence[Message]
    ) -> dict[Message, StaleReason]:
        """Return those of a draft's messages that are out of date, each with its reason."""
        reasons = {}
        for message in messages:
            reason = self._find_stale_reason(unit, mailing, [message]) if message.address else StaleReason.ERASED
            if reason is None:
                continue
            if message.batch is None and reason not in PERSONAL_STALE_REASONS:
                # A family's one text gives the amounts of all its members.
                return dict.fromkeys(messages, reason)
            reasons[message] = reason
        return reasons

    def are_still_drafts(self, message_ids: Collection[int]) -> bool:
        """Return whether none of these messages was confirmed, withdrawn or erased."""
        query = select(Message.id).where(Message.state == MessageState.DRAFTED, Message.address != "")
        with self._store.read() as unit:
            return len(unit.session.scalars(query.where(Message.id.in_(message_ids))).all()) == len(message_ids)


def _group_drafts(session: Session, rows: Sequence[MessageRow]) -> Iterator[list[MessageRow]]:
    """Yield the messages of each batch, then each group of personal messages with the same address and text."""
    by_batch = defaultdict(list)
    by_address = defaultdict(list)
    for row in rows:
        if row.batch is None:
            by_address[row.address.casefold()].append(row)
        else:
            by_batch[row.batch].append(row)
    yield from (by_batch[batch] for batch in sorted(by_batch))

    for sharing in by_address.values():
        by_text = defaultdict(list)
        for row in sharing:
            # Reading a text is slow, and needless for somebody who is alone at her address.
            text = load_message_content(session, session.get_one(Message, row.id)).text if len(sharing) > 1 else ""
            by_text[row.subject, text].append(row)
        yield from by_text.values()
