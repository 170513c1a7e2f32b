"""Provide a sample mail account, recipients and messages for the outbox tests."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.application import Application
from secretariat.core.text_normalization import sort_name
from secretariat.features.association.models import Association
from secretariat.features.mail.accounts import MailAccount
from secretariat.features.mail.commands import QueueMailing
from secretariat.features.mail.rows import MailAttachment, MessageRow, OutgoingMessage
from secretariat.features.mail.rules.smtp import Encryption
from secretariat.features.members.models import Party
from secretariat.features.members.rules.members import Channel
from tests.helpers.mail_server import USER, MailServer


def account(server: MailServer) -> MailAccount:
    """Return a mail account on the test server."""
    return account_at(server.port, Encryption.TLS if server.is_wrapped else Encryption.STARTTLS)


def account_at(port: int, encryption: Encryption = Encryption.TLS) -> MailAccount:
    """Return a mail account on a local port, for a server that runs in another process."""
    return MailAccount(
        address=USER, name="Arvenne, « Numérique »", server="localhost", port=port, encryption=encryption
    )


def add_association(app: Application) -> None:
    """Insert the association row that every database has."""
    with app.store.write("An association is founded") as unit:
        unit.add(Association(id=1, name="Arvenne Numérique"))


def add_recipient(app: Application, name: str, email: str) -> int:
    """Add a company with an e-mail address and return its party id."""
    with app.store.write("A company joins") as unit:
        return unit.add(Party(name=name, sort_key=sort_name(name), folded_name=name, email=email)).id


def build_email(party_id: int, name: str, address: str, *, files: Iterable[MailAttachment] = ()) -> OutgoingMessage:
    """Build an outgoing e-mail with a plain-text body and an HTML body."""
    return OutgoingMessage(
        party_id=party_id,
        name=name,
        channel=Channel.EMAIL,
        address=address,
        subject=f"Convocation de {name}",
        text=f"Bonjour {name},\n.\nÀ bientôt\n",
        page=f"<p>Bonjour {name}</p>",
        files=tuple(files),
    )


def queue_messages(app: Application, *messages: OutgoingMessage, held_s: int = 0, sender: str = USER) -> int:
    """Queue messages in the outbox and return the mailing id."""
    command = QueueMailing(
        kind="letter",
        title="Convocation",
        sender=sender,
        messages=messages,
        held_s=held_s,
        leaves_out_unsubscribed=len(messages) > 1,
    )
    return app.outbox.enqueue(command)


def states(rows: Iterable[MessageRow]) -> dict[str, str]:
    """Return the state of each message by recipient name."""
    return {row.name: str(row.state) for row in rows}
