"""Test whom a season's list enrols, and that it lowers no due and announces no change behind the user's back."""

from datetime import date
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.features.dues.commands import RecordPayment
from secretariat.features.dues.rules.rates import PricedActivity
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.member_import.errors import LoweredDuesError
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.queries.season_members import load_members_on, load_season_members
from tests.helpers import member_imports
from tests.helpers.document_text import english_screens
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list

PAID_HEADER = "Nom;Prénom;Tarif;Montant payé;Mode de paiement;Date de paiement"
PAYMENTS_HEADER = "Date de paiement;Nom;Prénom;Montant payé;Mode de paiement;Payeur;Référence"


@pytest.fixture
def club(app: Application) -> Club:
    return Club(app)


def import_lines(club, *lines, **answers):
    return import_members_list(club.app, "\n".join(lines).encode(), **answers)


def preview_lines(club, *lines):
    return member_imports.preview(club.app, club.app.imports.read_source("\n".join(lines).encode()))


def order(rate="Adulte", price=120, promo=0):
    return SampleOrder(1, date(2026, 11, 20), "Marc Leroy", [OrderedMember("Marc Leroy", rate, price, promo=promo)])


def test_second_list_enrols_the_returning_members_who_have_not_paid(club):
    import_lines(club, PAID_HEADER, "Leroy;Marc;Adulte;120;Espèces;12/09/2026", "Said;Karim;Adulte;;;")
    club.go_to(2027, 10, 5)

    import_lines(club, PAID_HEADER, "Said;Karim;Adulte;240;Espèces;12/09/2027", "Leroy;Marc;Adulte;;;")

    assert club.dues(2027)["Marc"] == (120, 0)


@pytest.mark.parametrize("payment", ["80;Espèces;12/06/2027", ";;"], ids=["paid", "unpaid"])
@pytest.mark.parametrize("imported_on", [(2027, 6, 20), (2027, 9, 20)], ids=["June", "September"])
def test_newcomer_on_next_seasons_list_is_neither_counted_nor_asked_the_season_before(club, payment, imported_on):
    import_lines(club, PAID_HEADER, "Leroy;Marc;Adulte;120;Espèces;12/09/2026")
    club.go_to(*imported_on)

    import_lines(club, PAID_HEADER, "Leroy;Marc;Adulte;;;", f"Noel;Rose;Enfant;{payment}", year=2027)

    assert club.dues(2026) == {"Marc": (120, 120)}
    assert club.dues(2027)["Rose"][0] == 80
    party_id = club.find("Rose")
    with club.app.store.read() as unit:
        for members in (load_season_members(unit.session, 2026), load_members_on(unit.session, date(2027, 6, 25))):
            assert not members[party_id].is_member
            assert not members[party_id].is_to_renew
        assert load_members_on(unit.session, date(2027, 9, 25))[party_id].is_member


def test_second_list_of_rates_enrols_the_returning_members(club):
    import_lines(club, "Nom;Prénom;Tarif", "Leroy;Marc;Adulte", "Said;Karim;Adulte")
    club.go_to(2027, 10, 5)

    import_lines(club, "Nom;Prénom;Ville", "Said;Karim;Niort")
    assert club.dues(2027) == {}

    import_lines(club, "Nom;Prénom;Tarif", "Leroy;Marc;Adulte", "Noel;Rose;Enfant")
    assert club.dues(2027) == {"Marc": (120, 0), "Rose": (80, 0)}


def test_last_seasons_list_imported_again_renews_nobody(club):
    lines = (PAID_HEADER, "Leroy;Marc;Adulte;120;Espèces;", "Said;Karim;Adulte;;;")
    import_lines(club, *lines)
    club.go_to(2027, 10, 5)

    import_lines(club, *lines)

    assert club.dues(2027) == {}


@pytest.mark.parametrize(
    "lines",
    [
        ("Nom;Prénom;Tarif", "Leroy;Marc;Enfant"),
        ("Nom;Prénom;Tarif;Montant dû", "Leroy;Marc;Adulte;80"),
        ("Nom;Prénom;Tarif;Réduction", "Leroy;Marc;Adulte;40 €"),
    ],
    ids=["rate", "amount", "discount"],
)
def test_list_lowers_an_unpaid_due_only_once_the_user_agrees(club, lines):
    club.add_adult("Marc", "Leroy")

    report = import_lines(club, *lines)
    assert [due.amount for due in report.season.lowered_dues] == [40]
    assert club.dues() == {"Marc": (120, 0)}

    import_lines(club, *lines, lowers_dues=True)
    assert club.dues() == {"Marc": (80, 0)}


@pytest.mark.parametrize(("lowers_dues", "asked"), [(True, 110), (False, 120)])
def test_orders_that_lower_a_due_wait_for_the_answer(club, lowers_dues, asked):
    club.add_adult("Marc", "Leroy")

    with pytest.raises(LoweredDuesError, match="10,00"):
        club.import_members(order(promo=10))
    assert club.dues() == {"Marc": (120, 0)}

    club.import_members(order(promo=10), lowers_dues=lowers_dues)
    assert club.dues() == {"Marc": (asked, 110)}


def test_class_that_a_paid_member_keeps_is_announced_for_the_next_season(club):
    club.app.dues.save_activities(
        [PricedActivity(name="Karaté", amount=Decimal(50)), PricedActivity(name="Judo", amount=Decimal(80))]
    )
    import_lines(club, "Nom;Prénom;Tarif;Activité;Payé", "Said;Karim;Adulte;Karaté;170")

    (line,) = import_lines(club, "Nom;Prénom;Tarif;Activité", "Said;Karim;Adulte;Judo").lines

    assert club.dues() == {"Karim": (170, 170)}
    assert [change for change in line.changes if "Judo" in change and "saison prochaine" in change]


def test_kept_class_is_announced_for_the_next_season_with_english_screens(club):
    club.app.dues.save_activities(
        [PricedActivity(name="Karaté", amount=Decimal(50)), PricedActivity(name="Judo", amount=Decimal(80))]
    )
    import_lines(club, "Nom;Prénom;Tarif;Activité;Payé", "Said;Karim;Adulte;Karaté;170")

    with english_screens():
        (line,) = import_lines(club, "Nom;Prénom;Tarif;Activité", "Said;Karim;Adulte;Judo").lines
        assert "Activities: Karaté → Judo, from next season on" in line.changes


@pytest.mark.release
def test_preview_gathers_a_forms_question_and_shows_the_effect_of_its_answer(club):
    party_id = club.add_adult("Marc", "Leroy")
    club.app.dues.record_payment(
        RecordPayment(party_id=party_id, paid_on=date(2026, 11, 2), amount=Decimal(120), method=PaymentMethod.CASH)
    )
    content = build_members_list(order("Enfant", 80))
    source = club.app.imports.read_source(content)

    (question,) = member_imports.preview(club.app, source).form_questions
    answers = {"alternatives": {question: True}, "lowers_dues": True}
    assert member_imports.preview(club.app, source, answers=ImportAnswers(**answers)).totals.asked == 80

    import_members_list(club.app, content, **answers)
    assert club.dues() == {"Marc": (80, 80)}


def test_list_does_not_ask_again_about_a_due_that_the_user_kept(club):
    club.add_adult("Marc", "Leroy")
    lines = ("Nom;Prénom;Tarif;Montant dû", "Leroy;Marc;Enfant;70")
    import_lines(club, *lines, lowers_dues=False)

    assert not import_lines(club, *lines).season.lowered_dues
    assert club.dues() == {"Marc": (120, 0)}


@pytest.mark.parametrize("other", ["Paul Leroy;", "Anne Roy;VIR-2"], ids=["payer", "reference"])
@pytest.mark.parametrize("is_one_file", [True, False])
def test_each_parents_half_is_a_payment(club, other, is_one_file):
    club.add_adult("Marc", "Leroy")
    halves = [f"12/11/2026;Leroy;Marc;60;Virement;{origin}" for origin in ("Anne Roy;VIR-1", other)]

    for lines in [halves] if is_one_file else [halves[:1], halves[1:]]:
        import_lines(club, PAYMENTS_HEADER, *lines)
    import_lines(club, PAYMENTS_HEADER, *reversed(halves))

    assert [payment.amount for payment in club.app.dues.payments()] == [60, 60]


def test_later_list_of_payments_adds_the_second_instalment(club):
    club.add_adult("Marc", "Leroy")

    import_lines(club, PAYMENTS_HEADER, "12/09/2026;Leroy;Marc;60;Virement;;")
    import_lines(club, PAYMENTS_HEADER, "12/11/2026;Leroy;Marc;60;Virement;;")

    assert club.dues() == {"Marc": (120, 120)}


@pytest.mark.parametrize(
    "lines",
    [
        ("Nom;Prénom;2ème versement;Encaissé le", "Leroy;Marc;40;10/11/2026", "Said;Karim;;"),
        ("Nom;Prénom;N° du chèque;Montant payé", "Leroy;Marc;1200456;40", "Said;Karim;;"),
        (PAYMENTS_HEADER, "15/09/2026;Leroy;Marc;40;Chèque;;"),
    ],
    ids=["instalment", "cheque", "days apart"],
)
@pytest.mark.parametrize("is_retried", [False, True])
def test_payment_that_may_be_recorded_is_asked_about_and_then_added_once(club, lines, is_retried):
    import_lines(club, PAID_HEADER, "Leroy;Marc;Adulte;50;Chèque;12/09/2026", "Said;Karim;Adulte;;;")
    if is_retried:
        import_lines(club, *lines)

    (question,) = preview_lines(club, *lines).form_questions
    import_lines(club, *lines, alternatives={question: True})

    assert "40,00" in question.text
    assert club.dues()["Marc"] == (120, 90)
    assert not preview_lines(club, *lines).form_questions


def test_two_lines_that_nothing_tells_apart_are_two_payments_if_the_user_says_so(club):
    club.add_adult("Marc", "Leroy")
    lines = (PAYMENTS_HEADER, *["12/11/2026;Leroy;Marc;60;Virement;;"] * 2)

    (question,) = preview_lines(club, *lines).form_questions
    report = import_lines(club, *lines, alternatives={question: True})

    assert [payment.amount for payment in club.app.dues.payments()] == [60, 60]
    assert not report.left_out
    assert not preview_lines(club, *lines).form_questions


def test_payments_go_to_the_child_whom_a_line_names_beside_its_payer(club):
    club.add_adult("Alice", "Marin")
    club.add_adult("Basile", "Nore")

    import_lines(
        club,
        "Enfant;Payé par;Montant payé;Date de paiement",
        "Alice Marin;M. Marin (père);60;02/10/2026",
        "Alice Marin;Mme Roche (mère);60;02/10/2026",
        "Basile Nore;Papa;50;03/10/2026",
    )

    assert club.dues() == {"Alice": (120, 120), "Basile": (120, 50)}


def test_notice_of_an_import_says_who_has_left(club):
    import_lines(club, "Nom;Prénom;Tarif", "Leroy;Marc;Adulte", "Said;Karim;Adulte")
    notices = []
    club.app.store.changes.subscribe(lambda change: notices.extend(change.notices))

    import_lines(club, "Nom;Prénom;Statut", "Leroy;Marc;Démissionnaire", "Said;Karim;Actif")

    assert "Départ enregistré : Marc Leroy." in [" ".join(notice.split()) for notice in notices]
