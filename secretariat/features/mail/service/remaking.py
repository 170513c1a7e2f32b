"""Stop the drafts and letters whose text or signer is out of date, so that the user makes them again."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import UserError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_list
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.mail.commands import MailingRecipe, QueueMailing
from secretariat.features.mail.hookspecs import find_mailing_kinds
from secretariat.features.mail.models import Mailing, MailingSource, Message, MessageFile
from secretariat.features.mail.queries.contents import load_message_content
from secretariat.features.mail.queries.former_signers import list_former_signers
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.recipes import parse_recipe, serialize_recipe
from secretariat.features.mail.rows import MailAttachment
from secretariat.features.mail.rules.message_states import MANUAL_SEND_STATES, MessageState, StaleReason
from secretariat.features.mail.service.outbox_service_base import OutboxBase
from secretariat.features.members.rules.members import Channel


class OutdatedMailingError(UserError):
    """Raised when drafts or letters must be made again; ``reason`` is one of ``REMAKE_REASONS``."""

    reason = StaleReason.TEXT


class OutdatedSignerError(OutdatedMailingError):
    """Raised when somebody who signs drafts or letters has left her office, or has died."""

    reason = StaleReason.SIGNATURE


class RemakeActions(OutboxBase):
    """The actions on a mailing that must be made again."""

    def check_not_outdated(self, mailing_id: int) -> None:
        """Raise ``OutdatedMailingError`` if a mailing's unsent drafts and letters must be made again."""
        with self._store.read() as unit:
            if error := self._find_outdated_error(unit, unit.get(Mailing, mailing_id)):
                raise error

    def withdraw_outdated(self, mailing_id: int) -> None:
        """Withdraw the drafts and letters that must be made again. Raises ``UserError`` if there is none."""
        with self._store.write(N_("Mail sent")) as unit:
            mailing = unit.get(Mailing, mailing_id)
            error = self._find_outdated_error(unit, mailing)
            if error is None:
                raise UserError(N_("This mailing has no pending messages."))

            unit.label(N_("The rest of “{title}” will not be sent"), title=mailing.title)
            for message in _load_unsent(unit.session, mailing_id, error.reason):
                message.state = MessageState.WITHDRAWN
                message.state_at = unit.now
                message.reply = error.reason

    def recipe(self, mailing_id: int) -> MailingRecipe | None:
        """Return the choices from which a mailing was made, if they were kept."""
        with self._store.read() as unit:
            values = unit.session.scalar(select(MailingSource.recipe).filter_by(mailing_id=mailing_id))
        return parse_recipe(values) if values else None

    def added_files(self, mailing_id: int, names: Sequence[str]) -> tuple[MailAttachment, ...]:
        """Return the files with these names that a mailing's e-mails carry. Letters keep no separate copy."""
        holder = select(Message).join(MessageFile).where(Message.mailing_id == mailing_id, MessageFile.name.in_(names))
        with self._store.read() as unit:
            message = unit.session.scalar(holder.where(Message.channel == Channel.EMAIL).limit(1))
            files = load_message_content(unit.session, message).files if message else ()
        return tuple(file for file in files if file.name in names)

    def _find_outdated_error(self, unit: ReadUnit, mailing: Mailing) -> OutdatedMailingError | None:
        session = unit.session
        pending = PendingMessage(session, mailing, (), "", self._store.clock.now())
        for kind in find_mailing_kinds(mailing.kind, mailing.about_table):
            is_corrected = any(
                reason is StaleReason.TEXT and check(pending) for check, reason in kind.stale_checks.items()
            )
            if is_corrected and _load_unsent(session, mailing.id, StaleReason.TEXT):
                return OutdatedMailingError(N_("The minutes were corrected after this message was prepared."))

        names = list_former_signers(session, mailing, self._today(unit))
        if names and _load_unsent(session, mailing.id, StaleReason.SIGNATURE):
            message = N_("This message bears the signature of {names}, which is no longer valid.")
            return OutdatedSignerError(message, names=format_list(names))
        return None


def _load_unsent(session: Session, mailing_id: int, reason: StaleReason) -> Sequence[Message]:
    """Load the drafts and letters that a reason stops. One that came back was signed in time, and goes unchanged."""
    query = select(Message).where(Message.mailing_id == mailing_id, Message.state.in_(MANUAL_SEND_STATES))
    if reason is StaleReason.SIGNATURE:
        query = query.where(Message.replaces_id.is_(None))
    return session.scalars(query).all()


def store_source(unit: WriteUnit, mailing: Mailing, command: QueueMailing) -> None:
    """Store the signers of a new mailing, and its recipe if its drafts or letters may have to be made again."""
    in_mailing = Message.mailing_id == mailing.id
    signers = {str(signer.person_id): sorted(signer.offices) for signer in command.signers if signer.person_id}
    manual = select(Message.id).where(in_mailing, Message.state.in_(MANUAL_SEND_STATES)).limit(1)
    kinds = find_mailing_kinds(mailing.kind, mailing.about_table)
    may_be_corrected = any(StaleReason.TEXT in kind.stale_checks.values() for kind in kinds)
    if not (signers or may_be_corrected):
        return

    recipe = command.recipe if unit.session.scalar(manual) else None
    first_id, *other_ids = unit.session.scalars(select(Message.party_id).where(in_mailing).distinct().limit(2))
    unit.add(
        MailingSource(
            mailing_id=mailing.id,
            party_id=None if other_ids else first_id,
            signers=signers,
            recipe=serialize_recipe(recipe) if recipe else None,
        )
    )
