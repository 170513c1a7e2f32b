"""Define the outbox tables: mailings, their messages, the stored message parts and the sending accounts."""

from datetime import date, datetime
from typing import Any

from sqlalchemy import ForeignKey, Integer, Text, false
from sqlalchemy.orm import Mapped, mapped_column

from secretariat.core.i18n import N_
from secretariat.db.column_types import EnumType, Json, UtcDateTime
from secretariat.db.model_base import Record
from secretariat.db.personal_data import (
    PersonalDataSpec,
    erased_column,
    kept_column,
)
from secretariat.features.mail import FEATURE
from secretariat.features.mail.rules.message_states import MessageState
from secretariat.features.members.models import FOLLOWS_MERGE
from secretariat.features.members.rules.members import Channel
from secretariat.hookspecs.people import PERSONAL_DATA


class Mailing(Record):
    """Store one text sent to one or more recipients at once.

    ``kind`` names the template type; ``about_table`` and ``about_id`` identify the related meeting, campaign or event.
    Nothing is sent before ``held_until`` or while paused. ``written_in`` distinguishes the database file from its
    copies.
    """

    __tablename__ = "mailing"
    __is_derived__ = True

    kind: Mapped[str] = mapped_column(default="")
    about_table: Mapped[str] = mapped_column(default="")
    about_id: Mapped[int | None] = mapped_column(default=None, index=True)
    title: Mapped[str]
    sender: Mapped[str] = mapped_column(default="")
    created_at: Mapped[datetime] = mapped_column(UtcDateTime, index=True)
    created_by: Mapped[str] = mapped_column(default="")
    workstation: Mapped[str] = mapped_column(default="")
    written_in: Mapped[str] = mapped_column(default="", server_default="")
    held_until: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    is_paused: Mapped[bool] = mapped_column(default=False)
    is_erratum: Mapped[bool] = mapped_column(default=False)
    leaves_out_unsubscribed: Mapped[bool] = mapped_column(default=False, server_default=false())


class MailingSource(Record):
    """The signers and the choices of a mailing, which may be out of date before it leaves.

    ``signers`` maps the id of each person who signs to her signing offices. ``recipe`` is a ``MailingRecipe``, or None
    for a mailing that the composer did not make, or that has no draft or letter. ``party_id`` is the only recipient, if
    the text is for one alone.
    """

    __tablename__ = "mailing_source"
    __is_derived__ = True

    mailing_id: Mapped[int] = mapped_column(ForeignKey("mailing.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    signers: Mapped[dict[str, list[str]]] = mapped_column(Json, default=dict)
    recipe: Mapped[dict[str, Any] | None] = mapped_column(Json, default=None)


class Message(Record):
    """Store the e-mail or letter for one recipient, with the address used. A guest has no party.

    ``sent_on`` is the date confirmed by a server or a user. ``reply`` is the server's reply or the tracking number of a
    registered letter. ``number`` is the ``Message-ID``. ``digest`` is the hash of the recipient's personal document and
    ``paper`` its number, if any, such as an invoice number. Each member of a family has a row for their one e-mail or
    envelope: ``addressed_to`` then names the adults, and ``relative_ids`` lists the other parties whom the mail shows.
    ``workstation`` is the one that queued the e-mail or took it over; through a shared folder, no other sends it.
    """

    __tablename__ = "message"
    __is_derived__ = True
    __label__ = N_("Mail")

    mailing_id: Mapped[int] = mapped_column(ForeignKey("mailing.id"), index=True)
    party_id: Mapped[int | None] = mapped_column(ForeignKey("party.id"), index=True, info=FOLLOWS_MERGE)
    # the selected contact, who may since have left
    contact_id: Mapped[int | None] = mapped_column(Integer, default=None)
    name: Mapped[str]
    channel: Mapped[Channel] = mapped_column(EnumType(Channel))
    address: Mapped[str] = mapped_column(Text, default="")
    subject: Mapped[str] = mapped_column(default="")
    state: Mapped[MessageState] = mapped_column(EnumType(MessageState), index=True)
    state_at: Mapped[datetime] = mapped_column(UtcDateTime)
    attempts: Mapped[int] = mapped_column(default=0)
    next_at: Mapped[datetime | None] = mapped_column(UtcDateTime, default=None)
    reply: Mapped[str] = mapped_column(Text, default="")
    number: Mapped[str] = mapped_column(default="", index=True)
    digest: Mapped[str] = mapped_column(default="")
    paper: Mapped[str] = mapped_column(default="", server_default="")
    sent_on: Mapped[date | None] = mapped_column(default=None)
    returned_on: Mapped[date | None] = mapped_column(default=None)
    return_reason: Mapped[str] = mapped_column(default="")
    replaces_id: Mapped[int | None] = mapped_column(ForeignKey("message.id"), default=None, index=True)
    workstation: Mapped[str] = mapped_column(default="", server_default="")
    addressed_to: Mapped[str] = mapped_column(default="", server_default="")
    relative_ids: Mapped[list[int] | None] = mapped_column(Json, default=None)
    # The debts for which it is a reminder or a formal notice. No foreign key: a due that is not owed may be deleted.
    receivable_ids: Mapped[list[int] | None] = mapped_column(Json, default=None)
    # A second parent's copy has no party, so that it proves nothing; ``relative_ids`` lists the children.
    is_parent_copy: Mapped[bool] = mapped_column(default=False, server_default=false())
    # Numbers, from 1 within the mailing, the one draft that has this address and others in Bcc. None if it is personal.
    batch: Mapped[int | None] = mapped_column(Integer, default=None)


class MessageFile(Record):
    """Store one part of a message, in order: plain text, HTML, pictures, then attachments, which have a name.

    ``pieces`` lists the digests of the content's chunks, so that shared data is stored once.
    """

    __tablename__ = "message_file"
    __is_derived__ = True

    message_id: Mapped[int] = mapped_column(ForeignKey("message.id"), index=True)
    position: Mapped[int]
    name: Mapped[str]
    media_type: Mapped[str]
    pieces: Mapped[list[Any]] = mapped_column(Json, default=list)


class StoredMailAccount(Record):
    """Store an address that the association sends from; ``options`` holds the other fields of ``MailAccount``."""

    __tablename__ = "stored_mail_account"

    address: Mapped[str]
    options: Mapped[dict[str, Any]] = mapped_column(Json, default=dict)


PERSONAL_DATA_SPECS = (
    PersonalDataSpec(  # a volunteer may send from her own mailbox
        StoredMailAccount,
        N_("Sending account"),
        (erased_column(StoredMailAccount.address, N_("Address")), erased_column(StoredMailAccount.options)),
        known_by=(StoredMailAccount.address,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(Mailing, N_("Mailings")),
    PersonalDataSpec(
        MailingSource,
        "",
        (kept_column(MailingSource.signers), erased_column(MailingSource.recipe)),
        whose=(MailingSource.party_id,),
        delete_on_erasure=True,
    ),
    PersonalDataSpec(
        Message,
        N_("Letters and e-mails"),
        (
            kept_column(Message.state_at, N_("Day")),
            kept_column(Mailing.title, N_("Title")),
            erased_column(Message.address, N_("Address")),
            kept_column(Message.state, N_("State")),
            erased_column(Message.subject),
            kept_column(Message.name),
            erased_column(Message.reply),
            erased_column(Message.addressed_to),
            erased_column(Message.relative_ids),
            kept_column(Message.number),
            kept_column(Message.digest),
            kept_column(Message.paper),
            kept_column(Message.receivable_ids),
            kept_column(Message.workstation),
            kept_column(Message.return_reason),
        ),
        whose=(Message.party_id, Message.contact_id),
        known_by=(Message.address, Message.name),
    ),
    PersonalDataSpec(
        MessageFile,
        "",
        (erased_column(MessageFile.name), kept_column(MessageFile.media_type), kept_column(MessageFile.pieces)),
        whose=(MessageFile.message_id,),
        delete_on_erasure=True,
    ),
)
PERSONAL_DATA.add(FEATURE, PERSONAL_DATA_SPECS, order=70)
