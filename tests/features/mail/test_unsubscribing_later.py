"""Test that news which is already prepared does not go to somebody who then unsubscribes."""

from __future__ import annotations

import pytest

from secretariat.application import Application
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.mutations.consent_withdrawal import withdraw_party_consent
from secretariat.features.members.rules.members import Channel, Purpose
from tests.helpers.club import create_club
from tests.helpers.families import SENDER, add_families, add_person, send_emails

pytestmark = [pytest.mark.gate, pytest.mark.both_databases]


@pytest.fixture
def readers(app: Application) -> list[int]:
    create_club(app)
    return [add_person(app, f"{name} Roux", email=f"{name}@exemple.fr") for name in ("anne", "bruno", "chloe")]


def unsubscribe(app: Application, party_id: int) -> None:
    with app.store.write("Unsubscribed") as unit:
        withdraw_party_consent(unit, party_id, Purpose.NEWSLETTER, app.today, "")


def prepare_news(app: Application, party_ids: list[int], sender: str, *, prefers_bcc: bool = False) -> int:
    text = app.member_letters.build_letters(party_ids).with_body("Le gala est avancé.")
    channels = dict.fromkeys(party_ids, (Channel.EMAIL,))
    return queue_mailing(app, text, channels, enclosures=(), sender=sender, prefers_bcc=prefers_bcc, held_s=0)


def list_reached(app: Application, mailing_id: int) -> set[str]:
    """Send the queued e-mails, open the drafts, and return the addresses of both."""
    drafts = map(app.outbox.withdraw_stale_recipients, app.outbox.drafts(mailing_id))
    drafted = {message.address for draft in drafts if draft for message in draft.messages}
    return drafted | {email.address for email in send_emails(app)}


@pytest.mark.parametrize(
    ("sender", "prefers_bcc"), [("", False), ("", True), (SENDER, False)], ids=["personal", "bcc", "account"]
)
def test_only_the_reader_who_unsubscribed_after_the_mailing_is_left_out(
    app: Application, readers: list[int], sender: str, prefers_bcc: bool
) -> None:
    anne, bruno, _chloe = readers
    unsubscribe(app, anne)  # she is included on purpose
    mailing_id = prepare_news(app, readers, sender, prefers_bcc=prefers_bcc)

    unsubscribe(app, bruno)

    assert list_reached(app, mailing_id) == {"anne@exemple.fr", "chloe@exemple.fr"}


def test_a_spouse_is_not_written_to_at_the_address_that_unsubscribed(app: Application, readers: list[int]) -> None:
    families = add_families(app)
    mailing_id = prepare_news(app, [readers[0], families.monique], "")

    unsubscribe(app, families.jean_pierre)

    assert list_reached(app, mailing_id) == {"anne@exemple.fr"}


def test_a_message_to_one_person_still_reaches_her(app: Application, readers: list[int]) -> None:
    mailing_id = prepare_news(app, readers[:1], "")

    unsubscribe(app, readers[0])

    assert list_reached(app, mailing_id) == {"anne@exemple.fr"}
