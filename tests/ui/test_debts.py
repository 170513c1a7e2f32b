"""« À encaisser » on the demonstration: who owes over all years, and what is done about each."""

from __future__ import annotations

from datetime import timedelta

import pytest
from PySide6.QtWidgets import QPushButton

from secretariat.application import Application
from secretariat.base.errors import Refusal
from secretariat.base.fields import made_from
from secretariat.base.formats import money
from secretariat.directory.places import LateDues, Payments
from secretariat.dues.commands import CallDues, CancelDue, CancelPayment, FollowDue, IssueInvoices, RecordPayment
from secretariat.dues.rows.debts import Course
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.rules.invoices import Taxation
from secretariat.dues.rules.reminders import Held, Hold
from secretariat.mailing.rules import MessageState
from secretariat.members.rules import Channel
from secretariat.ui.dues.debts import DebtsView
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.dues.payment import PaymentPanel
from secretariat.ui.mailing.desk import WritingPage
from secretariat.ui.main_window import MainWindow
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.screens import an_app
from tests.ui.windows import preview_shown

pytestmark = pytest.mark.leaves_home


@pytest.fixture
def view(opened: MainWindow, hands: Hands) -> DebtsView:
    opened.go_to(LateDues())
    hands.wait(200)
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    return page.debts


def test_the_tab_opens_on_what_is_owed_of_every_year_the_oldest_first(opened: MainWindow, hands: Hands) -> None:
    dues = an_app(opened).dues
    dues.call_dues(made_from(CallDues, dues.campaign_draft(), called_on=an_app(opened).today))
    opened.show_tab("dues")
    hands.wait(200)
    page, owed = opened.current_page(), an_app(opened).dues.debts()
    assert isinstance(page, DuesPage)
    view = page.debts
    rows, total = view.list.model.shown_rows(), money(sum(due.balance for due in owed), "EUR")
    assert view.isVisible()
    assert len({due.year for due in owed}) > 1
    assert view.card.title.text() == f"{len({due.party_id for due in owed})} adhérents doivent {total}"
    assert [row.since for row in rows] == sorted(row.since for row in rows)
    assert view.sheet.name.text() == rows[0].name
    assert_accessible(view)
    assert_no_cut_text(view, allow_elided=True)


def test_the_button_counts_those_whom_the_desk_then_writes_to(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    app = an_app(opened)
    first, second = (row.dues[0] for row in view.list.model.shown_rows()[:2])
    app.dues.follow_due(FollowDue(id=first.id, version=first.version, is_disputed=True))
    app.dues.follow_due(FollowDue(id=second.id, version=second.version, promised_on=app.today + timedelta(days=9)))
    hands.wait(200)
    hands.click(view.card.why)
    said = [view.list.model.columns[7].text(row) for row in view.list.model.shown_rows()]
    assert (said[0], said[1][:9]) == ("Litige", "Promis le")
    wanted = {row.id for row in view.list.model.rows if row.course is Course.TO_REMIND}
    assert view.card.remind.text() == f"Relancer {len(wanted)}"
    hands.click(view.card.remind)
    hands.wait(200)
    desk = opened.current_page()
    assert isinstance(desk, WritingPage)
    assert {each.id for each in desk.readers.chosen()} == wanted


def test_two_keys_collect_a_debt_and_a_doubled_one_collects_no_other(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    app, row = an_app(opened), view.list.table.current_row()
    before = len(app.dues.payments())
    hands.press("Return")
    hands.press_twice("Ctrl+Return")
    hands.wait(200)
    assert [each.amount for each in app.dues.payments_for(row.id)[:1]] == [row.owed]
    assert len(app.dues.payments()) == before + 1
    assert row.id not in {each.id for each in view.list.model.rows}
    assert (view.sheet.isVisible(), view.list.table.hasFocus()) == (True, True)


def test_instalments_leave_late_only_what_has_its_day_behind_it_until_they_are_ended(
    hands: Hands, view: DebtsView
) -> None:
    row = next(each for each in view.list.model.rows if len(each.dues) == 1)

    def choose(text: str) -> None:
        view.list.table.select_id(row.id)
        menu = view.row_menu(view.list.table.current_row())
        next(each for each in menu.actions() if each.text() == text).trigger()
        hands.wait(200)

    choose("Échéancier…")
    hands.type("4")
    hands.press("Ctrl+Return")
    now = next(each for each in view.list.model.rows if each.id == row.id)
    assert (now.owed, now.late, len(now.dues[0].instalments), now.course) == (row.owed, 0, 4, Course.TO_COME)
    assert view.sheet._since.text().startswith(f"dont {money(row.owed / 4, 'EUR')} à régler")
    choose("Mettre fin à l’échéancier")
    assert next(each.late for each in view.list.model.rows if each.id == row.id) == row.owed


def test_an_exchange_stays_in_the_history_and_its_promise_holds_the_reminder_back(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    row, day = view.list.table.current_row(), an_app(opened).today + timedelta(days=9)
    hands.click(next(each for each in view.sheet.findChildren(QPushButton) if each.text() == "Noter un échange"))
    hands.type("Le comptable revient lundi")
    hands.press("Tab")
    hands.type(f"{day:%d/%m/%Y}")
    hands.press_twice("Ctrl+Return")
    hands.wait(200)
    assert [each.text for each in an_app(opened).notes.notes_of(row.id)] == ["Le comptable revient lundi"]
    assert view.list.table.current_row().held == Held(Hold.PROMISED, day)
    assert "Le comptable revient lundi, Promis le" in view.sheet.history._paint.accessibleName()
    assert view.list.table.hasFocus()


def test_when_nobody_owes_it_says_so(opened: MainWindow, hands: Hands, view: DebtsView) -> None:
    app = an_app(opened)
    for due in app.dues.debts():
        if due.paid:
            paid = {"amount": due.balance, "paid_on": app.today, "method": PaymentMethod.CASH}
            app.dues.record_payment(RecordPayment(party_id=due.party_id, allocation={due.id: due.balance}, **paid))
        else:
            app.dues.cancel_due(CancelDue(id=due.id, version=due.version, reason="Remise"))
    hands.wait(200)
    assert (view.card.isVisible(), view._empty.title.text()) == (False, "Tout est réglé")


def test_a_payment_can_begin_with_who_pays_and_the_panel_never_shows_who_has_paid(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    row = view.list.table.current_row()
    hands.type(row.dues[0].reference, into=view.list.search)
    hands.wait(200)
    view.list.table.select_id(row.id)
    hands.click(view.card.pay)
    hands.type(row.name)
    hands.press("Return", "Ctrl+Return")
    assert an_app(opened).dues.payments()[0].party_id == row.id
    opened.current_page().tabs.choose("debts")  # type: ignore[attr-defined]
    hands.wait(200)
    assert not view.list.model.shown_rows()
    assert not view.sheet.pay.isVisible()


def _remind(app: Application, party_id: int, *channels: Channel) -> int:
    """Write the reminder of one member; its mailing."""
    text = app.dues_letters.reminders([party_id])
    return int(app.write_out(text, {party_id: channels}, enclosures=(), sender="a@asso.example", held_s=0))


def _answer(app: Application, state: MessageState, reply: str) -> None:
    due = app.outbox.next_message("a@asso.example")
    assert due is not None
    app.outbox.end(due.number, state, reply)


def test_a_reminder_by_e_mail_and_on_paper_is_one_reminder(opened: MainWindow) -> None:
    app = an_app(opened)
    row = next(each for each in app.dues.debts_sheet().rows if each.email and each.late)
    mailing = _remind(app, row.id, Channel.EMAIL, Channel.PAPER)
    _answer(app, MessageState.ACCEPTED, "250 ok")
    app.outbox.record_left(mailing)
    assert [each.reminded for each in app.dues.debts_sheet().rows if each.id == row.id] == [(app.today,)]


@pytest.mark.parametrize("since", ["paid", "reminded"])
def test_a_refused_reminder_that_is_no_longer_true_does_not_go_by_post(opened: MainWindow, since: str) -> None:
    app = an_app(opened)
    row = next(each for each in app.dues.debts_sheet().rows if each.email and each.late)
    (refused,) = app.outbox.messages(_remind(app, row.id, Channel.EMAIL))
    _answer(app, MessageState.REFUSED, "550 5.1.1 unknown")
    if since == "paid":
        paid = RecordPayment(party_id=row.id, amount=row.owed, paid_on=app.today, method=PaymentMethod.CASH)
        app.dues.record_payment(paid)
    else:
        _remind(app, row.id, Channel.PAPER)
    with pytest.raises(Refusal, match="depuis"):
        app.outbox.send_again([refused.id], by_post=True)


def test_the_tab_counts_who_owes_whichever_part_is_shown(opened: MainWindow, hands: Hands, view: DebtsView) -> None:
    page, rows = opened.current_page(), view.list.model.shown_rows()
    assert isinstance(page, DuesPage)
    page.tabs.choose("scale")
    hands.wait(200)
    assert page.tabs._tabs["debts"].text() == f"À encaisser · {len(rows)}"
    for due in rows[0].dues:
        an_app(opened).dues.cancel_due(CancelDue(id=due.id, version=due.version, reason="Liquidée"))
    hands.wait(200)
    assert page.tabs._tabs["debts"].text() == f"À encaisser · {len(rows) - 1}"


def test_a_late_member_is_reminded_from_its_menu_in_the_list_of_members(opened: MainWindow, hands: Hands) -> None:
    opened.show_tab("members")
    hands.wait(200)
    page, late = opened.current_page(), an_app(opened).dues.debts_sheet().rows[0]
    member = next(row for row in an_app(opened).directory.rows() if row.id == late.id)
    menu = page.actions_.menu([member])  # type: ignore[attr-defined]
    next(each for each in menu.actions() if each.text() == "Relancer").trigger()
    hands.wait(300)
    desk = opened.current_page()
    assert isinstance(desk, WritingPage)
    assert list(desk.readers.all) == [late.id]


def test_who_waits_for_an_invoice_to_pay_is_offered_one(view: DebtsView) -> None:
    menu = view.row_menu(next(each for each in view.list.model.rows if len(each.dues) == 1))
    assert "Émettre la facture…" in [each.text() for each in menu.actions()]


def test_on_a_narrow_window_a_key_shows_the_debtor(opened: MainWindow, hands: Hands, view: DebtsView) -> None:
    opened.resize(911, 485)
    hands.wait(200)
    view.step_back()
    assert not view.sheet.isVisible()
    hands.press("Alt+Return")
    assert view.sheet.isVisible()


def test_a_low_window_shows_the_button_and_all_three_years_that_a_payment_settles(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    app, row = an_app(opened), view.list.table.current_row()
    for each in app.dues.payments_for(row.id):
        app.dues.cancel_payment(CancelPayment(id=each.id, version=each.version, reason="Essai"))
    opened.resize(911, 485)
    hands.wait(200)
    assert view.list.table.select_id(row.id)
    assert len(view.list.table.current_row().dues) == 3
    hands.press("Return")
    hands.wait(200)
    panel = next(each for each in view.findChildren(PaymentPanel) if each.isVisible())
    for part in (panel.record, panel.amount, panel.allocation):
        assert part.visibleRegion().boundingRect() == part.rect()


def test_ctrl_n_types_payments_in_a_row_whoever_is_chosen(opened: MainWindow, hands: Hands, view: DebtsView) -> None:
    assert view.list.table.current_row() is not None
    hands.press("Ctrl+N")
    assert opened.current_page().pile.isVisible()  # type: ignore[attr-defined]


def test_payments_are_totalled_by_year(opened: MainWindow, hands: Hands) -> None:
    opened.go_to(Payments())
    hands.wait(200)
    page = opened.current_page()
    assert isinstance(page, DuesPage)
    view, everything = page.payments, an_app(opened).dues.payments()
    view.year.setFocus()
    hands.press("Down")
    latest = [each for each in everything if each.paid_on.year == max(one.paid_on.year for one in everything)]
    assert 0 < len(latest) < len(everything)
    assert {each.id for each in view.list.model.shown_rows()} == {each.id for each in latest}
    assert money(sum(each.received for each in latest), "EUR") in " ".join(view.list.table.notes(latest))
    opened.go_to(Payments())
    assert view.list.model.shown_count() == len(everything)


def test_an_invoice_is_printed_from_its_menu(view: DebtsView, opened: MainWindow, hands: Hands) -> None:
    row = next(each for each in view.list.model.rows if len(each.dues) == 1)
    an_app(opened).dues.issue_invoices(IssueInvoices(due_ids=(row.dues[0].id,), taxation=next(iter(Taxation))))
    hands.wait()
    next(each for each in view.row_menu(row).actions() if each.text().startswith("Imprimer FAC")).trigger()
    hands.wait(500)
    preview_shown().close()


def test_a_debtor_who_holds_credit_is_paid_with_it_from_its_panel(
    opened: MainWindow, hands: Hands, view: DebtsView
) -> None:
    app, row = an_app(opened), view.list.table.current_row()
    kept = RecordPayment(party_id=row.id, paid_on=app.today, amount=row.owed / 2, allocation={}, keep_credit=True)
    app.dues.record_payment(kept)
    hands.wait(200)
    offered = (each for each in view.sheet.findChildren(QPushButton) if each.isVisible())
    hands.click(next(each for each in offered if each.text().startswith("Utiliser son avoir")))
    hands.wait(200)
    assert (view.list.table.current_row().owed, view.list.table.current_row().credit) == (row.owed / 2, 0)
