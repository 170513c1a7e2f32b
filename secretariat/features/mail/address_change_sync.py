"""Update queued e-mails and drafts when an action changes an address."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy import select

from secretariat.core.i18n import ngettext
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.mail.models import Message
from secretariat.features.mail.rules.message_states import QUEUED_STATES, MessageState
from secretariat.features.members.models import Contact, Party
from secretariat.features.members.queries.addressees import load_addressees

_PENDING_STATES = QUEUED_STATES | {MessageState.DRAFTED}


def redirect_pending_emails(unit: WriteUnit) -> None:
    """Redirect queued e-mails and drafts to a corrected address, with a notice for each address.

    If another record still uses the old address, only the e-mails that now go to the new one as a whole are redirected,
    such as those to a child whose record repeats the guardian's old address.
    """
    if unit.kind == "undo":  # it restores the messages itself
        return

    corrected = [*unit.find_changed_rows(Party, "email").values(), *unit.find_changed_rows(Contact, "email").values()]
    # Somebody who changes employer does not take the former one's mail along.
    former_contact_emails = {change.before["email"] for change in unit.find_deleted_rows(Contact)}

    changes = {(before.get("email"), after.get("email")) for before, after in corrected}
    pending = select(Message.address).where(Message.state.in_(_PENDING_STATES)).distinct()
    pending_addresses = set(unit.session.scalars(pending)) if any(map(all, changes)) else set()

    for old, new in changes:
        if not old or not new or old in former_contact_emails or old not in pending_addresses:
            continue

        messages = _lock_messages_to_redirect(unit, old, new)
        for message in messages:
            message.address = new
        unit.session.flush()

        if messages:
            notice = ngettext(
                "{count} pending e-mail will be sent to {address}.",
                "{count} pending e-mails will be sent to {address}.",
                len({_identify_email(message) for message in messages}),
                address=new,
            )
            unit.notices.append(notice)


def _lock_messages_to_redirect(unit: WriteUnit, old: str, new: str) -> Sequence[Message]:
    """Lock the pending e-mails to the ``old`` address, and return those that must go to the ``new`` one."""
    waiting = select(Message).where(Message.address == old, Message.state.in_(_PENDING_STATES)).with_for_update()
    messages = unit.session.scalars(waiting).all()
    if not messages or not any(_is_email_in_use(unit, kind, old) for kind in (Party, Contact)):
        return messages

    party_ids = [message.party_id for message in messages if message.party_id and message.relative_ids]
    addressees = load_addressees(unit.session, unit.now.date(), party_ids=party_ids)
    moved_ids = {party_id for party_id, addressee in addressees.items() if addressee.email == new}

    # An e-mail stays where it is unless all its recipients have moved.
    staying_emails = {_identify_email(message) for message in messages if message.party_id not in moved_ids}
    return [message for message in messages if _identify_email(message) not in staying_emails]


def _identify_email(message: Message) -> tuple[int, str]:
    """Return what the messages of one e-mail to an address share. Drafts have no number, so their mailing decides."""
    return message.mailing_id, message.number


def _is_email_in_use(unit: WriteUnit, kind: type[Party] | type[Contact], email: str) -> bool:
    return unit.session.scalar(select(kind.id).where(kind.email == email).limit(1)) is not None
