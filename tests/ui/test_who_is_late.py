"""All places that name who is late, or who is reminded, name the same members."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.base.formats import money
from secretariat.base.money import EUR
from secretariat.directory.places import Dues, Home, LateDues, Members
from secretariat.dues.commands import AgreeInstalments, CancelPayment, FollowDue, RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.rules.instalments import monthly
from secretariat.meetings.reads.electors import voters
from secretariat.members.rules import State
from secretariat.ui.home.today import TodayRow
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.screens import an_app

pytestmark = pytest.mark.leaves_home


def _troubled(app: Application) -> tuple[set[int], int]:
    """A dispute, a promise and a kept cheque, which stay late; instalments, which do not. Their members."""
    for each in app.dues.payments()[:6]:
        app.dues.cancel_payment(CancelPayment(id=each.id, version=each.version, reason="Impayé"))
    rows = app.dues.debts_sheet().to_write(is_notice=False)
    disputed, promised, kept, parted = [row.dues[0] for row in rows if len(row.dues) == 1][:4]
    later = app.today + timedelta(days=9)
    app.dues.follow_due(FollowDue(id=disputed.id, version=disputed.version, is_disputed=True))
    app.dues.follow_due(FollowDue(id=promised.id, version=promised.version, promised_on=later))
    cheque = {"method": PaymentMethod.CHEQUE, "deposit_from": later}
    app.dues.record_payment(RecordPayment(party_id=kept.party_id, amount=kept.balance, paid_on=app.today, **cheque))
    parts = monthly(parted.balance, 3, later, EUR)
    app.dues.agree_instalments(AgreeInstalments(id=parted.id, version=parted.version, parts=parts))
    return {due.party_id for due in (disputed, promised, kept)}, parted.party_id


def test_every_place_names_the_same_late_members_and_reminds_the_same(opened: MainWindow, hands: Hands) -> None:
    """DUES-07; DUES-10: « Relancer » of the first page led to a list with nothing to do."""
    app = an_app(opened)
    held, parted = _troubled(app)
    dues = [due for due in app.dues.debts() if due.overdue]
    late = {due.party_id for due in dues}
    assert held <= late
    assert parted not in late

    def page(place: Any) -> Any:
        opened.go_to(place)
        hands.wait(200)
        return opened.current_page()

    members = page(Members())
    members.toolbar.chips.choose("late")
    hands.wait(200)
    active = {row.id for row in app.directory.rows() if row.state is State.ACTIVE}
    assert {row.id for row in members.model.shown_rows()} == late & active
    with app.store.read() as unit:
        roll = voters(unit.session, app.today, asks_dues=True, held_on=app.today)
    assert {each.party_id for each in roll if each.unpaid} == late & {each.party_id for each in roll}
    campaign = page(Dues()).campaign
    campaign.list.choose("late")
    of_the_year = {due.id for due in dues if due.year == app.today.year}
    assert {row.id for row in campaign.list.model.shown_rows()} == of_the_year
    assert sum(year.figure.count for year in app.dues.campaign_sheet().late) == len(dues)

    view = page(LateDues()).debts
    assert {row.id for row in view.list.model.rows if row.late} == late
    view.list.choose("remind")
    reminded = {row.id for row in view.list.model.shown_rows()}
    assert reminded == late - held - {due.party_id for due in dues if due.has_left}
    assert view.card.remind.text() == f"Relancer {len(reminded)}"
    (row,) = (each for each in page(Home()).findChildren(TodayRow) if each.line.key == "late" and each.isVisible())
    assert row.line.title == f"{len(reminded)} adhérents en retard à relancer"
    assert row.line.detail.startswith(money(sum(due.overdue for due in dues if due.party_id in reminded), EUR))
    hands.click(row.act)
    hands.wait(200)
    desk: Any = opened.current_page()
    assert {each.id for each in desk.readers.chosen()} == reminded
    assert set(app.dues_letters.reminders().debtors) == late
