"""« Saisir des paiements », by keys at the speed of people: nothing is recorded twice, nothing typed is lost."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date, datetime
from decimal import Decimal
from pathlib import Path
from unittest.mock import Mock
from zoneinfo import ZoneInfo

import pytest

from secretariat.application import Application
from secretariat.base.clock import FixedClock
from secretariat.base.errors import EnvironmentFault
from secretariat.books.rows import Lack
from secretariat.directory.places import Dues, Home, LateDues, NewPayment, OneEvent, OneMember
from secretariat.dues.rules import PaymentMethod
from secretariat.events.commands import Register
from secretariat.store.store import Store
from secretariat.ui.dues.page import DuesPage
from secretariat.ui.dues.pile import PileView
from secretariat.ui.home.today import TodayRow
from secretariat.ui.main_window import MainWindow
from tests.helpers.seats import elsewhere
from tests.helpers.slips import read_slip_lines
from tests.services.dues_sample import add_member, prepare, save_scale, terms
from tests.services.test_event_places import pay as pay_place
from tests.services.test_events import draft
from tests.services.test_slips import cheque
from tests.ui.forms import close_dialogs, members
from tests.ui.hands import Hands
from tests.ui.looking import assert_accessible, assert_no_cut_text
from tests.ui.screens import an_app
from tests.ui.windows import preview_shown, settle

NOON = datetime(2027, 6, 1, 12, tzinfo=ZoneInfo("Europe/Paris"))
FORTY = [f"{first}{vowel}x Conseil" for first in "DGJKMPRZ" for vowel in "aeiou"]
BRUME, CAILLOU, NACELLE = 1, 2, 3  # they owe 600, 300 and 1 200 €


def opened_on(window: MainWindow, home: Path, *names: str, currency: str = "EUR", read_only: bool = False) -> PileView:
    file = home / "pile.secretariat"
    app = Application(Store.create(file, clock=FixedClock(NOON)))
    prepare(app, currency=currency)
    for name in names:
        add_member(app, name, headcount=1)
    app.dues.call_dues(terms(save_scale(app)))
    app.close()
    window.opening.open_with = lambda target, _settings, **_how: Application(
        Store.open(target, clock=FixedClock(NOON), seat="seat-1", read_only=read_only)
    )
    window.open_target(str(file))
    settle(window)
    window.go_to(NewPayment())
    settle(window)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    return page.pile


@pytest.fixture
def pile(window: MainWindow, home: Path, keyboard_kept: None) -> Iterator[PileView]:
    yield opened_on(window, home)
    close_dialogs(window)


def enter(hands: Hands, *texts: str) -> None:
    """Each text, and Entrée after it."""
    for text in texts:
        hands.type(text)
        hands.press("Return")


def paid(window: MainWindow) -> list[tuple[str, Decimal, str]]:
    rows = reversed(an_app(window).dues.payments())
    return [(row.name, row.amount, row.cheque_number) for row in rows if row.cancelled_on is None]


def said(pile: PileView, control: object) -> str:
    return " ".join(pile.row.fields[control].message.split())  # type: ignore[index]


@pytest.mark.smoke
def test_forty_cheques_are_typed_totalled_and_slipped_in_twelve_keys_each(
    window: MainWindow, home: Path, hands: Hands
) -> None:
    """DUES-12. A name of three letters, a number of seven figures, and Entrée after each."""
    pile, names = opened_on(window, home, *FORTY), FORTY[1::2] + FORTY[::2]
    hands.type("12000", into=pile.total.machine)
    hands.press("Return")
    typed = [(name[:3].lower(), str(4_410_000 + rank)) for rank, name in enumerate(names)]
    for keys in typed:
        assert len("".join(keys)) + len(keys) == 12
        enter(hands, *keys)
    assert (pile.total.field.message, pile.total.prints[0].property("kind")) == ("Le compte y est", "primary")
    hands.press_twice("Ctrl+P")
    assert preview_shown().preview.page_count == 4
    close_dialogs(window)
    dues = an_app(window).dues
    (slip,) = dues.slips()
    assert (slip.number, slip.total, pile.lines()) == ("REM-2027-001", 12_000, [])
    assert [(line.name, line.cheque_number) for line in read_slip_lines(an_app(window), slip.id)] == [
        (name, number) for name, (_keys, number) in zip(names, typed, strict=True)
    ]
    hands.press("Ctrl+Z")
    assert len(pile.lines()) == 40


def test_double_clicks_and_doubled_keys_record_once(window: MainWindow, pile: PileView, hands: Hands) -> None:
    hands.type("nac")
    hands.press_twice("Return")
    assert (paid(window), pile.row.number.hasFocus()) == ([], True)
    hands.type("11")
    hands.press_twice("Return")
    enter(hands, "bru")
    hands.type("12")
    hands.double_click(pile.row.record)
    assert paid(window) == [("Nacelle", 1200, "11"), ("Atelier Brume", 600, "12")]
    assert (pile.row.record.isEnabled(), pile.row.name.hasFocus(), pile.row.number.text()) == (False, True, "")


def test_a_slow_file_loses_no_key_and_the_slip_waits_for_the_last_cheque(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    with hands.slow_computer():
        enter(hands, "nac", "11", "", "cai", "12")
        hands.press("Ctrl+P")
    hands.wait()
    assert paid(window) == [("Nacelle", 1200, "11"), ("Caillou & Fils", 300, "12")]
    assert [slip.total for slip in an_app(window).dues.slips()] == [1500]


def test_the_cheque_that_another_seat_has_just_typed_comes_back_refused(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    enter(hands, "nac")
    hands.type("77")
    hands.press("Tab")
    hands.type("Banque du Val")
    with elsewhere(an_app(window)) as other:
        other.dues.record_payment(cheque(NACELLE, "100", "77"))
    hands.press("Return")
    assert paid(window) == [("Nacelle", 100, "77")]
    assert ("déjà saisi" in pile.row.strip.text.text(), pile.row.number.text()) == (True, "77")
    enter(hands, "cai")
    assert (pile.row.number.text(), pile.row.bank.text(), pile.row.amount.value()) == ("", "", 300)


def test_the_beginning_of_a_bank_that_was_met_is_enough(pile: PileView, hands: Hands) -> None:
    for name, number, bank in (("nac", "11", "Banque du Val"), ("cai", "12", "Ban")):
        enter(hands, name)
        hands.type(number)
        hands.press("Tab")
        enter(hands, bank)
    assert [line.bank for line in pile.lines()] == ["Banque du Val"] * 2


def test_the_same_amount_again_is_recorded_by_one_more_key_but_not_by_a_doubled_one(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    pile.row.method.choose(PaymentMethod.CASH)
    for _twice in range(2):
        enter(hands, "nac")
        hands.press("Shift+Tab")
        enter(hands, "100")
        hands.press_twice("Return")
    assert (len(paid(window)), pile.row.see.isVisible()) == (1, True)
    hands.press("Return")
    assert (len(paid(window)), pile.row.method.value()) == (2, PaymentMethod.CASH)


def test_what_a_fault_of_the_computer_left_unrecorded_is_in_the_row_again(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Store, "write", Mock(side_effect=EnvironmentFault("Disque plein")))
        enter(hands, "nac", "11")
    assert (paid(window), pile.row.number.text()) == ([], "11")
    hands.press("Ctrl+Return")
    assert paid(window) == [("Nacelle", 1200, "11")]


def test_too_much_goes_to_another_member_or_is_kept_as_credit_and_never_by_itself(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    enter(hands, "nac")
    hands.press("Shift+Tab")
    enter(hands, "1500", "11", "")
    assert (paid(window), said(pile, pile.row.amount)) == ([], "300,00 € de trop")
    assert_no_cut_text(pile, allow_elided=True)
    assert_accessible(pile)
    enter(hands, "cai", "")
    assert [(share.name, share.left) for share in pile.lines()[0].shares] == [("Nacelle", 0), ("Caillou & Fils", 0)]
    enter(hands, "bru")
    hands.press("Shift+Tab")
    enter(hands, "650", "12")
    hands.click(pile.row.others[0].credit)
    hands.press("Return")
    assert pile.lines()[1].credit == 50


def test_another_member_that_is_asked_for_raises_the_amount_that_was_proposed(pile: PileView, hands: Hands) -> None:
    enter(hands, "nac")
    hands.press("Alt+A")
    enter(hands, "cai", "400")
    assert (pile.lines(), pile.row.others[0].part_field.state) == ([], "error")
    enter(hands, "300")
    assert [line.amount for line in pile.lines()] == [1500]


def test_a_kept_cheque_counts_in_the_total_stays_out_of_the_slip_and_is_not_proposed_again(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    enter(hands, "nac", "11", "cai")
    hands.type("12")
    hands.press("Alt+P")
    enter(hands, "30/6", "cai")
    assert (pile.row.amount.value(), "déjà gardé" in said(pile, pile.row.name)) == (None, True)
    assert [" ".join(each.text().split()) for each in (pile.total.typed, pile.total.to_bank)] == [
        "1 500,00 €",
        "1 200,00 €",
    ]
    hands.press("Ctrl+P")
    assert (an_app(window).dues.slips(), pile.row.strip.isVisible()) == ((), True), "a cheque is being typed"
    hands.press("Ctrl+N", "Backspace", "Ctrl+P")
    assert [slip.total for slip in an_app(window).dues.slips()] == [1200]
    assert an_app(window).dues.payments()[0].kept_until == date(2027, 6, 30)
    assert pile.total.drawer.isVisible()
    assert any("gardé jusqu’au 30" in each.text() for each in pile.more_menu().actions())


def test_a_kept_cheque_is_told_to_the_accountant_and_on_the_first_page_as_its_day_comes(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    for party_id, day in ((BRUME, 8), (CAILLOU, 9)):
        an_app(window).dues.record_payment(cheque(party_id, "100", str(party_id), deposit_from=date(2027, 6, day)))
    window.go_to(Home())
    hands.wait(200)
    titles = [each.line.title for each in window.current_page().findChildren(TodayRow)]
    assert [each for each in titles if "gardé" in each] == ["Chèque gardé d’Atelier Brume"]
    assert [gap.amount for gap in an_app(window).books.accounts().gaps if gap.lack is Lack.KEPT] == [200]


def test_a_gap_and_a_cheque_without_a_number_are_told_and_block_no_slip(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    hands.type("1400", into=pile.total.machine)
    enter(hands, "", "nac")
    hands.press("Ctrl+Return")
    assert "pas de numéro" in pile.total.checked.text()
    for answer in (False, True):
        window.context.ask = ask = Mock(return_value=answer)
        hands.press("Ctrl+P")
        assert ("200,00" in ask.call_args.args[2], len(an_app(window).dues.slips())) == (True, answer)


def test_a_line_is_corrected_in_its_place_or_taken_away(window: MainWindow, pile: PileView, hands: Hands) -> None:
    enter(hands, "cai", "11", "bru", "12")
    hands.press("Down", "Down", "F2", "Return")
    assert (said(pile, pile.row.amount), pile.row.number.text()) == ("Ce qui est dû", "11")
    enter(hands, "21")
    assert paid(window) == [("Caillou & Fils", 300, "21"), ("Atelier Brume", 600, "12")]
    hands.press("F2", "Esc")
    assert (pile.isVisible(), pile.row.is_blank) == (True, True)
    hands.press("Down", "Del")
    assert [line.name for line in pile.lines()] == ["Caillou & Fils"]


def test_a_stranger_is_noted_by_name_and_a_name_that_is_only_near_is_never_taken_unseen(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    enter(hands, "SARL Untel", "25", "11", "nacelel")
    assert (paid(window), pile.row.name.who) == ([("SARL Untel", 25, "11")], None)
    hands.press("Down", "Return")
    assert pile.row.typed().party_id == NACELLE


@pytest.mark.parametrize(("typed", "party_id"), [("2", CAILLOU), ("COT-2027-0003", NACELLE), ("n", NACELLE)])
def test_who_is_named_or_owes_comes_first(pile: PileView, hands: Hands, typed: str, party_id: int) -> None:
    enter(hands, typed)
    assert pile.row.typed().party_id == party_id


def test_a_locked_day_is_refused_and_what_was_typed_stays(window: MainWindow, pile: PileView, hands: Hands) -> None:
    an_app(window).books.lock(date(2027, 3, 31))
    hands.click(pile.row.paid_on)
    hands.press("Ctrl+A")
    enter(hands, "15/3", "nac", "11")
    assert ("verrouillés" in pile.row.strip.text.text(), pile.row.paid_on.hasFocus()) == (True, True)
    enter(hands, "1/4", "", "")
    assert paid(window) == [("Nacelle", 1200, "11")]


def test_cheques_that_were_left_wait_on_the_first_page_and_are_joined(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    for party_id in (BRUME, CAILLOU):
        an_app(window).dues.record_payment(cheque(party_id, "100", str(party_id), paid_on=date(2027, 5, 10)))
    window.go_to(Home())
    hands.wait(200)
    line = next(each for each in window.current_page().findChildren(TodayRow) if each.line.key == "cheques")
    assert line.line.title == "2 chèques à porter à la banque"
    line.act.click()
    hands.wait()
    assert len(pile.lines()) == 2
    hands.press("Down", "Del")
    assert (len(pile.lines()), len(paid(window)), pile.total.join.isVisible()) == (1, 2, True), "it only waits again"


def test_francs_are_typed_on_a_narrow_window_where_the_keys_stay(window: MainWindow, home: Path, hands: Hands) -> None:
    window.resize(911, 500)
    pile = opened_on(window, home, currency="XPF")
    enter(hands, "nac", "11", "cai")
    hands.press("Shift+Tab")
    enter(hands, "10,5", "12")
    assert (len(paid(window)), pile.row.fields[pile.row.amount].state) == (1, "error")
    enter(hands, "10")
    hands.press("Alt+P")
    assert (pile.total.bar.isVisible(), pile.row.keep.isVisible(), pile.row.later.isVisible()) == (True, False, True)
    assert window.size().toTuple() == (911, 500)
    assert_no_cut_text(pile, allow_elided=True)


def test_on_a_low_window_a_first_cheque_for_two_has_its_room(window: MainWindow, home: Path, hands: Hands) -> None:
    window.resize(911, 485)
    pile = opened_on(window, home)
    enter(hands, "nac")
    hands.press("Alt+A")
    enter(hands, "cai")
    assert pile.row.others
    assert pile.row.height() >= pile.row.sizeHint().height()


def test_who_is_named_comes_before_who_owes_and_only_holds_the_letters(
    window: MainWindow, home: Path, hands: Hands
) -> None:
    pile = opened_on(window, home, "Argile Energie", "Argile Ingenierie")
    enter(hands, "argile ener", "11")
    hands.type("argile en")
    assert pile.row.name.proposals.currentIndex().data().startswith("Argile Energie")


def test_a_copy_that_can_only_be_read_has_no_button_that_records(window: MainWindow, home: Path) -> None:
    pile = opened_on(window, home, read_only=True)
    page = window.current_page()
    assert isinstance(page, DuesPage)
    for place in (LateDues(), Dues(), OneMember(NACELLE)):
        window.go_to(place)
        settle(window)
    buttons = (
        pile.row.record,
        *pile.total.prints,
        page.debts.card.pay,
        page.debts.sheet.pay,
        page.payments.type,
        page.campaign.payment.record,
        page.payments.sheet.cancel,
        members(window).inspector.payment,
    )
    assert not [each.text() for each in buttons if each.isEnabled()]


def test_who_comes_back_to_the_pile_begins_with_today(window: MainWindow, hands: Hands, pile: PileView) -> None:
    today = pile.row.paid_on.value()
    assert today is not None
    pile.row.paid_on.set_value(today.replace(year=today.year - 1))
    hands.press("Esc")
    window.go_to(NewPayment())
    assert pile.row.paid_on.value() == today


def test_a_place_that_is_owed_is_named_and_its_cheque_is_told_beside_the_slip(
    window: MainWindow, pile: PileView, hands: Hands
) -> None:
    app, asked = an_app(window), list[object]()
    prices = {"member_price": Decimal(25), "guest_price": Decimal(25)}
    event_id = app.events.create_event(draft("Formation", NOON.date(), **prices))
    app.events.register(Register(event_id=event_id, name="Luc Roy", organisation_id=CAILLOU))
    settle(window)
    enter(hands, "cai")
    assert not pile.row.owed_place.isVisible()
    enter(hands, "11", "cai")
    assert said(pile, pile.row.name) == "Doit une place, pas de cotisation"
    assert " ".join(pile.row.owed_place.text.text().split()) == "Luc Roy doit 25,00 € pour « Formation »"
    hands.type("25")
    assert (said(pile, pile.row.amount), pile.row.others) == ("Pour une place ?", [])
    window.context.go_to = asked.append
    hands.click(pile.row.to_event)
    assert (asked, pile.row.is_blank, pile.total.beside.isVisible()) == ([OneEvent(event_id)], True, False)
    pay_place(app, app.events.registrations(event_id)[0], 25, "cheque")
    settle(window)
    assert (pile.total.beside.isVisible(), "25,00" in pile.total.beside.text()) == (True, True)
