"""Test which dues still wait for their call once those of their year were sent."""

from datetime import date, timedelta

import pytest

from secretariat.application import Application
from secretariat.features.dues.campaign_todos import iter_newcomer_call_todos
from secretariat.features.dues.commands import CallMissingDues, MarkCallsSent
from secretariat.features.dues.models import Campaign
from secretariat.features.dues.routes import SendDuesCallRoute
from secretariat.features.dues.rules.reminder_schedule import CALL
from secretariat.features.members.models import Headcount
from tests.helpers.services.dues_letters_sample import record_sent_letter
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare, save_scale

pytestmark = pytest.mark.both_databases


@pytest.mark.parametrize(("days_later", "is_sent_here"), [(0, True), (60, True), (60, False)])
def test_a_due_requested_after_the_calls_were_sent_is_to_send_until_it_has_its_own(
    app: Application, days_later: int, is_sent_here: bool
) -> None:
    prepare(app)
    forgotten = add_member(app, "Sans Effectif")
    call = build_dues_call(save_scale(app))
    campaign_id = app.dues.call_dues(call)
    about = {"kind": CALL, "about_table": Campaign.__tablename__, "about_id": campaign_id}
    detail = app.dues.campaign_detail()
    app.dues.mark_calls_sent(MarkCallsSent(id=campaign_id, version=detail.campaign.version, sent_on=call.called_on))
    if is_sent_here:
        for due in detail.rows:
            record_sent_letter(app, due.party_id, call.called_on, **about)
    assert list(iter_newcomer_call_todos(app, app.today)) == []

    called_on = call.called_on + timedelta(days=days_later)
    with app.store.write("Headcount") as unit:
        unit.add(Headcount(party_id=forgotten, counted_on=call.called_on, count=3))
    app.dues.call_missing_dues(CallMissingDues(campaign_id=campaign_id, called_on=called_on, due_on=date(2027, 6, 30)))
    assert [todo.route for todo in iter_newcomer_call_todos(app, app.today)] == [SendDuesCallRoute(2027, (forgotten,))]

    record_sent_letter(app, forgotten, called_on, **about)
    assert list(iter_newcomer_call_todos(app, app.today)) == []
