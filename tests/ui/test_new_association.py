"""Test the creation page, then the checklist, tabs and settings of the club that it creates."""

from __future__ import annotations

import io
from collections import Counter
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtWidgets import QDialog, QWidget

from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import SystemClock
from secretariat.core.errors import UserError
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.rules import MembershipYearKind, Territory
from secretariat.features.dues.commands import CallDues, StartSeason
from secretariat.features.dues.queries.open_charges import load_called_dues
from secretariat.features.dues.queries.rates import load_rates
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.member_import.ui.shared import import_wizard
from secretariat.features.members.commands import NewMemberData, SaveCollege
from secretariat.features.members.models import Party
from secretariat.features.members.queries.dues_options import load_discounts
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import Channel
from secretariat.shell.ui.main_window import MainWindow
from secretariat.shell.ui.new_association_dialog import NewAssociationDialog
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.shifted_clock import computer_in_zone
from tests.helpers.ui.layout_checks import assert_accessible, assert_no_cut_text
from tests.helpers.ui.simulated_user import SimulatedUser
from tests.helpers.ui.windows import settle

RunCreation = Callable[[Callable[[NewAssociationDialog], object]], None]


@pytest.fixture
def run_creation(window: MainWindow, home: Path, monkeypatch: pytest.MonkeyPatch) -> RunCreation:
    """Return a function that opens the creation page and lets its argument answer it."""
    monkeypatch.setattr("secretariat.shell.ui.new_association_dialog.get_default_database_folder", lambda: home)

    def run(answer: Callable[[NewAssociationDialog], object]) -> None:
        def execute(dialog: NewAssociationDialog) -> None:
            QDialog.open(dialog)
            answer(dialog)
            dialog.hide()

        monkeypatch.setattr(NewAssociationDialog, "exec", execute)
        window.create_association()
        settle(window)

    return run


def _start_club(dialog: NewAssociationDialog) -> None:
    dialog.name.edit.setText("Chorale")
    line = dialog.rates.lines[0]
    line.name.setText("Couple")
    line.amount.setText("65")
    line.payer.set_value(True)
    dialog.start_empty()


@pytest.mark.quick
def test_a_club_is_created_with_the_keyboard_and_its_list_is_imported_next(
    window: MainWindow, run_creation: RunCreation, user: SimulatedUser, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    imported: list[Path] = []
    monkeypatch.setattr(import_wizard, "open_member_import", lambda _w, _c, file, _p, **_options: imported.append(file))
    monkeypatch.setattr(window.context, "ask_open", lambda *_given: home / "liste.xlsx")

    def answer(dialog: NewAssociationDialog) -> None:
        user.wait()
        user.type("La Clé des Champs")
        user.press("Return", "Return", "Return")
        for name, amount in (("Normal", "40"), ("Réduit", "25"), ("Gratuit", "0"), ("Couple", "65")):
            user.type(name)
            user.press("Tab")
            user.type(amount)
            if name == "Couple":
                user.press("Tab", "Down")
            user.press("Return")
        user.press("Return")
        assert dialog.actor.edit.hasFocus()
        user.press("Ctrl+A")
        user.type("Catherine Bertin")
        user.press("Return", "Return")

    run_creation(answer)

    app = window.context.opened
    detail = app.association.detail()
    assert (detail.name, detail.member_kind, detail.year_start_month) == ("La Clé des Champs", MemberKind.PERSONS, 9)
    with app.store.read() as unit:
        rates = [(rate.name, rate.amount, rate.is_per_household) for rate in load_rates(unit.session, app.today)]
    assert rates == [("Normal", 40, False), ("Réduit", 25, False), ("Gratuit", 0, False), ("Couple", 65, True)]
    assert imported == [home / "liste.xlsx"]
    assert app.store.file.parent == home
    assert app.store.actor == window.settings.actor == "Catherine Bertin"
    assert app.association.statute_rows() == ()
    assert not [dialog for dialog in window.findChildren(QDialog) if dialog.isVisible()]
    assert window.header.tab("network").accessibleName() == "Activités"


def test_a_club_gets_the_figures_of_its_workbook_in_a_few_clicks_without_typing_a_rate(
    window: MainWindow, run_creation: RunCreation, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(SystemClock, "now", lambda _clock: datetime(2026, 12, 30, 10, tzinfo=UTC))
    monkeypatch.setattr(window.context, "ask_open", lambda *_given: Path(__file__).parent / "data" / "basket.xlsx")

    # Three clicks happen outside what this test drives.
    clicks: list[object] = ["create an association", "select the workbook", "open it"]

    def click(widget: QWidget) -> None:
        assert widget.isVisible()
        clicks.append(widget)
        user.click(widget)

    def answer(dialog: NewAssociationDialog) -> None:
        user.wait()
        user.type("Basket")
        click(dialog.actor.edit)
        user.type("Nathalie")
        click(dialog.import_button)

    run_creation(answer)

    (wizard,) = window.findChildren(import_wizard.MemberImportWizard)
    review = wizard.review_step
    settle(window)
    assert "785,70" in review.totals.text()

    click(wizard.next)
    settle(window)

    with window.context.opened.store.read() as unit:
        dues = load_called_dues(unit.session, [2026]).values()
        discounts = Counter(load_discounts(unit.session).values())
    debts = [due.amount - due.received for due in dues if due.amount > due.received]
    assert sum(due.amount for due in dues) == Decimal("3785.70")
    assert sum(due.received for due in dues) == Decimal("2706.30")
    assert (len(debts), sum(debts)) == (13, Decimal("1079.40"))
    sums_off = {"7.80": 1, "8.60": 2, "9.40": 2, "10.10": 1, "61": 2, "28.80": 2}  # 10 %, a half, or the whole rate
    assert discounts == {Discount(amount=Decimal(off), year=2026): count for off, count in sums_off.items()}
    assert len(clicks) == 6


def test_a_workbooks_family_discount_becomes_the_rule_of_the_next_seasons_letters(
    window: MainWindow, run_creation: RunCreation, user: SimulatedUser, monkeypatch: pytest.MonkeyPatch
) -> None:
    def go_to(year: int, month: int) -> None:
        monkeypatch.setattr(SystemClock, "now", lambda _clock: datetime(year, month, 5, 10, tzinfo=UTC))

    def answer(dialog: NewAssociationDialog) -> None:
        dialog.name.edit.setText("Ping club de Valmont")
        dialog.actor.edit.setText("Françoise")
        user.click(dialog.import_button)

    go_to(2026, 10)
    workbook = Path(__file__).parent / "data" / "ping-2026-2027.xlsx"
    monkeypatch.setattr(window.context, "ask_open", lambda *_given: workbook)
    run_creation(answer)

    (wizard,) = window.findChildren(import_wizard.MemberImportWizard)
    settle(window)
    assert "20,00 € de moins à partir de la deuxième" in flat(wizard.review_step.season.family.text.text())
    user.click(wizard.next)
    settle(window)

    app = window.context.opened
    with app.store.read() as unit:
        dues = {unit.get(Party, due.party_id).name: due for due in load_called_dues(unit.session, [2026]).values()}
    assert sum(due.amount for due in dues.values()) == 6503
    assert sum(due.received for due in dues.values()) == 5196
    for name, amount in (("Yanis BENALI", 178), ("Karim BENALI", 184)):
        assert (dues[name].amount, dues[name].received) == (amount, amount)
    assert not app.ledger.report(2026).credits

    # Two more children join in November, and only the younger comes back.
    go_to(2026, 11)
    (rate_id,) = (rate.category_id for rate in app.dues.rates() if rate.name == "Loisir jeune")
    lucie = add_person(app, "Lucie Morel", category_id=rate_id, born_on=date(2014, 5, 1))
    arthur = add_person(app, "Arthur Morel", category_id=rate_id, born_on=date(2017, 5, 1))
    app.members.group_into_household([lucie, arthur])
    assert [app.dues.member_dues(party_id)[0].called for party_id in (lucie, arthur)] == [150, 130]

    go_to(2027, 6)
    season = app.dues.season_draft()
    assert not season.discounts
    rates = tuple(replace(rate, amount=rate.amount + 5) for rate in season.rates)
    app.dues.start_season(StartSeason(year=2027, rates=rates))

    letters = app.dues_letters.prepare_renewals(2027)
    paper = io.BytesIO()
    letters.write_pages(paper, [replace(row, channel=Channel.PAPER) for row in letters.addressees], ())
    pages = [flat(page) for page in texts(paper.getvalue())]
    (aubry,) = (page for page in pages if "AUBRY" in page)
    assert "172,00 €" in aubry
    assert "135,00 €" in aubry
    assert "Réduction pour la deuxième inscription −20,00 € Total à payer 287,00 €" in aubry
    assert "Total à payer 300,00 €" in next(page for page in pages if "GARNIER" in page)

    expected = {party_id: due.owed for party_id, due in letters.renewals.items()}
    assert sum(expected.values()) == 6703 + 155 + 135
    assert app.dues.enrol([arthur], 2027).by_party[arthur].owed == 155


def test_first_month_follows_the_kind_of_members_until_the_user_chooses_one(window: MainWindow) -> None:
    dialog = NewAssociationDialog(window, window.context)
    assert dialog.month.value() == 9

    dialog.member_kind.buttons[MemberKind.ORGANISATIONS].click()
    assert dialog.month.value() == 1

    dialog.month.set_value(4)
    dialog.month.activated.emit(3)
    dialog.member_kind.buttons[MemberKind.PERSONS].click()
    assert dialog.month.value() == 4
    dialog.deleteLater()


def test_classes_and_supplements_are_typed_at_the_creation(window: MainWindow, run_creation: RunCreation) -> None:
    def answer(dialog: NewAssociationDialog) -> None:
        dialog.name.edit.setText("Judo club")
        dialog.actor.edit.setText("Anne")
        dialog.activities_link.click()
        dialog.activities.add_rate()
        for line in dialog.activities.lines:
            line.name.setText("Judo")
            line.amount.setText("38")
        licence = dialog.activities.lines[1]
        licence.supplement.click()
        dialog.start_empty()
        assert "existe déjà" in licence.error

        licence.name.setText("Licence")
        dialog.start_empty()

    run_creation(answer)
    activities = window.context.opened.dues.activities()
    assert [(item.name, item.is_supplement) for item in activities] == [("Judo", False), ("Licence", True)]


def test_wrong_answers_are_explained_and_create_nothing(
    window: MainWindow, run_creation: RunCreation, home: Path
) -> None:
    def answer(dialog: NewAssociationDialog) -> None:
        typed = [("Normal", "40"), ("normal", "25"), ("", "10"), ("Jeune", "dix"), ("Ami", ""), ("Bis", "-5")]
        for _extra in range(3):
            dialog.rates.add_rate()
        for line, (name, amount) in zip(dialog.rates.lines, typed, strict=True):
            line.name.setText(name)
            line.amount.setText(amount)
        dialog.start_empty()

        assert dialog.name.error
        errors = [line.error for line in dialog.rates.lines]
        expected = ("Deux tarifs", "Donnez un nom", "dix", "ou 0", "négatif")
        assert errors[0] == ""
        assert all(part in error for part, error in zip(expected, errors[1:], strict=True)), errors

    run_creation(answer)
    assert window.context.app is None
    assert not list(home.glob("*.secretariat"))


def test_cancelling_the_choice_of_a_member_list_keeps_the_creation_page_open(
    window: MainWindow, run_creation: RunCreation
) -> None:
    window.context.ask_open = lambda *_given: None

    def answer(dialog: NewAssociationDialog) -> None:
        dialog.name.edit.setText("Chorale")
        dialog.import_list()
        assert dialog.isVisible()

    run_creation(answer)
    assert window.context.app is None


def test_a_failed_creation_leaves_no_file(
    run_creation: RunCreation, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*_given: object) -> None:
        raise UserError("Disk full")

    monkeypatch.setattr(InitialSetup, "perform", fail)
    run_creation(_start_club)
    assert not list(home.glob("*.secretariat*"))


def test_a_new_association_takes_the_zone_of_the_computer(window: MainWindow, run_creation: RunCreation) -> None:
    with computer_in_zone("America/Guadeloupe"):
        run_creation(_start_club)

    assert window.context.opened.association.detail().time_zone == "America/Guadeloupe"


def test_a_caledonian_network_gets_its_currency_and_never_replaces_a_file(
    window: MainWindow, run_creation: RunCreation, home: Path
) -> None:
    (home / "cluster.secretariat").write_text("kept")

    def answer(dialog: NewAssociationDialog) -> None:
        dialog.name.edit.setText("Cluster")
        dialog.member_kind.buttons[MemberKind.ORGANISATIONS].click()
        dialog.more.click()
        dialog.caledonia_box.click()
        window.context.ask_save = lambda *_given: home / "cluster.secretariat"
        dialog.choose_location()
        assert_accessible(dialog)
        assert_no_cut_text(dialog)
        dialog.start_empty()

    run_creation(answer)

    app = window.context.opened
    detail = app.association.detail()
    assert (detail.territory, detail.currency, detail.time_zone) == (Territory.CALEDONIE, "XPF", "Pacific/Noumea")
    assert detail.year_kind is MembershipYearKind.CIVIL
    assert [category.name for category in app.members.categories()] == ["Adhérent", "Membre d’honneur"]
    assert app.store.file.name == "cluster-2.secretariat"
    assert (home / "cluster.secretariat").read_text() == "kept"
    assert window.header.tab("network").accessibleName() == "Réseau"


def test_the_checklist_ticks_itself_and_stays_hidden_once_dismissed(
    window: MainWindow, run_creation: RunCreation
) -> None:
    run_creation(_start_club)
    app = window.context.opened
    card = window.page("home").first_steps
    assert list(card.buttons) == ["members", "board", "backup"]

    # Add a member and record a copy of the file, which ticks two steps.
    category_id = app.members.categories()[0].id
    app.members.add_members_in_bulk([NewMemberData(name="Allain", category_id=category_id, joined_on=None)])
    card.buttons["backup"].click()
    settle(window)
    window.settings.ui["copies"] = {app.store.target: app.today.isoformat()}
    window.show_settings("backups").accept()
    settle(window)
    assert list(card.buttons) == ["board"]

    # Dismiss the checklist.
    card.head.link.click()
    assert card.isHidden()

    window.open_target(app.store.target)
    settle(window)
    assert window.page("home").first_steps.isHidden()


def test_club_category_settings_change_the_vote_and_keep_the_household_rate(
    window: MainWindow, run_creation: RunCreation
) -> None:
    run_creation(_start_club)
    app = window.context.opened
    section = window.show_settings("categories").section("categories")
    settle(window)
    assert not section.add_category.isVisible()
    assert not section.add_college.isVisible()
    (card,) = section.categories.cards

    card.is_voting.click()
    card.save()
    settle(window)
    assert [(row.is_voting, row.is_per_household) for row in app.members.categories()] == [(False, True)]

    # The button for colleges appears once the club has one.
    app.members.save_college(SaveCollege(name="Anciens"))
    settle(window)
    assert section.add_college.isVisible()
    section.window().close()


def test_changing_the_kind_of_members_is_explained_and_updates_the_tabs_and_fields(
    window: MainWindow, run_creation: RunCreation
) -> None:
    run_creation(_start_club)
    section = window.show_settings("association").section("association")
    settle(window)
    assert not any(section.form.fields[key].isVisible() for key in ("siret", "departements"))

    section.member_kind.set_value(MemberKind.BOTH)
    section.member_kind.activated.emit(2)
    assert "cotisation" in section.form.fields["member_kind"].message

    section.save()
    settle(window)
    assert window.context.member_kind is MemberKind.BOTH
    assert window.header.tab("network").accessibleName() == "Réseau"

    section = window.show_settings("association").section("association")
    settle(window)
    assert section.form.fields["siret"].isVisible()
    section.window().close()


def test_kind_of_members_cannot_become_persons_while_organisations_are_members(demo_window: MainWindow) -> None:
    section = demo_window.show_settings("association").section("association")
    settle(demo_window)

    section.member_kind.set_value(MemberKind.PERSONS)
    section.save()
    settle(demo_window)
    assert "sont des organisations" in section.form.fields["member_kind"].message
    assert demo_window.context.opened.member_kind.has_organisations
    section.window().close()


def _type_network(dialog: NewAssociationDialog, amounts: tuple[str, ...]) -> None:
    dialog.name.edit.setText("Réseau")
    dialog.member_kind.buttons[MemberKind.ORGANISATIONS].click()
    for bracket, amount in zip(dialog.brackets.rows, amounts, strict=True):
        bracket.amount.setText(amount)


def test_brackets_typed_before_tax_give_each_company_of_a_list_its_price(
    window: MainWindow, run_creation: RunCreation, user: SimulatedUser, home: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    members = home / "liste.csv"
    members.write_text("Raison sociale;Effectif\nAlto;9\nBorea;10\nCobalt;220\nDune;900\n", encoding="utf-8")
    monkeypatch.setattr(window.context, "ask_open", lambda *_given: members)

    def answer(dialog: NewAssociationDialog) -> None:
        _type_network(dialog, ("300", "600", "1200", "2500"))
        dialog.vat.set_value(Taxation.VAT)
        dialog.import_list()

    run_creation(answer)
    (wizard,) = window.findChildren(import_wizard.MemberImportWizard)
    user.click(wizard.next)
    settle(window)

    app = window.context.opened
    period = app.association.period()
    (scale,) = app.dues.scale_detail().scales
    dates = {"starts_on": period.starts_on, "ends_on": period.ends_on, "called_on": app.today, "due_on": app.today}
    app.dues.call_dues(CallDues(year=period.year, scale_id=scale.id, **dates))
    asked = {row.name: row.asked for row in app.dues.season_list().rows}
    assert asked == {"Alto": 360, "Borea": 720, "Cobalt": 1440, "Dune": 3000}
    assert app.service(InvoicesService).invoices().find_last_taxation(is_for_dues=True) is Taxation.VAT


@pytest.mark.parametrize(("amounts", "is_created"), [(("", "", "", ""), True), (("300", "", "900", "-1"), False)])
def test_brackets_are_optional_but_need_all_their_amounts(
    window: MainWindow, run_creation: RunCreation, amounts: tuple[str, ...], is_created: bool
) -> None:
    def answer(dialog: NewAssociationDialog) -> None:
        _type_network(dialog, amounts)
        dialog.start_empty()
        has_errors = [bool(bracket.message.text()) for bracket in dialog.brackets.rows]
        assert has_errors == [False, not is_created, False, not is_created]

    run_creation(answer)

    assert (window.context.app is not None) is is_created


def test_a_club_starts_with_its_family_discount(window: MainWindow, run_creation: RunCreation) -> None:
    def answer(dialog: NewAssociationDialog) -> None:
        dialog.family_link.click()
        dialog.family_discount.second.number.setText("20")
        _start_club(dialog)

    run_creation(answer)
    assert window.context.opened.dues.current_season().family_discount == FamilyDiscount(Discount(amount=Decimal(20)))
