"""Members to write to, and the account that writes."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.application import Application
from secretariat.association.records import Association
from secretariat.base.text import sort_name
from secretariat.mailing.accounts import Account, Encryption
from secretariat.mailing.commands import TakeMailing
from secretariat.mailing.rows import File, MessageRow, OutgoingMessage
from secretariat.members.records import Party
from secretariat.members.rules import Channel
from tests.helpers.mail_server import USER, MailServer


def account(server: MailServer) -> Account:
    """An account on the tests' server."""
    return account_at(server.port, Encryption.TLS if server.is_wrapped else Encryption.STARTTLS)


def account_at(port: int, encryption: Encryption = Encryption.TLS) -> Account:
    """The same for a server in another process."""
    return Account(address=USER, name="Arvenne, « Numérique »", server="localhost", port=port, encryption=encryption)


def founded(app: Application) -> None:
    """An association, as every file has one."""
    with app.store.write("An association is founded") as unit:
        unit.add(Association(id=1, name="Arvenne Numérique"))


def company(app: Application, name: str, email: str) -> int:
    """A company with an address of its own; its id."""
    with app.store.write("A company joins") as unit:
        return unit.add(Party(name=name, sort_key=sort_name(name), folded_name=name, email=email)).id


def to(party_id: int, name: str, address: str, *, files: Iterable[File] = ()) -> OutgoingMessage:
    """An e-mail with its text twice, as all of them have."""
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


def take(app: Application, *messages: OutgoingMessage, held_s: int = 0, sender: str = USER) -> int:
    """Give messages to the outbox."""
    command = TakeMailing(kind="letter", title="Convocation", sender=sender, messages=messages, held_s=held_s)
    return app.outbox.take(command)


def states(rows: Iterable[MessageRow]) -> dict[str, str]:
    """What became of each reader's message, by name."""
    return {row.name: str(row.state) for row in rows}
