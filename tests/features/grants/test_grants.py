"""Test grants: their steps, payments, shared expenses, thresholds and dossier."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, time
from decimal import Decimal
from io import BytesIO
from pathlib import Path
from typing import Any
from zipfile import ZipFile

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import DuplicatePaymentError, NotFoundError, StaleRecordError, UserError, ValidationError
from secretariat.core.registry import list_optional_features
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.attachments import store_attachment
from secretariat.features.association.models import Association, StatuteText
from secretariat.features.association.rules import MeetingKind, MembershipYearKind
from secretariat.features.committees.models import Committee, Mandate
from secretariat.features.committees.rules import CommitteeKind, MandateFunction
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.commands import (
    RecordGrantAgreement,
    RecordGrantDecision,
    SaveActionBudget,
    SaveGrantAnswers,
    SaveGrantInstalment,
    SetGrantStepDates,
    ShareExpenses,
)
from secretariat.features.grants.dashboard import iter_grant_todos
from secretariat.features.grants.expense_import import ImportedExpense
from secretariat.features.grants.expense_matching import ExpenseMatcher
from secretariat.features.grants.grant_warnings import iter_funding_warnings, iter_grant_warnings, list_dossier_warnings
from secretariat.features.grants.queries.grant_detail import load_accounts_votes
from secretariat.features.grants.routes import GrantsRoute
from secretariat.features.grants.rules import GAP_KEY_PREFIX, AidType, GrantDocumentKind, GrantStatus, GrantStepKind
from secretariat.features.grants.service import GrantSettledError, GrantsService
from secretariat.features.ledger.rules.kinds import CategoryKey
from secretariat.features.meetings.commands import SaveDocument, SaveMeeting
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.members.models import Party
from tests.helpers.proofreading import extract_pdf_text
from tests.helpers.services.grants import NOTIFIED, PAID_ON, TODAY, asked, book, category_id, granted, pay, row
from tests.helpers.statutes_pdf import statutes_pdf
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases


@pytest.fixture(autouse=True)
def _association(app: Application) -> None:
    with app.store.write("Sample") as unit:
        unit.add(
            Association(
                id=1,
                name="Arvenne Numérique",
                enabled_features=[feature.name for feature in list_optional_features()],
                city="Niort",
                siret="91234567500017",
                iban="FR7699999000010001234567809",
            )
        )


def change_settings(app: Application, **values: object) -> None:
    with app.store.write("Sample") as unit:
        for name, value in values.items():
            setattr(unit.get(Association, 1), name, value)


def share_expense(app: Application, id_: int, cost_id: int, *shares: tuple[str, int]) -> None:
    app.service(GrantsService).share_expenses(
        ShareExpenses(subsidy_id=id_, expense_ids=(cost_id,), shares=shares, replaces=True)
    )


def save_budget(app: Application, id_: int, year: int, amounts: dict[int, Decimal]) -> None:
    app.service(GrantsService).save_budget(SaveActionBudget(subsidy_id=id_, year=year, amounts=amounts))


def spend(
    app: Application,
    id_: int,
    label: str,
    paid: int,
    planned: int = 0,
    *,
    year: int = 2026,
    nature: str = "64",
    shares: tuple[tuple[str, int], ...] = (("Animation", 100),),
) -> Any:
    """Put an expense in the ledger unless it is there, charge it to a grant, and return its id."""
    line = ImportedExpense(label, year, nature, Decimal(paid), None)
    grant = app.service(GrantsService).detail(id_).row
    with app.store.write("Sample") as unit:
        matcher = ExpenseMatcher(unit, grant, [line], None)
        cost_id = next(iter(matcher.record(line)), None)
        budget = {matcher.get_category_id(line): Decimal(planned)}

    if cost_id is not None:
        share_expense(app, id_, cost_id, *shares)
    if planned:
        save_budget(app, id_, line.year, budget)
    return cost_id


def send_report(app: Application, id_: int, on: date | None = TODAY) -> None:
    app.service(GrantsService).set_step_dates(SetGrantStepDates(subsidy_id=id_, kind=GrantStepKind.REPORT, done_on=on))


def normalise_spaces(text: str) -> str:
    return " ".join(collapse_spaces(text).split())


def read_warnings(app: Application, id_: int) -> str:
    warnings = iter_grant_warnings(app.service(GrantsService).detail(id_))
    return normalise_spaces(" | ".join(f"{warning.text} {warning.detail}" for warning in warnings))


def read_dossier_form(app: Application, id_: int, step: GrantStepKind | None = None) -> str:
    """Return the text of the first PDF of a dossier: the request or the financial report."""
    service = app.service(GrantsService)
    form, *_others = service.collect_dossier_files(service.dossier(id_, step))
    return extract_pdf_text(form.content)


def add_assembly(app: Application, held_on: date, *documents: str) -> int:
    id_ = app.meetings.save_meeting(
        SaveMeeting(kind=MeetingKind.ORDINARY, held_on=held_on, starts=time(18), with_typical_agenda=True)
    )
    for title in documents:
        app.meetings.save_document(SaveDocument(meeting_id=id_, title=title, content=statutes_pdf(), file_name="a.pdf"))
    if held_on < TODAY:
        with app.store.write("Sample") as unit:
            unit.get(Meeting, id_).state = MeetingState.CLOSED
    return id_


def test_each_step_moves_a_grant_on_and_can_be_undone(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = assert_undoable(app, lambda: asked(app, year_from=2027))
    steps: list[Callable[[], object]] = [
        lambda: service.set_step_dates(
            SetGrantStepDates(subsidy_id=id_, kind=GrantStepKind.REQUEST, done_on=date(2025, 10, 14))
        ),
        lambda: service.record_decision(
            RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(100_000))
        ),
        lambda: service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=date(2026, 3, 12))),
        lambda: pay(app, id_, 60_000),
        lambda: send_report(app, id_),
        lambda: pay(app, id_, 35_000, kind=GrantStepKind.BALANCE),
    ]

    for kind, step in zip(GrantStepKind, steps, strict=True):
        assert row(app, id_).current is kind
        assert_undoable(app, step)
    settled = row(app, id_)
    assert settled.standing == GrantStatus.SETTLED
    assert settled.received == 60_000 + 35_000
    assert settled.awaited == 0


def test_a_settled_grant_is_read_only_until_its_report_is_reopened(app: Application) -> None:
    id_ = granted(app, 1000)
    pay(app, id_, 1000)
    send_report(app, id_)

    for change in (lambda: spend(app, id_, "Salles", 10), lambda: asked(app, id=id_)):
        with pytest.raises(GrantSettledError):
            change()

    send_report(app, id_, None)
    assert spend(app, id_, "Salles", 10)


def test_funders_and_actions_are_matched_whatever_their_case_and_accents(app: Application) -> None:
    first = row(app, asked(app))
    second = row(app, asked(app, funder="region", action="ANIMATION", year_from=2027))
    assert first.funder_id == second.funder_id
    assert first.action_id == second.action_id
    assert second.title == "Animation 2027"


def test_the_report_of_a_multi_year_grant_is_due_after_its_last_financial_year(app: Application) -> None:
    change_settings(app, year_kind=MembershipYearKind.FIXED, year_start_month=9)
    grant_row = row(app, granted(app, 46_000, year_from=2025, year_to=2026))
    assert grant_row.years == "2025-2027"
    assert grant_row.report_due_on == date(2028, 2, 29)
    assert not grant_row.needs_convention


# By name of the case: the action, and the field in error ("" for none).
INVALID_ACTIONS: dict[str, tuple[Callable[[Application, int], object], str]] = {
    "no funder": (lambda app, _id: asked(app, funder=" "), "funder"),
    "a long name": (lambda app, _id: asked(app, action="x" * 201), "action"),
    "nothing asked": (lambda app, _id: asked(app, 0), "asked"),
    "years backwards": (lambda app, _id: asked(app, year_to=2025), "year_to"),
    "granted and refused": (
        lambda _app, id_: RecordGrantDecision(subsidy_id=id_, granted=Decimal(1), refusal="x"),
        "refusal",
    ),
    "no day": (lambda _app, id_: RecordGrantDecision(subsidy_id=id_, granted=Decimal(1)), "done_on"),
    "no answer": (lambda _app, id_: RecordGrantDecision(subsidy_id=id_, done_on=TODAY), "granted"),
    "refused once paid": (
        lambda app, id_: app.service(GrantsService).record_decision(RecordGrantDecision(subsidy_id=id_)),
        "granted",
    ),
    "a ceiling of 101": (lambda _app, id_: RecordGrantAgreement(subsidy_id=id_, cap_percent=101), "cap_percent"),
    "done tomorrow": (lambda app, id_: send_report(app, id_, date(2027, 6, 2)), "done_on"),
    "paid before granted": (lambda app, id_: pay(app, id_, 1, done_on=date(2026, 1, 11)), "done_on"),
    "more than granted": (lambda app, id_: pay(app, id_, 120_001), "amount"),
    "a third decimal": (lambda app, id_: pay(app, id_, "1.005"), "amount"),
    "no amount": (lambda _app, id_: SaveGrantInstalment(subsidy_id=id_), "amount"),
    "two balances": (lambda app, id_: pay(app, id_, 1, kind=GrantStepKind.BALANCE), "kind"),
    "a step that is no payment": (lambda app, id_: pay(app, id_, 1, kind=GrantStepKind.REPORT), "kind"),
    "no such income": (lambda app, id_: pay(app, id_, 1, transaction_id=99), ""),
    "a negative budget": (lambda app, id_: save_budget(app, id_, 2026, {1: Decimal(-1)}), "1"),
    "another year": (lambda app, id_: save_budget(app, id_, 2027, {}), "year"),
    "no share": (lambda app, id_: spend(app, id_, "Salaires", 10, shares=()), "shares"),
    "a share of 0": (lambda app, id_: spend(app, id_, "Salaires", 10, shares=(("Animation", 0),)), "shares"),
    "one action twice": (lambda app, id_: spend(app, id_, "Salaires", 10, shares=(("a", 1), ("A", 1))), "shares"),
    "no share for the grant": (lambda app, id_: spend(app, id_, "Salaires", 10, shares=(("Salon", 5),)), "shares"),
    "a long answer": (lambda _app, id_: SaveGrantAnswers(subsidy_id=id_, answers={"story": "x" * 20_001}), "story"),
    "deleted with payments": (lambda app, id_: app.service(GrantsService).remove_grant(id_), ""),
    "no budget to copy": (lambda app, id_: app.service(GrantsService).copy_last_year_budget(id_), ""),
    "a payment that is gone": (lambda app, id_: pay(app, id_, 1, id=99), ""),
    "two conventions": (
        lambda app, id_: app.service(GrantsService).attach_contents(
            id_, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, [("a", b"1"), ("b", b"2")]
        ),
        "",
    ),
    "a document of another step": (
        lambda app, id_: app.service(GrantsService).attach_contents(
            id_, GrantStepKind.REQUEST, GrantDocumentKind.STORY, [("a", b"1")]
        ),
        "",
    ),
}


def test_invalid_grant_actions_are_refused_on_the_right_field_and_change_nothing(app: Application) -> None:
    id_ = granted(app)
    spend(app, id_, "Salaires", 10)
    pay(app, id_, 2)
    pay(app, id_, 3, kind=GrantStepKind.BALANCE)

    before = dump_tables(app.store)
    for name, (action, field) in INVALID_ACTIONS.items():
        with pytest.raises(UserError) as refused:
            action(app, id_)
        assert "".join(getattr(refused.value, "errors", "")) == field, name
    assert dump_tables(app.store) == before


def test_payment_agreement_and_report_are_refused_before_the_decision(app: Application) -> None:
    id_ = asked(app)
    signing = RecordGrantAgreement(subsidy_id=id_, done_on=TODAY)
    for action in (
        lambda: pay(app, id_, 1),
        lambda: send_report(app, id_),
        lambda: app.service(GrantsService).record_agreement(signing),
    ):
        with pytest.raises(UserError, match="accordé"):
            action()


def test_deleting_a_grant_is_undoable(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = asked(app)
    assert_undoable(app, lambda: service.remove_grant(id_))
    with pytest.raises(NotFoundError):
        service.detail(id_)


def test_a_payment_in_francs_cannot_have_decimals(app: Application) -> None:
    change_settings(app, currency="XPF")
    id_ = granted(app, 2_744_630)
    with pytest.raises(ValidationError):
        pay(app, id_, "480.50")


def test_the_threshold_for_a_written_agreement_is_converted_to_francs_with_a_warning(app: Application) -> None:
    change_settings(app, currency="XPF")
    id_ = granted(app, 2_744_630)  # the threshold of 23 000 €, in francs
    assert not row(app, id_).needs_convention
    assert row(app, granted(app, 1, action="Salon")).needs_convention
    assert "Vérifiez qu’il s’applique chez vous" in read_warnings(app, id_)


def test_changes_to_a_grant_or_expense_edited_at_another_workstation_are_refused(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    spend(app, id_, "Salaires", 10)
    shown = row(app, id_)
    cost = service.detail(id_).costs[0]
    sharing = ShareExpenses(subsidy_id=id_, expense_ids=(cost.id,), version=cost.version, shares=(("Animation", 90),))

    with other_workstation(app) as other:
        send_report(other, id_)
        other.service(GrantsService).share_expenses(replace(sharing, shares=(("Animation", 50),)))

    for stale_change in (
        lambda: service.set_step_dates(
            SetGrantStepDates(subsidy_id=id_, version=shown.version, kind=GrantStepKind.REPORT)
        ),
        lambda: service.save_answers(SaveGrantAnswers(subsidy_id=id_, version=shown.version, answers={})),
        lambda: service.share_expenses(sharing),
    ):
        with pytest.raises(StaleRecordError):
            stale_change()


def test_shares_above_a_hundred_percent_warn_that_the_expense_is_claimed_twice(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 10_000)
    fair = granted(app, 1000, action="Salon", funder="État")
    shares = (("Animation", 60), ("Salon", 30), ("Siège", 20))
    cost_id = spend(app, id_, "Salles", 30_500)
    assert_undoable(app, lambda: share_expense(app, id_, cost_id, *shares))

    for grant_id in (id_, fair):
        assert read_warnings(app, grant_id).startswith(
            "Les mêmes dépenses sont présentées deux fois aux financeurs, pour 3 050 € "
            "Salles : les subventions demandées dépassent cette dépense de 3 050 € (Animation 60 %"
        )

    # Back at 100 % in all, the warning goes.
    spend(app, id_, "Salles", 30_500, shares=(*shares[:2], ("Siège", 10)))
    assert read_warnings(app, id_) == ""
    assert service.detail(id_).actual_cost == 18_300  # 60 % of 30 500
    assert service.detail(fair).actual_cost == 9150  # 30 % of 30 500

    # Removing the expense from one grant leaves it on the other.
    assert_undoable(app, lambda: service.remove_expense(id_, cost_id))
    assert service.detail(id_).costs == ()
    assert service.detail(fair).actual_cost == 9150


def test_expenses_are_imported_from_a_table_and_keep_their_shares(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    file = tmp_path / "balance.csv"
    spend(app, id_, "Salaires", 1, 7, shares=(("Animation", 60), ("Salon", 40)))

    file.write_text(
        "Compte;Libellé;Montant\n641;SALAIRES;1 000,50\n6132;Loyer;300\n756;Cotisations;9\n;Total;1", "utf-8"
    )
    assert assert_undoable(app, lambda: service.import_expenses(id_, file)) == 2
    lines = [(line.ledger_number, line.charged, line.planned) for line in service.detail(id_).lines]
    # The grant bears 60 % of the 1 000,50 € of salaries.
    assert lines == [("613000", 300, 0), ("641000", Decimal("600.30"), 7)]
    assert "Salaires (montant payé : 1 000,50 € au lieu de 1,00 €)" in normalise_spaces(
        " ".join(entry.label for entry in app.history(limit=3))
    )


def test_an_invalid_table_of_expenses_is_refused_and_changes_nothing(app: Application, tmp_path: Path) -> None:
    id_ = granted(app)
    spend(app, id_, "Salaires", 1, 7, shares=(("Animation", 60), ("Salon", 40)))
    file = tmp_path / "balance.csv"
    before = dump_tables(app.store)

    for text, message in (
        ("Nom;Ville\na;b", "colonne"),
        ("Libellé;Payé\nEau;1\nGaz;beaucoup", "Gaz"),
        ("Libellé;Payé\nEau;1\neau;2", "deux fois"),
        ("Libellé;Payé\nEau;-1", "moins"),
        ("Libellé;Payé;Année\nEau;1;2020", "Année"),
        ("Libellé;Payé\nTotal;1", "aucune"),
        ("Balance 2024\n\nCompte;Libellé;Payé\n606;Eau;1\n606;Gaz;2", "Balance 2024"),
        ("Libellé;Payé" + "\nEau;1" * 1001, "lignes"),
    ):
        file.write_text(text, "utf-8")
        with pytest.raises(UserError, match=message):
            app.service(GrantsService).import_expenses(id_, file)
    assert dump_tables(app.store) == before


def test_funding_above_the_cost_of_an_action_warns_that_expenses_are_claimed_twice(app: Application) -> None:
    id_ = granted(app, 8000)
    granted(app, 6000, funder="État", year_to=2027)  # over two years, so 3 000 a year
    spend(app, id_, "Salles", 10_000)
    assert read_warnings(app, id_) == (
        "Les mêmes dépenses sont présentées deux fois aux financeurs, pour 1 000 € "
        "Financements : Région 8 000 € + État 3 000 €, alors que l’action coûte 10 000 €"
    )


def test_a_grant_above_its_ceiling_warns_of_a_reduced_balance_then_of_a_refund(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=75))
    spend(app, id_, "Salaires", 166_600)
    message = normalise_spaces(grants_text.format_funder_share(service.detail(id_)))
    assert message == "Région : subvention égale à 72 % du coût (plafond : 75 %)"
    assert read_warnings(app, id_) == ""

    spend(app, id_, "Salaires", 150_000)  # the ceiling is now 75 % of 150 000 = 112 500
    assert read_warnings(app, id_).startswith("Le montant restant à recevoir est réduit à 112 500 €")

    pay(app, id_, 112_500 + 2500)
    assert read_warnings(app, id_).startswith("Vous risquez de devoir rembourser 2 500 €")


def test_during_the_year_the_share_of_the_funder_is_based_on_the_budget(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=75))
    spend(app, id_, "Salaires", 150_000)

    detail = service.detail(id_)
    line = replace(detail.lines[0], budgets={2026: Decimal(170_000)})
    detail = replace(detail, row=replace(detail.row, today=PAID_ON), lines=(line,))
    assert (
        normalise_spaces(grants_text.format_funder_share(detail))
        == "Région : subvention égale à 71 % du coût (plafond : 75 %) (d’après le budget prévu)"
    )


def test_only_public_money_counts_for_the_thresholds(app: Application) -> None:
    service = app.service(GrantsService)
    given = (
        ("État", 60_000, AidType.MONEY),
        ("Région", 80_000, AidType.MONEY),
        ("Agglo", 13_000, AidType.MONEY),
        ("Ville", 9000, AidType.IN_KIND),
        ("Fondation", 20_000, AidType.PRIVATE),
        ("Région", 12_000, AidType.SERVICE),
    )
    for funder, amount, aid in given:
        pay(app, granted(app, amount, funder=funder, aid=aid), amount)

    overview = service.overview()
    assert overview.totals[0].received == 60_000 + 80_000 + 13_000  # exactly the threshold for an auditor
    assert not overview.totals[0].needs_auditor
    needing_agreement = [(grant.funder, grant.amount) for grant in overview.rows if grant.needs_convention]
    assert needing_agreement == [("État", 60_000), ("Région", 80_000)]

    pay(app, granted(app, 1, funder="Agglo"), 1)
    assert service.overview().totals[0].needs_auditor


def test_de_minimis_aid_is_added_up_over_three_years(app: Application) -> None:
    ids = {year: asked(app, 110_000, year_from=year, aid=AidType.DE_MINIMIS) for year in (2023, 2025, 2026, 2027)}

    # Only 2025 to 2027 holds three of them, and 3 * 110 000 is above the threshold of 300 000.
    years_with_warning = [year for year, grant_id in ids.items() if "de minimis" in read_warnings(app, grant_id)]
    assert years_with_warning == [2027]


def test_the_financial_report_gives_the_gaps_with_the_budget_and_the_share_of_the_grant(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 15_000)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, volunteering=Decimal(1231)))
    for label, nature, planned, paid in (
        ("Personnel", "64", 18_000, 19_350),
        ("Locations", "61", 3000, 3000),
        ("Honoraires", "62", 9000, 7200),
        ("Siège", "indirect", 3000, 3150),
    ):
        spend(app, id_, label, paid, planned, nature=nature)

    text = normalise_spaces(read_dossier_form(app, id_))
    for line in (
        "61 · Loyers et salles 3 000 € 3 000 € 100 % 0 € · 0 %",
        "9 000 € 7 200 € 80 % −1 800 € · −20 %",
        "18 000 € 19 350 € 108 % +1 350 € · +7,5 %",
        "3 000 € 3 150 € 105 % +150 € · +5 %",
        "33 000 € 32 700 € 99 % −300 € · −0,9 %",
        "Total 33 931 €",  # 32 700 paid + 1 231 of volunteering
        "15 000 € représente 44,2 % du total",
    ):
        assert line in text
    dossier = service.dossier(id_)
    assert [gap.label for gap in dossier.detail.lines_to_explain] == ["Honoraires"]


@pytest.fixture
def unreported_grant(app: Application) -> int:
    """Return a paid grant whose report is due on 30 June 2027, the day after the assembly."""
    id_ = granted(app, 1000)
    pay(app, id_, 1000)
    add_assembly(app, date(2027, 6, 29))
    return id_


def test_an_assembly_too_late_for_the_report_gives_a_warning(app: Application, unreported_grant: int) -> None:
    # The report needs five spare days after the assembly, and has one.
    expected = "L’AG a lieu 4 jours trop tard pour le compte rendu. Prévenez le financeur (Région)"
    assert read_warnings(app, unreported_grant) == expected


@pytest.mark.usefixtures("unreported_grant")
def test_a_new_request_warns_that_an_earlier_report_is_missing(app: Application) -> None:
    warnings = read_warnings(app, asked(app, year_from=2028))
    assert warnings.startswith("Envoyez d’abord le compte rendu de « Animation 2026 »")


@pytest.mark.usefixtures("unreported_grant")
def test_the_todo_of_a_report_appears_then_becomes_urgent_as_its_deadline_nears(app: Application) -> None:
    tones = []
    for month, day in ((4, 30), (5, 1), (5, 30), (5, 31)):
        now = datetime(2027, month, day, 10, tzinfo=UTC)
        app.store.clock = FixedClock(now)
        tones.append([line.tone for line in iter_grant_todos(app.service(GrantsService).deadlines(), now.date())])
    assert tones == [[], ["warn"], ["warn"], ["bad"]]


def test_renewing_a_grant_keeps_the_budget_and_the_answers_but_no_expense_and_works_only_once(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    spend(app, id_, "Salaires", 900, 500, shares=(("Animation", 60), ("Salon", 40)))
    service.save_answers(SaveGrantAnswers(subsidy_id=id_, answers={"aims": "Aider", "staff": "3", "story": "Fait"}))

    detail = service.detail(assert_undoable(app, lambda: service.renew_grant(id_)))
    assert detail.row.title == "Animation 2027"
    assert detail.row.granted is None
    assert detail.answers == {"aims": "Aider", "staff": "3"}
    assert detail.costs == ()
    assert detail.planned == 500

    # The same year cannot be renewed twice.
    with pytest.raises(UserError, match="2027"):
        service.renew_grant(id_)


def test_the_request_dossier_holds_the_available_documents_and_lists_the_missing_ones(
    app: Application, tmp_path: Path
) -> None:
    service = app.service(GrantsService)
    id_ = asked(app, year_from=2028)
    target = tmp_path / "demande.zip"
    service.save_answers(SaveGrantAnswers(subsidy_id=id_, answers={"signer": "Baptiste Fournel"}))
    service.set_required_documents(id_, GrantStepKind.REQUEST, {GrantDocumentKind.AUDITOR: True})

    service.save_dossier(id_, target)
    missing = normalise_spaces(ZipFile(target).read("00-a-fournir.txt").decode("utf-8-sig"))
    assert ZipFile(target).namelist() == ["00-a-fournir.txt", "01-demande.pdf", "08-rib.pdf", "09-pouvoir.pdf"]
    for name in (
        "02 · Statuts",
        "03 · Liste des personnes",
        "04 · Comptes",
        "05 · Rapport du commissaire",
        "06 · Rapport d’activité 2026 : rapport à finaliser",
        "07 · Budget",
        "Objectifs de l’action",
        "à signer",
    ):
        assert name in missing

    # Supply the statutes, a president, the documents of an assembly and the annual report.
    statutes = statutes_pdf()
    with app.store.write("Sample") as unit:
        digest = store_attachment(unit.session, statutes, file_name="s.pdf", media_type="application/pdf")
        unit.add(StatuteText(effective_on=NOTIFIED, file_name="s.pdf", digest=digest))
        person = unit.add(
            Party(
                kind="person",
                name="Inès Roy",
                first_name="Inès",
                last_name="Roy",
                sort_key="roy",
                folded_name="inesroy",
                street="3, rue Privée",
            )
        )
        board = unit.add(Committee(kind=CommitteeKind.BOARD, name="Conseil"))
        unit.add(Mandate(body_id=board.id, person_id=person.id, function=MandateFunction.PRESIDENT, starts_on=NOTIFIED))
    add_assembly(
        app, date(2027, 5, 20), "Comptes 2026", "Rapport du commissaire aux comptes", "Budget 2027", "Rapport moral"
    )
    app.reports.freeze(2026)

    remaining = service.save_dossier(id_, target)
    assert " ".join(ZipFile(target).namelist()).replace(".pdf", "") == (
        "00-a-fournir.txt 01-demande 02-statuts 03-administrateurs 04-comptes 05-commissaire 06-rapport-activite "
        "07-budget 08-rib 09-pouvoir"
    )
    assert [name[:2] for name in remaining] == ["01", "09"]
    assert ZipFile(target).read("02-statuts.pdf") == statutes
    officers = extract_pdf_text(ZipFile(target).read("03-administrateurs.pdf"))
    assert "Inès Roy" in officers
    assert "Privée" not in officers


def test_the_required_documents_are_remembered_for_each_funder(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = asked(app)
    service.set_required_documents(id_, GrantStepKind.REQUEST, dict.fromkeys(GrantDocumentKind, False))

    # Another funder keeps its documents, while a new request to the same funder has none ticked.
    assert service.dossier(asked(app, funder="État")).required_documents
    with pytest.raises(UserError, match="Cochez"):
        service.save_dossier(asked(app, action="Salon"), tmp_path / "d.zip")


def test_receipts_are_numbered_like_their_expenses_and_a_sent_dossier_is_kept_unchanged(
    app: Application, tmp_path: Path
) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 1000)
    target = tmp_path / "d.zip"
    spend(app, id_, "Salaires", 900)
    second = spend(app, id_, "Salles", 900)
    files = [("..\\../Facture été.jpg", b"jpeg"), ("facture ete.jpg", b"other")]
    assert_undoable(
        app, lambda: service.attach_contents(id_, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, files, second)
    )
    with pytest.raises(UserError, match="déjà"):
        service.attach_contents(id_, GrantStepKind.REPORT, GrantDocumentKind.VOUCHERS, files[:1])

    # As one PDF, the dossier names the receipt that it cannot include.
    remaining = service.save_dossier(id_, tmp_path / "d.pdf")
    assert "« 02-facture ete.jpg » n’est pas un PDF" in normalise_spaces(
        extract_pdf_text((tmp_path / "d.pdf").read_bytes(), 1)
    )
    assert "1 à compléter (Salaires)" in normalise_spaces(" ".join(remaining))

    # As an archive, it holds the receipts under the number of their expense.
    service.save_dossier(id_, target)
    assert row(app, id_).current is GrantStepKind.REPORT
    sent = target.read_bytes()
    assert [name for name in ZipFile(BytesIO(sent)).namelist() if "justif" in name] == [
        "03-justificatif-02-facture-ete.jpg",
        "03-justificatif-02-facture-ete-2.jpg",
    ]

    # Once the report is sent, the stored dossier neither follows new expenses nor can be removed.
    send_report(app, id_)
    spend(app, id_, "Loyer", 5)
    service.save_dossier(id_, target)
    (stored,) = (file for file in service.detail(id_).files if file.paper is GrantDocumentKind.DOSSIER)
    assert service.file_content(stored.id) == sent
    assert target.read_bytes() != sent

    with pytest.raises(UserError, match="envoyé"):
        service.remove_file(stored.id)


def test_the_amount_and_share_in_a_sent_report_cannot_be_changed_from_another_grant(
    app: Application, tmp_path: Path
) -> None:
    service = app.service(GrantsService)
    first_grant = granted(app, 6000)
    fair = granted(app, 7000, action="Salon", funder="État", year_to=2027)
    cost_id = spend(app, first_grant, "Salles", 10_000, shares=(("Animation", 60), ("Salon", 30)))
    send_report(app, first_grant)
    file = tmp_path / "balance.csv"
    file.write_text("Libellé;Payé;Année\nSalles;9000;2026", "utf-8")
    before = dump_tables(app.store)

    for change in (
        lambda: spend(app, fair, "Salles", 10_000, shares=(("Animation", 30), ("Salon", 70))),
        lambda: spend(app, fair, "Salles", 10_000, shares=(("Salon", 100),)),
        lambda: service.import_expenses(fair, file),
    ):
        with pytest.raises(GrantSettledError, match="Animation 2026"):
            change()
    assert dump_tables(app.store) == before

    # The other grant's own share can still change.
    spend(app, fair, "Salles", 10_000, shares=(("Animation", 60), ("Salon", 70)))
    assert service.detail(fair).claimed_twice == 3000  # (60 % + 70 % - 100 %) of 10 000

    # A third grant of the reported action cannot remove the expense.
    with pytest.raises(GrantSettledError):
        service.remove_expense(granted(app, 1, funder="Ville"), cost_id)


def test_import_skips_total_lines_but_keeps_suppliers_named_total(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    file = tmp_path / "balance.csv"
    file.write_text(
        "Compte;Libellé;Payé\n;TotalEnergies;1\n6061;Total Direct Énergie;2\n60;Total des achats;3\n"
        ";Sous-total;3\n;TOTAUX;3\n600000;Total général;3",
        "utf-8",
    )
    service.import_expenses(id_, file)
    assert [cost.label for cost in service.detail(id_).costs] == ["TotalEnergies", "Total Direct Énergie"]


def test_funding_that_is_only_requested_is_in_the_request_but_not_in_the_report(app: Application) -> None:
    id_ = granted(app, 5000)
    asked(app, 3000, funder="Ville")
    granted(app, 1000, funder="Agglo", aid=AidType.SERVICE)
    spend(app, id_, "Salles", 10_000, 10_000)

    report = normalise_spaces(read_dossier_form(app, id_, GrantStepKind.REPORT))
    request = normalise_spaces(read_dossier_form(app, id_, GrantStepKind.REQUEST))

    assert "74 · Région 5 000 € 70 · Agglo 1 000 € Ressources propres 4 000 €" in report
    assert "74 · Ville 3 000 €" in request


def test_grant_income_linked_to_no_grant_is_mentioned_with_the_total_of_its_year(app: Application) -> None:
    book(app, 160_000, CategoryKey.GRANTS)
    overview = app.service(GrantsService).overview()
    with_income, without_income = (
        normalise_spaces(" ".join(grants_text.format_year_total(total, overview.currency))) for total in overview.totals
    )
    assert "160 000 €" in with_income
    assert "160 000 €" not in without_income


def test_the_granted_amount_cannot_be_less_than_what_was_received(app: Application) -> None:
    id_ = granted(app)
    pay(app, id_, 72_000)
    with pytest.raises(ValidationError, match="72"):
        app.service(GrantsService).record_decision(
            RecordGrantDecision(subsidy_id=id_, done_on=NOTIFIED, granted=Decimal(12_000))
        )


def test_aid_in_kind_does_not_count_as_funding_an_expense_twice(app: Application) -> None:
    id_ = granted(app, 5000)
    lent = granted(app, 9000, funder="Ville", aid=AidType.IN_KIND)
    spend(app, id_, "Salaires", 5000)
    assert read_warnings(app, lent) == ""


def test_the_budget_of_a_commission_is_not_that_of_the_association(app: Application) -> None:
    id_ = asked(app)
    meeting = add_assembly(app, date(2027, 5, 20), "Budget du salon")
    with app.store.write("Sample") as unit:
        unit.get(Meeting, meeting).kind = MeetingKind.COMMISSION

    documents = app.service(GrantsService).dossier(id_).documents
    assert [document.files for document in documents if document.kind is GrantDocumentKind.BUDGET] == [()]


def test_warnings_about_the_figures_come_first_in_the_dossier_checklist(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 12_000, year_from=2027)
    target = tmp_path / "d.zip"
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=20))
    spend(app, id_, "Salaires", 58_000, 63_000, year=2027)
    hall = category_id(app, CategoryKey.RENT)
    spend(app, id_, "Salle", 1000, 1100, nature="61", year=2027, shares=(("Animation", 50), ("Salon", 60)))
    assert "rembourser" not in read_warnings(app, id_)

    claimed_twice, over_ceiling, form, *_others = map(normalise_spaces, service.save_dossier(id_, target))
    assert claimed_twice.startswith(
        "À vérifier : Les mêmes dépenses sont présentées deux fois aux financeurs, pour 100 € (Salle"
    )
    # The ceiling is 20 % of (58 000 + half of 1 000).
    assert over_ceiling.startswith("À vérifier : Le montant restant à recevoir est réduit à 11 700 €")
    assert over_ceiling in normalise_spaces(ZipFile(target).read("00-a-fournir.txt").decode())
    assert "Explication de l’écart avec le budget pour « Loyers et salles »" in form

    # Explaining the gap takes it off the checklist.
    service.save_answers(SaveGrantAnswers(subsidy_id=id_, answers={f"{GAP_KEY_PREFIX}{hall}": "Prêtée"}))
    assert "salles" not in " ".join(service.dossier(id_).documents[0].lacks)


def test_the_search_finds_a_grant_by_its_funder_and_its_action_by_its_name(app: Application) -> None:
    id_ = asked(app, funder="Feder", action="Ruches")
    assert [answer.route for answer in app.search.find("feder").results] == [GrantsRoute(id_)]
    assert [answer.entry.title for answer in app.search.find("ruches").results] == ["Ruches", "Ruches 2026"]


def test_a_budget_attached_to_one_request_serves_the_others_until_the_year_ends(app: Application) -> None:
    service = app.service(GrantsService)
    first = asked(app)
    second = asked(app, funder="État")
    service.attach_contents(first, GrantStepKind.REQUEST, GrantDocumentKind.BUDGET, [("Budget.pdf", b"budget")])

    def list_second_dossier_files() -> list[str]:
        return [name for document in service.dossier(second).documents for name, _digest in document.files]

    assert list_second_dossier_files() == ["Budget.pdf"]
    app.store.clock = FixedClock(datetime(2028, 1, 2, tzinfo=UTC))
    assert list_second_dossier_files() == []


def test_a_request_names_the_line_that_has_no_forecast(app: Application) -> None:
    id_ = asked(app)
    spend(app, id_, "Salles", 0, 900, nature="61")
    spend(app, id_, "Salaires", 7700)

    dossier = app.service(GrantsService).dossier(id_)
    assert normalise_spaces(dossier.documents[0].lacks[-1]) == "Montant prévu pour « Salaires », dans le budget"
    assert "Salaires 0 €" not in normalise_spaces(read_dossier_form(app, id_))


def test_a_new_cost_updates_a_proposed_narrative_and_marks_a_typed_one_to_review(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)

    def load_narrative() -> tuple[str, bool]:
        """Return the text of the narrative, and whether it counts as reviewed."""
        dossier = service.dossier(id_)
        return normalise_spaces(dossier.story), any(document.detail == "texte relu" for document in dossier.documents)

    spend(app, id_, "Salaires", 900)
    service.save_answers(SaveGrantAnswers(subsidy_id=id_, answers={"story": service.dossier(id_).story}))

    spend(app, id_, "Salles", 50)
    assert load_narrative() == ("L’action a coûté 950 €.", True)

    service.save_answers(SaveGrantAnswers(subsidy_id=id_, answers={"story": "Six ateliers pour 950 €."}))
    assert load_narrative() == ("Six ateliers pour 950 €.", True)

    spend(app, id_, "Loyer", 5)
    assert load_narrative() == ("Six ateliers pour 950 €.", False)


def test_once_the_report_is_sent_the_ceiling_follows_the_paid_expenses(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 12_000, year_from=2027)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=70))
    spend(app, id_, "Salaires", 15_000, 18_000, year=2027)
    assert [caution.tone for caution in iter_grant_warnings(service.detail(id_))] == ["info"]

    send_report(app, id_)
    # The ceiling is 70 % of the 15 000 paid.
    assert read_warnings(app, id_).startswith("Le montant restant à recevoir est réduit à 10 500 €")


def test_an_annual_report_frozen_before_the_end_of_its_year_is_not_available_for_a_dossier(app: Application) -> None:
    id_ = granted(app, year_from=2027)
    app.reports.freeze(2027)
    (document,) = (
        document
        for document in app.service(GrantsService).dossier(id_).documents
        if document.kind is GrantDocumentKind.ACTIVITY
    )
    assert not document.is_available
    assert normalise_spaces(document.detail) == "rapport à finaliser après le 31 décembre, pour couvrir l’année entière"


def test_millions_of_francs_are_printed_whole_in_the_financial_report(app: Application) -> None:
    change_settings(app, currency="XPF")
    id_ = granted(app, 12_000_000)
    spend(app, id_, "Salaires", 24_000_000, 25_000_000)
    text = normalise_spaces(read_dossier_form(app, id_))
    assert "Total 25 000 000 FCFP 24 000 000 FCFP 96 %" in text
    assert "Salaires 24 000 000 FCFP" in text


def test_an_assembly_votes_the_accounts_of_the_year_that_its_agenda_names(app: Application) -> None:
    add_assembly(app, date(2027, 5, 20))
    with app.store.write("Sample") as unit:
        unit.session.query(MeetingAgendaItem).filter_by(subject=AgendaSubject.ACCOUNTS).one().title = "Comptes 2025"
    with app.store.read() as unit:
        assert [vote.year for vote in load_accounts_votes(unit.session)] == [2025]


def test_the_notice_of_the_republican_contract_is_reused_in_later_requests(app: Application, tmp_path: Path) -> None:
    """Test rule SUB-3."""
    service = app.service(GrantsService)
    service.save_answers(SaveGrantAnswers(subsidy_id=asked(app), answers={"notice": "Affiché le 3 mai"}))
    target = tmp_path / "demande.zip"
    service.save_dossier(asked(app, funder="État"), target)
    assert "Affiché le 3 mai" in extract_pdf_text(ZipFile(target).read("01-demande.pdf"))


def test_a_last_payment_reduced_to_the_ceiling_leaves_nothing_to_refund(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 9000)
    other = granted(app, 2000, funder="Ville")
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=80))
    spend(app, id_, "Salles", 10_000)

    pay(app, id_, 5000)
    assert "réduit à 3 000 €" in read_warnings(app, id_)  # 80 % of 10 000, less the 5 000 received

    pay(app, id_, 3000, kind=GrantStepKind.BALANCE)
    assert read_warnings(app, id_) == read_warnings(app, other) == ""
    assert (
        normalise_spaces(grants_text.format_funder_share(service.detail(id_)))
        == "Région : subvention égale à 80 % du coût (plafond : 80 %)"
    )
    assert "74 · Région 8 000 €" in normalise_spaces(read_dossier_form(app, id_))


def test_a_financial_report_in_francs_has_each_expense_on_one_line(app: Application) -> None:
    change_settings(app, currency="XPF")
    id_ = granted(app)
    spend(app, id_, "Paies", 10_500_000, 12_000_000)
    lines = [normalise_spaces(line) for line in read_dossier_form(app, id_).splitlines()]
    assert "64 · Salaires 12 000 000 FCFP 10 500 000 FCFP 88 % −1 500 000 FCFP · −12,5 %" in lines


def test_a_truncated_pdf_cannot_be_attached(app: Application, tmp_path: Path) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    file = tmp_path / "convention.pdf"
    file.write_bytes(statutes_pdf()[:300])
    with pytest.raises(UserError, match="pas un PDF"):
        service.attach_files(id_, GrantStepKind.REPORT, GrantDocumentKind.CONVENTION, [file])
    assert service.detail(id_).files == ()


def test_an_import_that_brings_nothing_says_why_and_a_partial_one_leaves_the_other_lines_alone(
    app: Application, tmp_path: Path
) -> None:
    service = app.service(GrantsService)
    id_ = granted(app)
    fair = granted(app, action="Salon")
    file = tmp_path / "balance.csv"
    file.write_text("Libellé;Montant\nAffiches;1 200,50", "utf-8")
    service.import_expenses(id_, file)
    for grant_id, message in ((id_, "déjà importées"), (fair, "Affiches")):
        with pytest.raises(UserError, match=message):
            service.import_expenses(grant_id, file)

    file.write_text("Libellé;Montant\nAffiches;5\nStand;9", "utf-8")
    service.import_expenses(fair, file)
    # The line that the import leaves out keeps its amount.
    assert service.detail(id_).actual_cost == Decimal("1200.50")


@pytest.fixture
def grant_with_early_balance(app: Application) -> int:
    """Return a grant of 9 000 whose balance of 3 000 was paid before any advance."""
    id_ = granted(app, 9000)
    spend(app, id_, "Salles", 10_000)
    pay(app, id_, 3000, kind=GrantStepKind.BALANCE)
    return id_


def test_a_balance_paid_before_any_advance_leaves_the_rest_awaited(
    app: Application, grant_with_early_balance: int
) -> None:
    assert row(app, grant_with_early_balance).awaited == 9000 - 3000
    assert "74 · Région 9 000 €" in normalise_spaces(read_dossier_form(app, grant_with_early_balance))


def test_an_advance_paid_after_the_balance_completes_the_funding(
    app: Application, grant_with_early_balance: int
) -> None:
    pay(app, grant_with_early_balance, 6000)

    assert read_warnings(app, grant_with_early_balance) == ""
    assert row(app, grant_with_early_balance).funding == 9000


def test_a_grant_cut_to_its_early_balance_funds_only_that_balance(
    app: Application, grant_with_early_balance: int
) -> None:
    app.service(GrantsService).record_decision(
        RecordGrantDecision(subsidy_id=grant_with_early_balance, done_on=NOTIFIED, granted=Decimal(3000))
    )

    assert read_warnings(app, grant_with_early_balance) == ""
    assert row(app, grant_with_early_balance).funding == 3000


def test_a_balance_below_what_was_left_says_what_is_no_longer_awaited(app: Application) -> None:
    id_ = granted(app, 9000)
    spend(app, id_, "Salles", 10_000)
    notices: list[str] = []
    app.changes.subscribe(lambda changes: notices.extend(changes.notices))

    pay(app, id_, 4000)
    pay(app, id_, 3000, kind=GrantStepKind.BALANCE)
    balance = row(app, id_).step(GrantStepKind.BALANCE)
    pay(app, id_, 2500, kind=GrantStepKind.BALANCE, id=balance.id, transaction_id=balance.transaction_id)

    # What is left is 9 000 - 4 000 - 3 000, then 9 000 - 4 000 - 2 500.
    assert [normalise_spaces(notice).partition(" n’est plus attendu")[0] for notice in notices] == [
        f"Le reste de la subvention ({amount})" for amount in ("2 000,00 €", "2 500,00 €")
    ]


def test_the_page_gives_the_same_ceiling_warning_as_the_dossier(app: Application) -> None:
    service = app.service(GrantsService)
    id_ = granted(app, 12_000, year_from=2027)
    service.record_agreement(RecordGrantAgreement(subsidy_id=id_, done_on=PAID_ON, cap_percent=20))
    spend(app, id_, "Salaires", 58_500, 63_000, year=2027)
    (page,) = iter_funding_warnings(service.detail(id_))
    (dossier,) = list_dossier_warnings(service.dossier(id_))

    # The grant of 12 000 is 300 above 20 % of 58 500.
    assert (
        normalise_spaces(page.text)
        == "D’après les dépenses payées à ce jour, la subvention dépasse son plafond de 300 €"
    )
    assert page.tone == "info"
    assert page.detail == dossier.detail


def test_warnings_of_a_request_follow_the_budget_and_those_of_a_report_the_expenses(app: Application) -> None:
    id_ = granted(app, 9000)
    spend(app, id_, "Salles", 8000, 10_000)
    service = app.service(GrantsService)

    # The grant is below the 10 000 planned, but above the 8 000 paid.
    assert len(list_dossier_warnings(service.dossier(id_, GrantStepKind.REQUEST))) == 0
    assert len(list_dossier_warnings(service.dossier(id_, GrantStepKind.REPORT))) == 1


@pytest.mark.parametrize("target", ["sqlite"], indirect=True)
def test_a_payment_that_looks_like_a_duplicate_is_recorded_only_when_confirmed(app: Application) -> None:
    id_ = granted(app)
    pay(app, id_, 5000)
    pay(app, id_, 5000, done_on=None)
    awaited = row(app, id_).advances[1].id

    same: dict[str, Any]
    for same in ({}, {"id": awaited}, {"transaction_id": book(app, 5000, CategoryKey.GRANTS, date(2026, 5, 20))}):
        with pytest.raises(DuplicatePaymentError, match="Région"):
            pay(app, id_, 5000, **same)

    pay(app, id_, 5000, id=awaited, is_another=True)
    second = row(app, id_).advances[1]
    # Editing the confirmed payment does not ask again.
    pay(app, id_, 5000, id=awaited, transaction_id=second.transaction_id, due_on=PAID_ON)
    pay(app, id_, 5000, done_on=TODAY)
    assert row(app, id_).received == 15_000


def test_a_grant_warns_of_expenses_to_justify_then_of_a_refund_once_reported(app: Application) -> None:
    id_ = granted(app, 4000, year_from=2027)
    pay(app, id_, 1500)
    spend(app, id_, "Étude", 900, year=2027)

    # Of the 4 000 granted, only 900 are spent.
    detail = app.service(GrantsService).detail(id_)
    assert read_warnings(app, id_).startswith("Il reste 3 100 € de dépenses à justifier auprès du financeur")
    assert detail.expected_balance == 4000 - 1500
    assert grants_text.format_funder_share(detail) == ""

    send_report(app, id_)
    assert read_warnings(app, id_).startswith("Vous risquez de devoir rembourser 600 €")  # 1 500 received - 900 spent
    assert "Vos comptes prévoient toujours de recevoir toute la subvention (4 000 €)" in read_warnings(app, id_)
