"""Test headcounts declared after the call: recording, importing and requesting them, and correcting the dues."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.db.change_feed import Changes
from secretariat.features.dues.commands import (
    AddDueLines,
    AdjustDue,
    AdjustDuesToHeadcounts,
    CloseCampaign,
    RecordHeadcounts,
    RecordPayment,
)
from secretariat.features.dues.importing.headcount_spreadsheet import NoHeadcountsError
from secretariat.features.dues.rows.headcounts import DueHeadcountRow
from secretariat.features.dues.rules.headcount_corrections import CORRECTION, REQUEST, HeadcountOutcome
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.dues.service.campaigns import YearClosedError
from secretariat.features.dues.service.declared_headcounts import CallsChangedError
from secretariat.features.invoices.commands import IssueInvoices
from secretariat.features.invoices.service import InvoicesService
from secretariat.features.ledger.rules.invoice_tax import Taxation
from secretariat.features.ledger.rules.kinds import AdjustmentKind
from secretariat.features.members.commands import SetHeadcount
from secretariat.features.members.models import Headcount
from secretariat.importing.proposal import UnclearColumnsError
from tests.helpers.pdf.pdf_samples import flat
from tests.helpers.services.dues_letters_sample import addressee, create_debtors, read_letter_texts, record_sent_letter
from tests.helpers.services.dues_sample import add_member, build_dues_call, prepare_with_dues
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Create the sample: Brume has 12 employees (600 €), Caillou 9 (300 €), Nacelle 51 (1 200 €)."""
    return prepare_with_dues(app)


def declare_headcount(app: Application, party_id: int, count: int) -> DueHeadcountRow:
    app.dues.record_headcounts(RecordHeadcounts(counts={party_id: count}))
    return get_headcount_row(app, party_id)


def get_headcount_row(app: Application, party_id: int) -> DueHeadcountRow:
    return next(row for row in app.dues.headcount_detail().rows if row.id == party_id)


def build_correction(app: Application, *rows: DueHeadcountRow) -> AdjustDuesToHeadcounts:
    """Build the command that corrects the given rows, or by default every row to correct."""
    rows = rows or app.dues.headcount_detail().to_correct
    return AdjustDuesToHeadcounts(changes={row.due_id: row.change for row in rows})


def pay(app: Application, party_id: int, amount: int) -> None:
    app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=date(2027, 2, 1), amount=Decimal(amount)))


def test_an_unchanged_headcount_is_distinguished_from_no_answer(app: Application, members: dict[str, int]) -> None:
    assert_undoable(app, lambda: declare_headcount(app, members["Brume"], 12))
    assert [row.outcome for row in app.dues.headcount_detail().rows] == [
        HeadcountOutcome.SAME,
        HeadcountOutcome.SILENT,
        HeadcountOutcome.SILENT,
    ]
    assert app.members.member(members["Brume"]).headcounts[0].counted_on == date(2027, 1, 1)
    tally = app.dues.headcount_tally()
    assert (tally.asked_count, tally.silent_count, tally.to_correct.count) == (3, 2, 0)


def test_a_declared_headcount_counts_even_if_a_later_one_was_known(app: Application, members: dict[str, int]) -> None:
    app.members.set_headcount(SetHeadcount(party_id=members["Brume"], count=13, counted_on=date(2027, 4, 1)))
    assert declare_headcount(app, members["Brume"], 30).declared == 30


def test_a_negative_headcount_is_refused() -> None:
    with pytest.raises(ValidationError):
        RecordHeadcounts(counts={1: -1})


def test_a_new_bracket_gives_a_notice_when_typed_on_the_record_but_not_when_declared_for_the_campaign(
    app: Application, members: dict[str, int]
) -> None:
    changes_seen: list[Changes] = []
    app.changes.subscribe(changes_seen.append)

    app.members.set_headcount(SetHeadcount(party_id=members["Brume"], count=60, counted_on=app.today))
    assert "2027 change de tranche : 1 200,00 € au lieu de 600,00 €." in flat(" ".join(changes_seen[-1].notices))
    assert app.dues.headcount_tally().to_correct.amount == 600

    declare_headcount(app, members["Caillou"], 30)
    assert not changes_seen[-1].notices


def test_all_dues_are_corrected_in_one_step_without_changing_past_figures(
    app: Application, members: dict[str, int]
) -> None:
    pay(app, members["Caillou"], 300)
    pay(app, members["Nacelle"], 1200)
    counts = {members["Brume"]: 60, members["Caillou"]: 10, members["Nacelle"]: 50}
    app.dues.record_headcounts(RecordHeadcounts(counts=counts))

    detail = app.dues.headcount_detail()
    yesterday = app.today - timedelta(days=1)
    assert [(row.outcome, row.change) for row in detail.rows] == [
        (HeadcountOutcome.AMEND, 600),
        (HeadcountOutcome.COMPLEMENT, 300),
        (HeadcountOutcome.CREDIT, -300),
    ]

    before = app.dues.campaign_detail(on=yesterday).figures
    assert_undoable(app, lambda: app.dues.correct_calls(build_correction(app)))
    after = app.dues.campaign_detail()
    assert [(row.reference[-1], row.bracket, row.headcount, row.called, row.balance) for row in after.rows] == [
        ("1", "51+", 60, 1200, 1200),
        ("2", "10-25", 10, 600, 300),
        ("3", "26-50", 50, 900, 0),
    ]

    assert after.figures.called.amount == detail.called + 600
    assert app.dues.payment_draft(members["Nacelle"]).credit == 300
    assert app.dues.campaign_detail(on=yesterday).figures == before
    assert [(row.outcome, row.known) for row in app.dues.headcount_detail().rows] == [
        (HeadcountOutcome.CORRECTED, 12),
        (HeadcountOutcome.CORRECTED, 9),
        (HeadcountOutcome.CORRECTED, 51),
    ]


def test_a_member_who_had_paid_has_thirty_days_to_pay_a_complement(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Caillou"], 300)
    pay(app, members["Brume"], 100)
    app.dues.correct_calls(
        build_correction(
            app, declare_headcount(app, members["Caillou"], 10), declare_headcount(app, members["Brume"], 30)
        )
    )

    term = app.today + timedelta(days=30)
    assert app.dues.dues_status(members["Caillou"], term).is_up_to_date
    assert app.dues.dues_status(members["Caillou"], term + timedelta(days=1)).standing is DuesStatus.LATE

    # Brume was already late: only the 500 left of its first amount are overdue.
    assert app.dues.member_dues(members["Brume"])[0].overdue == 500


def test_a_correction_is_refused_if_the_amounts_changed_since_they_were_shown(
    app: Application, members: dict[str, int]
) -> None:
    shown = build_correction(
        app, declare_headcount(app, members["Brume"], 30), declare_headcount(app, members["Caillou"], 10)
    )
    declare_headcount(app, members["Brume"], 60)
    with pytest.raises(CallsChangedError):
        app.dues.correct_calls(shown)
    assert app.dues.campaign_detail().figures.called.amount == 600 + 300 + 1200


def test_a_correction_cannot_be_applied_twice(app: Application, members: dict[str, int]) -> None:
    declare_headcount(app, members["Brume"], 60)
    declare_headcount(app, members["Caillou"], 10)
    shown = build_correction(app)
    app.dues.correct_calls(shown)
    with pytest.raises(CallsChangedError):
        app.dues.correct_calls(shown)


def test_a_correction_cannot_be_undone_once_one_of_its_dues_is_paid(app: Application, members: dict[str, int]) -> None:
    app.dues.correct_calls(build_correction(app, declare_headcount(app, members["Brume"], 30)))
    entry = app.history(limit=1)[0]
    assert flat(entry.label) == "Cotisation d’Atelier Brume corrigée (différence : +300,00 €)"

    pay(app, members["Brume"], 900)
    with pytest.raises(UserError):
        app.undo(entry.id)


def test_correcting_a_due_up_and_back_down_recomputes_its_vat(app: Application, members: dict[str, int]) -> None:
    (due,) = app.dues.member_dues(members["Brume"])
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))
    for count, amount in ((60, 1200 + 240), (12, 600 + 120)):  # the bracket's amount and its VAT
        app.dues.correct_calls(build_correction(app, declare_headcount(app, members["Brume"], count)))
        assert app.dues.member_dues(members["Brume"])[0].called == amount


def test_a_due_changed_by_hand_is_corrected_only_when_chosen_individually(
    app: Application, members: dict[str, int]
) -> None:
    (due,) = app.dues.member_dues(members["Brume"])
    app.dues.adjust_due(AdjustDue(id=due.id, version=due.version, amount=Decimal(500), reason="Geste"))
    row = declare_headcount(app, members["Brume"], 30)
    assert row.outcome == HeadcountOutcome.BY_HAND
    assert app.dues.headcount_detail().to_correct == ()

    app.dues.correct_calls(build_correction(app, row))

    # The difference between the brackets, 300, is added to the amount set by hand.
    assert app.dues.member_dues(members["Brume"])[0].called == 800


def test_an_invoiced_due_is_shown_and_not_corrected(app: Application) -> None:
    party_id = create_debtors(app)["Écume"]
    app.service(InvoicesService).issue_invoices(
        IssueInvoices(due_ids=(app.dues.member_dues(party_id)[0].id,), taxation=Taxation.OUTSIDE)
    )
    row = declare_headcount(app, party_id, 30)
    assert row.outcome is HeadcountOutcome.INVOICED
    with pytest.raises(CallsChangedError):
        app.dues.correct_calls(build_correction(app, row))


def test_in_a_closed_year_a_headcount_serves_for_the_next_call(app: Application, members: dict[str, int]) -> None:
    campaign = app.dues.campaign_detail().campaigns[0]
    app.dues.close_campaign(CloseCampaign(id=campaign.id, version=campaign.version))
    row = declare_headcount(app, members["Brume"], 30)
    assert row.outcome is HeadcountOutcome.NEXT_CALL
    with pytest.raises(YearClosedError):
        app.dues.correct_calls(build_correction(app, row))

    app.dues.call_dues(build_dues_call(campaign.scale_id, year=2028, called_on=app.today))
    assert app.dues.member_dues(members["Brume"])[0].called == 900


def test_a_headcount_file_gives_the_certain_answers_and_reports_the_other_lines(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    add_member(app, "Jumelle")
    add_member(app, "Jumelle")  # a namesake, which makes the name ambiguous
    file = tmp_path / "a.csv"
    file.write_text(
        "N° adhérent;Nom;Effectif\n;atelier brume;30\n2;;10 salariés\n;Jumelle;4\n;Inconnue;5\n0001;Nacelle;6\n"
        ";Nacelle;beaucoup\n;Doyenne;1\n;Doyenne;2\n;Nacelle;\n",
        encoding="utf-8",
    )

    answers = app.dues.read_headcount_file(file)
    assert answers.counts == {members["Brume"]: 30, members["Caillou"]: 10}
    assert answers.format_report().replace("\u00a0", " ") == (
        "2 effectifs enregistrés. 6 lignes ne sont pas importées. Plusieurs adhérents correspondent à : Jumelle. "
        "Introuvable parmi les adhérents : Inconnue. Le numéro d’adhérent ne correspond pas au nom : Nacelle. "
        "Le nombre de salariés n’est pas un nombre entier pour : Nacelle · beaucoup. "
        "Nombre de salariés non indiqué : Nacelle. "
        "Deux nombres de salariés différents sont indiqués pour : Doyenne."
    )
    assert [(row.name, row.declared) for row in answers.unknown] == [
        ("Jumelle", 4),
        ("Inconnue", 5),
        ("Nacelle", 6),
        ("Nacelle · beaucoup", None),
        ("Doyenne", 1),
        ("Doyenne", 2),
    ]


@pytest.mark.parametrize(
    ("content", "counts"),
    [
        pytest.param("Nacelle;40\n0001;14\n", {"Nacelle": 40, "Brume": 14}, id="no headers"),
        pytest.param(
            "Horodateur;Votre entreprise;Combien de salariés ?\n01/02/2027;Nacelle;41\n",
            {"Nacelle": 41},
            id="questions of a form",
        ),
    ],
)
def test_a_headcount_file_is_read_without_the_usual_headers(
    app: Application, members: dict[str, int], tmp_path: Path, content: str, counts: dict[str, int]
) -> None:
    file = tmp_path / "a.csv"
    file.write_text(content, encoding="utf-8")
    assert app.dues.read_headcount_file(file).counts == {members[name]: count for name, count in counts.items()}


@pytest.mark.parametrize(
    ("content", "error_type"),
    [
        pytest.param("Nom;Ville\nNacelle;Niort\n", UnclearColumnsError, id="no column of headcounts"),
        pytest.param("Ville;Code postal;Effectif\nNiort;79000;3\n", UnclearColumnsError, id="no column of members"),
        pytest.param("Nom;Effectif\nNacelle;\n", NoHeadcountsError, id="empty column of headcounts"),
    ],
)
def test_a_file_without_headcounts_or_clear_columns_is_refused(
    app: Application, tmp_path: Path, content: str, error_type: type[Exception]
) -> None:
    file = tmp_path / "a.csv"
    file.write_text(content, encoding="utf-8")
    with pytest.raises(error_type):
        app.dues.read_headcount_file(file)


def test_headcounts_are_read_from_the_columns_that_the_user_chooses(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    file = tmp_path / "a.csv"
    file.write_text("Boîte;Ville;Têtes;Effectif\nNacelle;Niort;7;3\n", encoding="utf-8")

    # A column is chosen by its header or by its number.
    answers = app.dues.read_headcount_file(file, pointed={"boite": "name", "3": "Effectif"})
    assert answers.counts == {members["Nacelle"]: 7}


def test_a_member_who_did_not_answer_is_asked_again_unless_asked_recently(app: Application) -> None:
    members = create_debtors(app)
    with app.store.write("Sample") as unit:
        for headcount in unit.session.query(Headcount).all():
            headcount.counted_on = date(2026, 1, 1)
    campaign_id = app.dues.campaign_detail().campaigns[0].id
    record_sent_letter(
        app, members["Nuage"], date(2027, 5, 30), kind=REQUEST, about_table="campaign", about_id=campaign_id
    )

    # Awa is a person, and Nuage was asked two days ago.
    letters = app.dues_letters.prepare_headcount_requests()
    assert members["Awa"] not in {addressee.party_id for addressee in letters.addressees}
    assert addressee(letters, members["Nuage"]).exclusion_reason is not None
    for text in read_letter_texts(letters, members["Horizon"]):
        assert "votre effectif au 1er janvier 2027, même s’il n’a pas changé" in text
        assert "salariés au 1er janvier 2027" in text

    # Once it has answered, Horizon is no longer asked.
    declare_headcount(app, members["Horizon"], 12)
    assert members["Horizon"] not in {
        addressee.party_id for addressee in app.dues_letters.prepare_headcount_requests().addressees
    }


def test_the_correction_letter_states_both_amounts_and_what_happens_to_the_difference(app: Application) -> None:
    members = create_debtors(app)
    grown = members["Horizon"]
    shrunk = members["Écume"]
    pay(app, grown, 1200)
    pay(app, shrunk, 600)
    app.dues.correct_calls(build_correction(app, declare_headcount(app, grown, 30), declare_headcount(app, shrunk, 3)))

    letters = app.dues_letters.prepare_corrections()
    for text in read_letter_texts(letters, grown):
        assert "est donc de 900,00 €, au lieu de 600,00 €" in text
        assert "Il reste 300,00 € à régler, au plus tard le 1er juillet 2027." in text
    for text in read_letter_texts(letters, shrunk):
        assert "Il ne reste rien à régler. Vous avez versé 300,00 € de trop" in text
        assert "IBAN" not in text

    # A member who was sent the letter is left out of the next mailing.
    record_sent_letter(app, grown, date(2027, 6, 2), kind=CORRECTION, about_table="campaign", about_id=letters.about_id)
    assert [
        addressee.party_id
        for addressee in app.dues_letters.prepare_corrections().addressees
        if addressee.exclusion_reason is None
    ] == [shrunk]


def raise_by_headcount(app: Application, _due_id: int, _version: int) -> None:
    app.dues.correct_calls(build_correction(app))


def raise_by_amount(app: Application, due_id: int, version: int) -> None:
    app.dues.adjust_due(AdjustDue(id=due_id, version=version, reason="Effectif", amount=Decimal(600)))


def raise_by_line(app: Application, due_id: int, version: int) -> None:
    amounts = {AdjustmentKind.COMPLEMENT: Decimal(300)}
    app.dues.add_due_lines(AddDueLines(id=due_id, version=version, reason="Effectif", amounts=amounts))


@pytest.mark.parametrize("raise_due", [raise_by_headcount, raise_by_amount, raise_by_line])
def test_a_credit_pays_any_increase_of_a_due(
    app: Application, members: dict[str, int], raise_due: Callable[[Application, int, int], None]
) -> None:
    paid = RecordPayment(party_id=members["Caillou"], paid_on=date(2027, 2, 1), amount=Decimal(610), keep_credit=True)
    app.dues.record_payment(paid)
    row = declare_headcount(app, members["Caillou"], 12)
    (due,) = (due for due in app.dues.campaign_detail().rows if due.id == row.due_id)

    assert_undoable(app, lambda: raise_due(app, due.id, due.version))
    assert due.id not in [debt.id for debt in app.dues.debts()]
    assert app.dues.payments()[0].credit == 610 - 600


def test_reminders_warn_that_no_call_was_sent(app: Application, members: dict[str, int]) -> None:
    assert app.dues_letters.prepare_reminders().subtitle.startswith("Aucun appel de cotisation 2027")


def test_a_name_is_recognised_despite_legal_form_and_punctuation_if_one_member_fits(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    steel, wood, exact, _other = (
        add_member(app, name) for name in ("Acier Loire SAS", "Bois & Cie", "Delta SA", "Delta SARL")
    )
    file = tmp_path / "a.csv"
    file.write_text(
        "Nom;Effectif\nAcier Loire;45\nBois et Cie;12\nAtelier/Brume;3\nDelta SA;7\nDelta;8\n", encoding="utf-8"
    )

    answers = app.dues.read_headcount_file(file)
    assert answers.counts == {steel: 45, wood: 12, members["Brume"]: 3, exact: 7}
    assert [row.name for row in answers.unknown] == ["Delta"]
