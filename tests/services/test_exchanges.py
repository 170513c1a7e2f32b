"""What was said with a member who owes."""

from __future__ import annotations

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.base.errors import Invalid
from secretariat.dues.commands import NoteExchange, RecordPayment
from secretariat.dues.service.single import DuePaid
from tests.helpers.tables import assert_undoable
from tests.services.dues_sample import called, to_remind

TODAY, PROMISED = date(2027, 6, 1), date(2027, 6, 15)


def test_exchanges_add_up_keep_a_promise_and_outlive_the_debt(app: Application) -> None:
    member = called(app)["Caillou"]
    app.dues.note_exchange(NoteExchange(party_id=member, text=" Paiera\n le 15 ", promised_on=PROMISED))
    assert_undoable(app, lambda: app.dues.note_exchange(NoteExchange(party_id=member, text="A rappelé")))
    assert member not in to_remind(app)
    app.dues.record_payment(RecordPayment(party_id=member, amount=Decimal(300), paid_on=TODAY))
    said = [(each.at.date(), each.text, each.promised_on) for each in app.notes.notes_of(member)]
    assert said == [(TODAY, "A rappelé", None), (TODAY, "Paiera le 15", PROMISED)]
    with pytest.raises(DuePaid):
        app.dues.note_exchange(NoteExchange(party_id=member, text="Merci"))


def test_an_exchange_has_words_and_no_promise_for_a_past_day(app: Application) -> None:
    member = called(app)["Caillou"]
    with pytest.raises(Invalid):
        NoteExchange(party_id=member, text=" ")
    with pytest.raises(Invalid):
        app.dues.note_exchange(NoteExchange(party_id=member, text="Promis", promised_on=date(2027, 5, 31)))
    assert app.notes.notes_of(member) == ()
