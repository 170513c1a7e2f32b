"""Test that unsubscribing still works while the newsletter is switched off."""

from __future__ import annotations

from secretariat.application import Application
from secretariat.core.i18n import _
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.members.rules.members import Channel
from tests.helpers.services.newsletter import write_newsletter
from tests.helpers.services.newsletter_sample import WOMAN, add_newsletter_readers


def test_an_unsubscribe_reply_is_honoured_and_stops_the_waiting_letter(app: Application) -> None:
    reader_id = add_newsletter_readers(app)[WOMAN]
    letters = write_newsletter(app)
    mailing_id = queue_mailing(app, letters, {reader_id: (Channel.PAPER,)}, enclosures=(), held_s=0)
    app.association.set_feature_enabled("newsletter", False)
    assert not app.outbox.find_stale_letters(mailing_id)
    reply = f"From: claire@abeille.example\nSubject: {_('No more letters')}\n".encode()
    assert WOMAN in app.outbox.import_unsubscribe_reply(reply)
    assert len(app.outbox.find_stale_letters(mailing_id)) == 1
