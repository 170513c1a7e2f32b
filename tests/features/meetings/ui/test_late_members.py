"""Test that every screen names the same late members, and the same members to remind."""

from __future__ import annotations

from datetime import timedelta
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.locale_formatting import format_money
from secretariat.core.money import EUR
from secretariat.core.routes import DuesRoute, HomeRoute, MembersRoute
from secretariat.features.dashboard.ui.todo_list import TodoRow
from secretariat.features.dues.commands import AgreeInstalments, CancelPayment, RecordPayment, SetDueFollowUp
from secretariat.features.dues.routes import LateDuesRoute
from secretariat.features.dues.rules.expected_payments import build_monthly_instalments
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.meetings.queries.voters import load_voters
from secretariat.features.members.rules.members import State
from secretariat.shell.ui.main_window import MainWindow
from tests.helpers.ui.screens import get_app
from tests.helpers.ui.simulated_user import SimulatedUser

pytestmark = pytest.mark.leaves_home


def _record_special_cases(app: Application) -> tuple[set[int], set[int]]:
    """Record a dispute, a promise, a held cheque and instalments.

    Return the ids of the first two members, who are still late, and of the last two, who are not.
    """
    for payment in app.dues.payments()[:6]:
        app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Impayé"))
    rows = app.dues.debts_detail().list_debtors_to_remind(is_notice=False)
    disputed, promised, postdated, in_instalments = [row.dues[0] for row in rows if len(row.dues) == 1][:4]

    later = app.today + timedelta(days=9)
    app.dues.set_due_follow_up(SetDueFollowUp(id=disputed.id, version=disputed.version, is_disputed=True))
    app.dues.set_due_follow_up(SetDueFollowUp(id=promised.id, version=promised.version, promised_on=later))
    cheque = {"method": PaymentMethod.CHEQUE, "deposit_from": later}
    app.dues.record_payment(
        RecordPayment(party_id=postdated.party_id, amount=postdated.balance, paid_on=app.today, **cheque)
    )
    parts = build_monthly_instalments(in_instalments.balance, 3, later, EUR)
    app.dues.agree_instalments(AgreeInstalments(id=in_instalments.id, version=in_instalments.version, parts=parts))
    return {disputed.party_id, promised.party_id}, {postdated.party_id, in_instalments.party_id}


def test_every_place_names_the_same_late_members_and_reminds_the_same(
    demo_window: MainWindow, user: SimulatedUser
) -> None:
    """« Relancer » on the dashboard leads to a list of people who can be reminded."""
    app = get_app(demo_window)
    not_to_remind, not_late = _record_special_cases(app)
    dues = [due for due in app.dues.debts() if due.overdue]
    late = {due.party_id for due in dues}
    assert not_to_remind <= late
    assert not_late.isdisjoint(late)

    def open_page(route: Any) -> Any:
        demo_window.go_to(route)
        user.wait(200)
        return demo_window.current_page()

    # The list of members.
    members = open_page(MembersRoute())
    members.toolbar.chips.choose("late")
    user.wait(200)
    active = {row.id for row in app.overview.rows() if row.state is State.ACTIVE}
    assert {row.id for row in members.model.shown_rows()} == late & active

    # The roll of an assembly.
    with app.store.read() as unit:
        roll = load_voters(unit.session, app.today, checks_dues=True, held_on=app.today)
    assert {entry.party_id for entry in roll if entry.unpaid} == late & {entry.party_id for entry in roll}

    # The dues of the year.
    campaign = open_page(DuesRoute()).season
    campaign.list.select_filter("late")
    of_the_year = {due.id for due in dues if due.year == app.today.year}
    assert {row.due.id for row in campaign.list.model.shown_rows()} == of_the_year
    assert {row.id for row in campaign.list.model.rows if row.can_be_reminded} == late

    # The late dues, where only some of the late members are to be reminded.
    view = open_page(LateDuesRoute()).debts
    assert {row.id for row in view.list.model.rows if row.late} == late
    view.list.select_filter("remind")
    reminded = {row.id for row in view.list.model.shown_rows()}
    assert reminded == late - not_to_remind - {due.party_id for due in dues if due.has_left}
    assert view.card.remind.text() == f"Relancer ({len(reminded)})"

    # The home page.
    (row,) = (
        widget
        for widget in open_page(HomeRoute()).findChildren(TodoRow)
        if widget.line.key == "late" and widget.isVisible()
    )
    assert row.line.title == f"{len(reminded)} adhérents en retard à relancer"
    assert row.line.detail.startswith(format_money(sum(due.overdue for due in dues if due.party_id in reminded), EUR))

    # The composer that its button opens.
    user.click(row.action_button)
    user.wait(200)
    composer: Any = demo_window.current_page()
    assert {recipient.id for recipient in composer.recipients.selected()} == reminded
    assert set(app.dues_letters.prepare_reminders().debtors) == late
