"""Test importing a list's dues columns as payments: after one question, once, and only for what is owed."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.dues.rules.rates import Rate
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.rows import ImportReport
from tests.helpers import member_imports
from tests.helpers.services.dues_sample import prepare_with_dues
from tests.helpers.services.import_files import create_association, csv_file
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.gate

NAMES = ("Atelier Brume", "Caillou & Fils", "Nacelle")  # 600, 300 and 1 200 € are called from them
# The meanings of the columns that wait, by the titles of their list.
ANSWERS = {
    "Cotisation;Date de règlement": {"Cotisation": "amount_due"},
    "Montant;Réglé le;Mode de règlement": {"Montant": "amount_due"},
    "Montant;Statut du paiement": {"Montant": "amount_due"},
    "Payé;Montant": {"Montant": "amount_due"},
    "Date limite de paiement;Montant": {"Montant": "amount_due"},
    "Cotisation 2027;Chèque;Espèces": {"Cotisation 2027": "amount_due", "Chèque": "paid_mark", "Espèces": "paid_mark"},
    "Cotisation 2027;Mode": {"Cotisation 2027": "amount_due", "Mode": "paid_mark"},
    **{
        title: {title: "information"}
        for title in ("Reste à payer", "Solde", "Don", "Cotisation non réglée", "Licence payée")
    },
}


def import_list(app: Application, path: Path, *, answer: bool | None = True) -> ImportReport:
    return member_imports.import_file(app, path, answer_columns(app, path), records_dues=answer)


def answer_columns(app: Application, path: Path) -> dict[str, str]:
    """Answer the questions on columns truthfully: a bare amount was paid, unless ``ANSWERS`` says otherwise."""
    headers = app.imports.read_source(path).table.headers
    if answers := ANSWERS.get(";".join(headers[1:])):
        return answers
    columns = member_imports.import_file(app, path, dry_run=True).open_columns
    return {str(column.position + 1): "payment" for column in columns}


def write_list(tmp_path: Path, headers: str, *lines: str, names: tuple[str, ...] = NAMES) -> Path:
    """Write a member CSV with extra columns, given as semicolon-separated strings."""
    rows = [(name, *line.split(";")) for name, line in zip(names, lines, strict=True)]
    return csv_file(tmp_path / "liste.csv", [("Société", *headers.split(";")), *rows])


def get_paid_by_name(app: Application) -> dict[str, Decimal]:
    """Return the non-zero amounts paid for 2027 by member name."""
    return {row.name: row.paid for row in app.dues.campaign_detail(2027).rows if row.paid}


def read_payment_question(app: Application, path: Path) -> str:
    """Return the question about recording payments that a dry run asks, or an empty string."""
    return member_imports.import_file(app, path, answer_columns(app, path), dry_run=True).question


# Each case gives the headers, the cells of the three members in ``NAMES``, and the amounts that they have then paid.
PAYMENT_LISTS = {
    "an amount of a year that was called": ("Cotisation 2027", ["600", "", "1200,00 €"], "600 0 1200"),
    "yes and no": ("Payé", ["oui", "non", "x"], "600 0 1200"),
    "up to date": ("À jour", ["Oui", "Non", "Oui"], "600 0 1200"),
    "a partial payment": ("Montant réglé", ["200", "0", "1200"], "200 0 1200"),
    "an amount due and a payment date": (
        "Cotisation;Date de règlement",
        ["600;12/01/2027", "300;", "1200;mars 2027"],
        "600 0 1200",
    ),
    "an amount due and a paid column": (
        "Cotisation 2027;Payé",
        ["600;oui", "300;non", "1200;"],
        "600 0 0",
    ),
    "remarks in the paid column": (
        "Cotisation 2027;Payé",
        ["600;chq 12/01", "300;relancé", "1200;50 € acompte"],
        "600 0 50",
    ),
    "remarks beside a day": (
        "Cotisation 2027;Payé;Date paiement",
        ["600;oui;12/01/2027", "300;oui (chèque rejeté);12/01/2027", "1200;acompte;12/01/2027"],
        "600 0 0",
    ),
    "remarks alone": ("Cotisation 2027", ["payé le 12/01", "doit 300", "chq 4587123"], "600 0 1200"),
    "usual methods and one payment date": (
        "Montant;Réglé le;Mode de règlement",
        ["600;12/01/2027;chèque", "300;;virement", "1200;;"],
        "600 0 0",
    ),
    "an empty balance beside a zero balance": ("Cotisation;Reste à payer", ["600;0", "300;", "1200;1200"], "600 0 0"),
    "a journal of all that came in": (
        "Montant payé;Objet",
        ["200;Cotisation 2027 1/3", "45;Repas de gala", "1200;Cotisation 2026"],
        "200 0 0",
    ),
    "cheques one by one": ("Cotisation 2027;1er chèque;2e chèque", ["600;300;300", "300;100;", "1200;;"], "600 100 0"),
    "a remark that it is owed": ("Cotisation 2027;Remarque", ["600;", "300;pas encore payé", "1200;CA"], "600 0 1200"),
    "a rate of another year": ("Tarif;Montant payé", ["Adhésion 2027;600", "Adhésion 2028;300", ";"], "600 0 0"),
    "a point for the thousands": ("Montant payé", ["600.00000000", "", "1.200"], "600 0 1200"),
    "ranks, dashes": ("Cotisation;1er versement;2ème versement", ["600;300;300", "300;100;-", "1200;;"], "600 100 0"),
    "a tick for the means": ("Cotisation 2027;Chèque;Espèces", ["600;x;", "300;;x", "1200;;"], "600 300 0"),
    "a means, or none": ("Cotisation 2027;Mode", ["600;chèque", "300;Pass’Sport", "1200;"], "600 300 0"),
    "the number of a cheque": ("Cotisation 2027;N° chèque", ["200;0012345", ";", "1200;4587123"], "200 0 1200"),
    "numbered cheques": ("Cotisation;Chèque n°1;Chèque n°2", ["600;200;400", "300;100;", "1200;;"], "600 100 0"),
    "yes, and how": ("Payé;Date paiement", ["oui (espèces);sept", "payé par chèque;", "soldé;"], "600 300 1200"),
    "a gift among the orders": ("Tarif;Montant payé", ["Senior;600", "Don libre;10", ";"], "600 0 0"),
    "remarks and a method": ("Cotisation 2027;Payé", ["600;chèque impayé", "300;virement", "1200;"], "0 300 0"),
    "a paid column before each year": (
        "Payé;Cotisation 2026;Payé;Cotisation 2027",
        ["oui;600;non;600", "non;300;oui;300", ";;;"],
        "0 300 0",
    ),
    "years of two figures": ("Cotis 26;Cotis 27", ["600;", ";300", "1200;"], "0 300 0"),
    "the running year behind an earlier one": ("Cotisation 2026;Cotisation", ["600;", ";300", "1200;"], "0 300 0"),
    "amounts in words": ("Cotisation 2027;Payé", ["600;oui", "exonéré;oui", ";non"], "600 0 0"),
    "words among amounts": ("Cotisation 2027", ["600", "payé", "12/01/2027"], "600 300 1200"),
    "instalments": ("Versement 1;Versement 2", ["200;400", "100;", ";"], "600 100 0"),
    "what is left to pay": ("Cotisation;Reste à payer", ["600;0", "300;300", "1200;200"], "600 0 1000"),
    "a payment that failed": ("Montant;Statut du paiement", ["600;Validé", "300;Refusé", "1200;Remboursé"], "600 0 0"),
    "something else that was paid": ("Cotisation 2027;Repas payé", ["600;non", ";oui", "1200;oui"], "600 0 1200"),
    "the year of each line": ("Année;Payé", ["2027;oui", "2026;oui", "2027;oui"], "600 0 1200"),
    "one column for each year": ("2026;2027", ["x;x", "x;", ";x"], "600 0 1200"),
    "the year in a column of its own": (
        "Dernière cotisation;Montant",
        ["2027;600", "2026;300", "2027;1200"],
        "600 0 1200",
    ),
}


@pytest.mark.parametrize("name", PAYMENT_LISTS)
def test_payments_stated_in_a_list_are_recorded_once(app: Application, tmp_path: Path, name: str) -> None:
    prepare_with_dues(app)
    headers, lines, expected = PAYMENT_LISTS[name]
    path = write_list(tmp_path, headers, *lines)
    assert "2027" in read_payment_question(app, path)

    import_list(app, path)
    amounts = dict(zip(NAMES, map(Decimal, expected.split()), strict=True))
    assert get_paid_by_name(app) == {member: amount for member, amount in amounts.items() if amount}
    assert f"paiements\u00a0: {len(app.dues.payments())}" in app.history()[0].label

    assert read_payment_question(app, path) == "", "nothing is left to record"
    before = app.dues.payments()
    import_list(app, path)
    assert app.dues.payments() == before


@pytest.mark.parametrize(
    ("headers", "cells"),
    [
        ("Montant dû;Montant payé;Mode de paiement;N° chèque;Date de paiement", "600;200;Chèque;1003;12/01/2027"),
        ("Montant payé;Mode de paiement;Numéro de chèque", "200;Chèque;1003"),
        ("Montant payé;Chèque n°", "200;1003"),
        ("Cotisation 2027;N° chèque", "200;1003"),
    ],
)
def test_a_short_cheque_number_is_kept_if_its_column_is_titled_so(
    app: Application, tmp_path: Path, headers: str, cells: str
) -> None:
    prepare_with_dues(app)
    import_list(app, write_list(tmp_path, headers, cells, names=NAMES[:1]))

    (payment,) = app.dues.payments()
    assert (payment.amount, payment.method, payment.cheque_number) == (200, PaymentMethod.CHEQUE, "1003")


@pytest.mark.parametrize(
    ("headers", "cells"),
    [
        ("Reste à payer", "300"),
        ("Solde", "300"),
        ("Don", "300"),
        ("N° de chèque", "300"),
        ("À jour jusqu'au", "31/12/2027"),
        ("Mode de paiement", "chèque"),
        ("Tarif", "réduit"),
    ],
)
def test_a_money_column_that_is_not_a_dues_payment_stays_on_the_record(
    app: Application, tmp_path: Path, headers: str, cells: str
) -> None:
    prepare_with_dues(app)
    path = write_list(tmp_path, headers, cells, cells, cells)
    assert read_payment_question(app, path) == ""

    import_list(app, path)
    assert get_paid_by_name(app) == {}
    row = next(row for row in app.overview.rows() if row.name == "Nacelle")
    assert app.members.member(row.id).extra == {headers: cells}


@pytest.mark.parametrize(
    ("headers", "cells"),
    [
        ("Non payé", "x"),
        ("Cotisation non réglée", "300"),
        ("Cotisation à payer", "300"),
        ("Cotisation due", "300"),
        ("Montant à régler", "300"),
        ("Tarif", "300"),
        ("Règlement intérieur signé", "oui"),
        ("Repas AG payé", "oui"),
        ("Paiement en 3 fois", "oui"),
        ("Licence payée", "45"),
        ("Date limite de paiement;Montant", "04/01/2027;300"),
        ("Cotisation;Impayé", "300;x"),
        ("Cotisation;Statut du paiement", "300;payment-failed"),
    ],
)
def test_columns_of_debts_or_of_other_purchases_record_no_payment(
    app: Application, tmp_path: Path, headers: str, cells: str
) -> None:
    prepare_with_dues(app)
    path = write_list(tmp_path, headers, cells, cells, cells)
    assert read_payment_question(app, path) == ""
    import_list(app, path)
    assert get_paid_by_name(app) == {}


def test_the_year_in_the_title_of_a_list_is_the_one_that_was_paid(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    rows = [("Société", "Ville", "Payé"), *((name, "", "oui") for name in NAMES)]
    import_list(app, csv_file(tmp_path / "a.csv", rows, above="Adhérents 2026\r\n"))
    assert get_paid_by_name(app) == {}

    # The date of an update is no title year.
    import_list(app, csv_file(tmp_path / "b.csv", rows, above="Mise à jour le 12/12/2026\r\n"))
    assert len(get_paid_by_name(app)) == 3


def test_two_lines_of_one_member_add_up_if_their_dates_differ(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    lines = ("200;04/01/2027", "100;05/01/2027", "100;05/01/2027")
    path = write_list(tmp_path, "Montant réglé;Payé le", *lines, names=("Nacelle",) * 3)
    assert "300,00" in member_imports.preview(app, app.imports.read_source(path)).payments.detail

    import_list(app, path)
    assert get_paid_by_name(app) == {"Nacelle": Decimal(300)}

    # A second import adds nothing.
    import_list(app, path)
    assert get_paid_by_name(app) == {"Nacelle": Decimal(300)}


def test_payments_are_recorded_before_any_call(app: Application, tmp_path: Path) -> None:
    InitialSetup(
        association=CreateAssociation(name="Les Amis"), rates=(Rate(name="Adhérent", amount=Decimal(30)),)
    ).perform(app)
    import_list(app, write_list(tmp_path, "Payé", "oui", "non", "oui"))
    assert {payment.name: payment.amount for payment in app.dues.payments()} == {"Atelier Brume": 30, "Nacelle": 30}
    assert not app.dues.debts()


def test_payments_are_reported_as_not_imported_when_there_is_no_scale(app: Application, tmp_path: Path) -> None:
    report = import_list(create_association(app), write_list(tmp_path, "Payé", "oui", "non", "oui"))
    assert any("ne sont pas importés" in text for text in report.problems())


def test_no_payment_is_recorded_unless_the_user_agrees(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    path = write_list(tmp_path, "Payé", "oui", "non", "oui")
    for answer in (None, False):
        import_list(app, path, answer=answer)
        assert get_paid_by_name(app) == {}
    assert {row.name for row in app.overview.rows()} >= set(NAMES)


def test_undoing_an_import_removes_its_payments_and_frees_their_numbers(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    names = ("Atelier Brume", "Caillou & Fils", "Une nouvelle")
    path = write_list(tmp_path, "Effectif;Payé", "12;oui", "9;non", "8;oui", names=names)
    assert_undoable(app, lambda: import_list(app, path))

    app.undo()
    assert get_paid_by_name(app) == {}

    import_list(app, path)
    assert {row.number for row in app.dues.payments()} == {"PAI-2027-0001", "PAI-2027-0002"}


def test_a_new_member_who_paid_is_called_and_has_paid(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    rows = [("Société", "Effectif", "Cotisation 2027"), ("Une nouvelle", "8", "300")]
    import_list(app, csv_file(tmp_path / "a.csv", rows))
    (row,) = (row for row in app.dues.campaign_detail(2027).rows if row.name == "Une nouvelle")
    assert (row.called, row.paid) == (Decimal(300), Decimal(300))


def test_payments_of_a_year_that_was_never_called_only_stay_on_the_record(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    path = write_list(tmp_path, "Cotisation 2024", "600", "300", "1200")
    assert read_payment_question(app, path) == ""
    report = import_list(app, path)
    assert any("Cotisation 2024" in text for text in report.problems())
    assert [(amount.line, amount.amount) for amount in report.left_out] == [(2, 600), (3, 300), (4, 1200)]
    assert app.dues.payments() == ()
    row = next(row for row in app.overview.rows() if row.name == "Nacelle")
    assert app.members.member(row.id).extra == {"Cotisation 2024": "1200"}


def test_an_overpayment_is_kept_as_credit_with_a_warning(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    report = import_list(app, write_list(tmp_path, "Montant réglé", "650", "300", "1200"))
    assert get_paid_by_name(app)["Atelier Brume"] == 600
    assert sorted(payment.amount for payment in app.dues.payments()) == [300, 650, 1200]
    assert "avance" in report.lines[0].warnings[0]


def test_a_payment_that_somebody_recorded_or_cancelled_by_hand_stays_as_it_is(app: Application, tmp_path: Path) -> None:
    ids = prepare_with_dues(app)
    by_hand = RecordPayment(party_id=ids["Brume"], paid_on=date(2027, 1, 4), amount=Decimal(200))
    app.dues.record_payment(by_hand)
    path = write_list(tmp_path, "Cotisation 2027;Mode de paiement", "600;CB", ";", "1200;Espèces")

    import_list(app, path)
    assert sorted((row.amount, row.method) for row in app.dues.payments()) == [
        (200, PaymentMethod.TRANSFER),
        (400, PaymentMethod.CARD),
        (1200, PaymentMethod.CASH),
    ]

    wrong = next(row for row in app.dues.payments() if row.amount == 1200)
    app.dues.cancel_payment(CancelPayment(id=wrong.id, version=wrong.version, reason="Chèque impayé"))
    report = import_list(app, path)
    assert get_paid_by_name(app) == {"Atelier Brume": Decimal(600)}
    assert "annulé" in report.lines[2].summary


def test_a_cell_with_a_cheque_and_a_date_is_recorded_and_an_unclear_cell_gives_a_warning(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)
    report = import_list(app, write_list(tmp_path, "Cotisation 2027;Payé", "600;chq 12/01", "300;moitié", "1200;non"))
    assert [(row.paid_on, row.method) for row in app.dues.payments()] == [(date(2027, 1, 12), PaymentMethod.CHEQUE)]
    assert "moitié" in report.lines[1].warnings[0]


def test_two_payments_of_one_day_add_up_and_dates_follow_the_format_of_the_list(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)

    # The dates have the month first. The third line repeats the second, and does not count.
    lines = ("100;01/13/2027", "200;01/13/2027", "200;01/13/2027", "300;01/02/2027")
    import_list(app, write_list(tmp_path, "Montant payé;Payé le", *lines, names=(*[NAMES[0]] * 3, NAMES[1])))
    assert sorted((row.paid_on.day, row.amount) for row in app.dues.payments()) == [(2, 300), (13, 300)]


@pytest.mark.parametrize("headers", ["Payé;Mode;Date paiement", "Payé;Mode de règlement;Date"])
def test_the_method_and_date_come_from_the_list_and_an_unreadable_date_gives_a_warning(
    app: Application, tmp_path: Path, headers: str
) -> None:
    prepare_with_dues(app)
    path = write_list(
        tmp_path, headers, "oui;chèque n°1234567;12/01", "oui;espèces;13/01/2027", "oui;Pass’Sport;bientôt"
    )
    assert member_imports.preview(app, app.imports.read_source(path)).payments.has_undated

    report = import_list(app, path)
    rows = sorted(app.dues.payments(), key=lambda row: row.name)
    assert [(row.method, row.cheque_number) for row in rows] == [
        (PaymentMethod.CHEQUE, "1234567"),
        (PaymentMethod.CASH, ""),
        (PaymentMethod.VOUCHER, ""),
    ]
    assert [row.paid_on for row in rows[:2]] == [date(2027, 1, 12), date(2027, 1, 13)]
    assert "12/01/2027 par chèque" in report.lines[0].differences[-1].after
    assert "bientôt" in report.lines[2].warnings[0]


def test_a_list_with_no_recognised_payment_gives_a_note(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    report = import_list(app, write_list(tmp_path, "Cotisation 2027;Payé", "600;relancé", "300;à voir", "1200;non"))
    assert any(note.startswith("Aucun paiement n’a été reconnu") for note in report.notes)


def test_a_cheque_marked_as_bounced_in_a_later_list_gives_one_warning(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    import_list(app, write_list(tmp_path, "Payé", "oui", "oui", "non"))
    (remark,) = import_list(app, write_list(tmp_path, "Payé", "oui (chèque rejeté)", "oui", "non")).lines[0].warnings
    assert "un paiement est déjà enregistré" in remark


def test_a_later_list_updates_the_paid_cell_and_warns_if_it_denies_a_recorded_payment(
    app: Application, tmp_path: Path
) -> None:
    members = prepare_with_dues(app)
    import_list(app, write_list(tmp_path, "Payé", "oui", "non", ""))
    report = import_list(app, write_list(tmp_path, "Payé", "non", "oui", ""))
    assert "un paiement est déjà enregistré" in report.lines[0].warnings[0]
    assert app.members.member(members["Caillou"]).extra == {"Payé": "oui"}


def test_instalments_keep_their_days(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    import_list(
        app, write_list(tmp_path, "Montant payé;Payé le", "100;13/01/2027", "200;14/02/2027", names=NAMES[:1] * 2)
    )
    assert sorted((row.paid_on.month, row.amount) for row in app.dues.payments()) == [(1, 100), (2, 200)]


def test_the_same_amount_on_another_day_gives_a_warning_of_a_possible_second_payment(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)

    # The first list is imported twice, then its date changes.
    for day, expected_count in (("13/01", 0), ("13/01", 0), ("14/02", 1), ("14/03", 1)):
        report = import_list(app, write_list(tmp_path, "Montant payé;Payé le", f"100;{day}/2027", ";", names=NAMES[:2]))
        assert report.warnings == expected_count


def test_amounts_below_a_title_of_debts_are_not_paid(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    names = (*NAMES[:2], "IMPAYÉS", NAMES[2])
    import_list(app, write_list(tmp_path, "Cotisation 2027", "600", "300", "", "1200", names=names))
    assert sorted(get_paid_by_name(app)) == list(NAMES[:2])


def test_a_member_who_cannot_be_called_and_is_listed_twice_is_reported_once(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    report = import_list(app, write_list(tmp_path, "Payé", "oui", "", names=("Une nouvelle",) * 2))
    assert "".join(report.notes).count("Une nouvelle") == 1


def test_the_answer_is_remembered_for_the_next_list_of_the_same_columns(app: Application, tmp_path: Path) -> None:
    prepare_with_dues(app)
    import_list(app, write_list(tmp_path, "Payé", "oui", "non", "non"))
    later = app.imports.read_source(write_list(tmp_path, "Payé", "oui", "oui", "non"))
    assert later.mapping.records_dues is True


def test_a_payment_that_cannot_be_recorded_stays_on_the_record_with_the_reason(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)
    rows = [("Société", "Payé", "Montant"), ("Une nouvelle", "oui", "300")]
    report = import_list(app, csv_file(tmp_path / "a.csv", rows))
    assert get_paid_by_name(app) == {}
    row = next(row for row in app.overview.rows() if row.name == "Une nouvelle")
    assert app.members.member(row.id).extra == {"Payé": "oui", "Montant": "300"}
    assert any("Une nouvelle" in note and "nombre de salariés" in note for note in report.notes)


def test_the_preview_does_not_count_the_payment_of_a_newcomer_without_a_headcount(
    app: Application, tmp_path: Path
) -> None:
    prepare_with_dues(app)
    path = write_list(tmp_path, "Effectif;Cotisation 2027", "12;payé", ";450", names=("Optilux", "Biolab"))
    before = member_imports.import_file(app, path, answer_columns(app, path), dry_run=True)
    assert "un adhérent a payé" in before.question
    assert ["nombre de salariés manque" in " ".join(line.warnings) for line in before.lines] == [False, True]

    import_list(app, path)
    assert get_paid_by_name(app) == {"Optilux": 600}
