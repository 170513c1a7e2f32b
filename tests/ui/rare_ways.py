"""The ways to the forms that need something prepared or chosen. They stand in the same frames as the others, so they
are only clicked twice and given their days, many in one window."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Any

from secretariat.directory.places import Accountant, Dues, OnePayment
from secretariat.dues.commands import IssueInvoices, RecordPayment
from secretariat.dues.rules import PaymentMethod
from secretariat.dues.rules.invoices import Taxation
from secretariat.events.commands.tickets import NotePayment
from secretariat.members.commands import AddMember
from secretariat.members.rules import PartyKind
from secretariat.projects.reads.ties import tied_people
from secretariat.projects.records import Project
from secretariat.subsidies.commands import RecordDecision, SaveInstalment
from secretariat.subsidies.rules import StepKind
from secretariat.ui.books.forms import open_numbers
from secretariat.ui.dues.invoices import credit_form
from secretariat.ui.dues.side import assign_form, cancel_due_form, cancel_payment_form, follow_form, refund_form
from secretariat.ui.events.place_forms import note_payment
from secretariat.ui.main_window import MainWindow
from secretariat.ui.meetings.decision_editors import OutcomeEditor
from secretariat.ui.members.firms import open_becoming
from secretariat.ui.members.moves import open_readmission, open_state
from secretariat.ui.pledges.forms import together_form, withdrawal_form
from secretariat.ui.projects.forms import Forms
from secretariat.ui.projects.words import Ask
from secretariat.ui.subsidies.answers import open_story
from secretariat.ui.subsidies.forms import open_instalment, open_step
from secretariat.ui.widgets.form import write
from tests.ui import places
from tests.ui.forms import FormBuilder, Way, meetings, members, open_form, pledges
from tests.ui.project_ways import project
from tests.ui.test_subsidies import subsidies
from tests.ui.windows import settle


def _given(way: Way, **values: object) -> Way:
    def open_it(window: MainWindow) -> None:
        way(window)
        settle(window)
        for key, value in values.items():
            write(open_form(window).fields[key].control, value)

    return open_it


def _at(window: MainWindow, place: Dues) -> Any:
    window.go_to(place)
    settle(window)
    return window.current_page()


def _of_a_due(verb: str, *, is_invoiced: bool = False) -> Way:
    def open_it(window: MainWindow) -> None:
        view = _at(window, Dues()).campaign
        due = next(row for row in view.list.model.rows if row.balance and not row.paid and not row.is_cancelled)
        if is_invoiced:
            window.context.opened.dues.issue_invoices(IssueInvoices(due_ids=(due.id,), taxation=next(iter(Taxation))))
            settle(window)
        next(each for each in view.row_menu((due,)).actions() if each.text().startswith(verb)).trigger()

    return open_it


def _of_a_credit(button: str) -> Way:
    def open_it(window: MainWindow) -> None:
        app = window.context.opened
        paid = RecordPayment(party_id=2, paid_on=app.today, amount=Decimal(9000), keep_credit=True, is_another=True)
        payment_id = app.dues.record_payment(paid)
        settle(window)
        getattr(_at(window, OnePayment(payment_id)).payments.sheet, button).click()

    return open_it


def _a_refund(window: MainWindow) -> None:
    app, row = window.context.opened, places.a_place(window)[2]
    app.tickets.note_payment(
        NotePayment(registration_id=row.id, amount=Decimal(500), paid_on=app.today, method=PaymentMethod.CASH)
    )
    actions, sheet, row = places.a_place(window)
    actions.note_payment(sheet, row, is_refund=True)


def _of_a_member(open_it: Callable[..., object], is_fit: Callable[[Any], bool]) -> Way:
    return lambda window: open_it(page := members(window), next(filter(is_fit, page.model.rows)))


def _a_new_contact(window: MainWindow) -> None:
    page = members(window)
    page.app.members.add_member(
        AddMember(
            kind=PartyKind.PERSON,
            last_name="Lenoir",
            category_id=page.setting.categories[0].id,
            joined_on=page.app.today,
        )
    )
    settle(window)
    _of_a_member(open_becoming, lambda row: row.kind is PartyKind.PERSON)(window)


def _an_outcome(window: MainWindow) -> None:
    window.show_tab("meetings")
    settle(window)
    meetings(window).go("decisions")
    view = meetings(window).decisions
    settle(window)
    view.show_meeting(None)
    settle(window)
    view.table.select_id(view.table.shown_rows()[0].id)
    view._end(is_done=True)


def _signatures(window: MainWindow) -> None:
    page: Any = pledges(window)
    page.ticks = {each.id for each in page.sheet.to_ask[:2]}
    page.sign_ticked()


def _a_committee(window: MainWindow) -> None:
    page: Any = project(window, "Réemploi")
    page.app.projects.unschedule(page.view.project.id)
    settle(window)
    page.ask(Ask.SCHEDULE)


def rapporteurs(window: MainWindow) -> None:
    project(window, "Assistant").ask(Ask.RAPPORTEURS)


def strangers(window: MainWindow) -> list[Any]:
    """Those who have nothing to do with that project."""
    app = window.context.opened
    row = next(each for each in app.projects.projects() if each.title.startswith("Assistant"))
    with app.store.read() as unit:
        tied = set(tied_people(unit.session, unit.get(Project, row.id), app.today))
    tied |= {each.person_id for each in row.reviews}
    return [each for each in app.bodies.person_choices() if each.person_id not in tied]


def _another_rapporteur(window: MainWindow) -> None:
    _given(rapporteurs, second_id=strangers(window)[0])(window)


def numbers(window: MainWindow) -> None:
    _at(window, Accountant()).accountant.menu().actions()[1].trigger()


def granted(window: MainWindow) -> Any:
    """The view on this year's subsidy, granted and with an advance also in the first days of January."""
    app = window.context.opened
    if not (row := app.subsidies.sheet(4).row).granted:
        day = row.step(StepKind.REQUEST).done_on
        app.subsidies.record_decision(RecordDecision(subsidy_id=row.id, done_on=day, granted=row.asked))
        app.subsidies.save_instalment(SaveInstalment(subsidy_id=row.id, amount=Decimal(1000)))
        settle(window)
    return subsidies(window, row.id)


def a_step(kind: str) -> Way:
    return lambda window: granted(window).open_step(kind)


def a_story(window: MainWindow) -> None:
    view = granted(window)
    open_story(view, view.dossier)


RARE: dict[str, list[tuple[FormBuilder, Way]]] = {
    "dues, rare": [
        (follow_form, _given(_of_a_due("Promesse"), is_disputed=True)),
        (cancel_due_form, _of_a_due("Annuler la cotisation")),
        (refund_form, _given(_of_a_credit("refund"), amount=Decimal(10))),
        (assign_form, _of_a_credit("assign")),
        (cancel_payment_form, _of_a_credit("cancel")),
        (open_numbers, _given(numbers, **{"512000": "512100"})),
        (open_step, a_step("decision")),
        (open_step, a_step("convention")),
        (open_instalment, a_step("balance")),
        (open_story, a_story),
        (credit_form, _of_a_due("Annuler la facture", is_invoiced=True)),
    ],
    "members, rare": [
        (open_state, _of_a_member(open_state, lambda row: row.state == "active")),
        (open_readmission, _of_a_member(open_readmission, lambda row: row.has_left)),
        (open_becoming, _a_new_contact),
        (note_payment, _given(_a_refund, amount=Decimal(10))),
        (OutcomeEditor, _an_outcome),
        (together_form, _signatures),
        (
            withdrawal_form,
            lambda window: (page := pledges(window)).withdraw(page.sheet.signatories[0]),
        ),
        (Forms.rapporteurs, _another_rapporteur),
        (Forms.marks, _given(lambda window: project(window, "Réemploi").ask(Ask.MARKS), mark_0=1)),
        (Forms.schedule, _a_committee),
        (Forms.rules, _given(lambda window: project(window, "Jumeau").edit_rules(), name_0="Élan")),
    ],
}
