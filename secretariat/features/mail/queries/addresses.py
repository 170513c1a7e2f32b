"""Load the current addresses of recipients, and those that have bounced."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date
from zoneinfo import ZoneInfo

from sqlalchemy import exists, select
from sqlalchemy.orm import Session

from secretariat.db.statement_cache import alias
from secretariat.features.association.queries import load_time_zone
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.rules.kinds import BILLING_MAILING_KINDS
from secretariat.features.mail.rules.message_states import (
    MessageState,
)
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.member_emails import DUES_RECIPIENT_ROLES, LETTER_RECIPIENT_ROLES
from secretariat.features.members.rows import MemberAddressee
from secretariat.features.members.rules.members import Channel, ContactRoleKind
from secretariat.net.smtp_replies import NONEXISTENT_ADDRESS_REASONS, classify_reply


def load_bounced_addresses(session: Session) -> dict[str, date]:
    """Load the e-mail addresses reported as nonexistent, in lower case, with the date of the bounce.

    An address that has accepted an e-mail since then is left out. The stored replies are read anew each time, so that
    a better classification also applies to old files.
    """
    later = alias(Message, "later")
    zone = ZoneInfo(load_time_zone(session))
    accepted_later = (
        later.address == Message.address,
        later.state == MessageState.ACCEPTED,
        later.state_at > Message.state_at,
    )
    query = (
        select(Message.address, Message.reply, Message.state_at, Mailing.sender)
        .join_from(Message, Mailing)
        .where(Message.state == MessageState.REFUSED, ~exists().where(*accepted_later))
        .order_by(Message.state_at)
    )

    return {
        address.casefold(): bounced_at.astimezone(zone).date()
        for address, reply, bounced_at, sender in session.execute(query)
        if classify_reply(reply, sender=sender, recipient=address).reason in NONEXISTENT_ADDRESS_REASONS
    }


def load_current_addresses(
    session: Session, message_kinds: Iterable[tuple[Message, str]], on: date, *, by_post: bool = False
) -> dict[int, str]:
    """Load the current address of each message's recipient, by message id.

    Args:
        message_kinds: Pairs of a message and the kind of its mailing.
        by_post: Return postal addresses, whatever the channel of the message.
    """
    by_roles: dict[tuple[tuple[ContactRoleKind, ...], int | None], list[Message]] = defaultdict(list)
    for message, kind in message_kinds:
        roles = DUES_RECIPIENT_ROLES if kind in BILLING_MAILING_KINDS else LETTER_RECIPIENT_ROLES
        by_roles[roles, message.contact_id].append(message)

    addresses: dict[int, str] = {}
    for (group_roles, contact_id), group in by_roles.items():
        party_ids = {message.party_id for message in group if message.party_id}
        recipients = load_addressees(
            session, on, group_roles, party_ids, contact_ids=[contact_id] if contact_id else (), with_non_members=True
        )

        for message in group:
            reader = recipients.get(message.party_id) if message.party_id is not None else None
            if by_post:
                addresses[message.id] = _format_envelope(message, reader) if reader is not None else ""
            elif reader is None or reader.contact_id != contact_id:
                # A guest, or a contact who has left: do not redirect the message to a colleague.
                addresses[message.id] = message.address
            elif message.channel is Channel.EMAIL:
                addresses[message.id] = reader.email
            else:
                addresses[message.id] = _format_envelope(message, reader)
    return addresses


def _format_envelope(message: Message, reader: MemberAddressee) -> str:
    """Return a recipient's postal address, under the message's names as long as these adults read the mail."""
    lines = reader.address_lines
    family = reader.family
    if lines and family and message.addressed_to and not has_other_readers(reader, message.relative_ids):
        lines = (message.addressed_to, *family.street_lines)
    return "\n".join(lines)


def has_other_readers(reader: MemberAddressee, relative_ids: Collection[int] | None) -> bool:
    """Return whether a member's mail now goes to an adult who is not among the relatives of an earlier message."""
    adults = reader.family.adults if reader.family else ()
    return not {adult.party_id for adult in adults} <= {reader.party_id, *(relative_ids or ())}
