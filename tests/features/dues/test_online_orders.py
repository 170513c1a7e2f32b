"""Test that a HelloAsso order is counted once, whichever of its files is imported, and however often."""

from datetime import date
from decimal import Decimal
from itertools import permutations
from typing import Any

import pytest
from sqlalchemy import select

from secretariat.application import Application
from secretariat.core.errors import UserError
from secretariat.core.questions import answering_choices
from secretariat.core.roles import Role
from secretariat.features.bank.commands import MatchLine
from secretariat.features.bank.rules.proposals import BankLineShare, MatchKind
from secretariat.features.bank.text.checks import describe_balance_check
from secretariat.features.dues.commands import CancelPayment, RecordPayment
from secretariat.features.ledger.bank_models import BankLine
from secretariat.features.ledger.models import Payment
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState
from secretariat.features.members.models import Party
from secretariat.features.members.queries.dues_options import load_discounts
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from secretariat.importing.payment_questions import PaymentAnswers
from tests.helpers import member_imports
from tests.helpers.services.bank_sample import accept_first_proposals
from tests.helpers.services.online_club import Club
from tests.helpers.services.online_orders import (
    OrderedMember,
    SampleOrder,
    build_members_list,
    build_payments_list,
    import_members_list,
    import_payout,
)
from tests.helpers.services.privacy_sample import find_values_in_tables
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.release

DAY = date(2026, 9, 14)
OCTOBER = date(2026, 10, 14)
NOVEMBER = date(2026, 11, 14)
CHLOE = OrderedMember("Chloé Petit", "Enfant", 80)
DAVID = OrderedMember("David Petit", "Enfant", 80)
FAMILY_ORDER = SampleOrder(9001, DAY, "Sophie Roux", [CHLOE, DAVID], gift=10)
INSTALMENT_ORDER = FAMILY_ORDER._replace(instalments=[(DAY, 60), (OCTOBER, 50), (NOVEMBER, 50)])


def build_adult_order(reference: int, name: str, **more: Any) -> SampleOrder:
    return SampleOrder(reference, DAY, name, [OrderedMember(name, "Adulte", 120, **more)])


def erase_member(club: Club, first_name: str) -> None:
    party_id = club.find(first_name)
    club.app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=NOVEMBER))
    club.app.anonymise([party_id])


@pytest.fixture
def club(app: Application) -> Club:
    return Club(app)


@pytest.mark.parametrize("files", list(permutations(("members", "payments", "payout"))), ids="-".join)
def test_three_files_in_any_order_and_twice_give_the_same_accounts(club: Club, files: tuple[str, ...]) -> None:
    orders = [
        FAMILY_ORDER,
        build_adult_order(9002, "Fabien Leroy", options={"Piano": 150})._replace(
            instalments=[(DAY, 90), (OCTOBER, 90)]
        ),
        build_adult_order(9003, "Eva Cazenave", promo=20),
        build_adult_order(9004, "Hugo Blanc")._replace(method="Espèce"),
        build_adult_order(9005, "Karim Garnier")._replace(status="Remboursé"),
    ]
    club.add_adult("Sophie", "Roux")  # her own due is proposed for what she paid for her children

    # The second round of imports must change nothing.
    for _twice in range(2):
        for file in files:
            if file == "members":
                club.import_members(*orders, with_gifts=False)
            elif file == "payout":
                import_payout(club.app, date(2026, 10, 13), 360)
            else:
                club.import_payments(*orders)
                if proposed := [row for row in club.bank.unmatched_lines() if row.proposals]:
                    accept_first_proposals(club.app, *proposed)

        assert club.figures() == {"Banque": 360, "HelloAsso": 90, "Caisse": 120, "Cotisations": 560, "Dons": 10}
        assert club.dues() == {
            "Sophie": (120, 0),
            "Chloé": (80, 80),
            "David": (80, 80),
            "Fabien": (270, 180),
            "Eva": (100, 100),
            "Hugo": (120, 120),
        }
        assert club.bank.unmatched_lines() == ()


def test_members_list_alone_makes_one_payment_and_a_gift_of_the_payer(club: Club) -> None:
    club.app.association.set_feature_enabled("bank", False)
    report = club.import_members(FAMILY_ORDER, accepts_all=True)  # the payer is ticked as guardian
    assert report.new_fields == ()
    assert report.warnings == 0

    club.app.association.set_feature_enabled("bank", True)
    import_payout(club.app, OCTOBER, 170)
    assert club.figures() == {"Banque": 170, "Cotisations": 160, "Dons": 10}
    with club.app.store.read() as unit:
        query = select(Payment.amount, Party.name).join(Party, Party.id == Payment.party_id).order_by(Payment.id)
        assert list(map(tuple, unit.session.execute(query))) == [(160, "Chloé Petit"), (10, "Sophie Roux")]


def test_gift_on_a_line_of_its_own_is_no_member(club: Club) -> None:
    club.import_members(FAMILY_ORDER._replace(gift=0, members=[OrderedMember("Sophie Roux", "Don", 15), CHLOE]))
    assert club.dues() == {"Chloé": (80, 80)}
    assert club.figures() == {"HelloAsso": 95, "Cotisations": 80, "Dons": 15}


def test_promotion_code_is_a_discount_for_one_season(club: Club) -> None:
    club.import_members(build_adult_order(1, "Eva Cazenave", promo=120))
    assert club.dues() == {"Eva": (0, 0)}
    with club.app.store.read() as unit:
        assert [discount.year for discount in load_discounts(unit.session).values()] == [2026]


@pytest.mark.both_databases
def test_each_list_is_one_undo_step(club: Club) -> None:
    assert_undoable(club.app, lambda: club.import_members(INSTALMENT_ORDER))
    assert_undoable(club.app, lambda: club.import_payments(INSTALMENT_ORDER))


@pytest.mark.parametrize(
    ("is_locked", "ranks", "is_correction_noted"),
    [
        pytest.param(False, (0, 1, 2), [True, False, False], id="in order"),
        pytest.param(True, (0, 1, 2), [True, False, False], id="in order after a lock"),
        pytest.param(True, (2, 0, 1), [False, True, False], id="last first after a lock"),
    ],
)
def test_monthly_instalment_lists_add_up_to_the_order_with_a_correction_noted_for_the_first_instalment(
    club: Club, is_locked: bool, ranks: tuple[int, ...], is_correction_noted: list[bool]
) -> None:
    club.import_members(INSTALMENT_ORDER)
    if is_locked:
        club.app.closing.lock(date(2026, 9, 30))

    instalments = [INSTALMENT_ORDER.instalments[rank] for rank in ranks]
    notes = [club.import_payments(INSTALMENT_ORDER._replace(instalments=[instalment])) for instalment in instalments]
    assert ["corrigé" in note for note in notes] == is_correction_noted
    assert club.figures() == {"HelloAsso": 170, "Cotisations": 160, "Dons": 10}
    assert club.bank.unmatched_lines() == ()


@pytest.mark.parametrize(
    "steps",
    [
        ("members", "refunded members"),
        ("members", "refunded members", "refunded payments"),
        ("members", "refunded payments", "refunded members"),
        ("refunded payments", "members"),
        ("members", "payments", "refunded members", "refunded payments"),
        ("members", "payments", "refunded payments", "members"),
        ("payments", "refunded payments", "members"),
        ("members", "refunded members", "payments", "refunded payments"),
    ],
    ids=", ".join,
)
def test_refund_is_recorded_once_from_either_list(club: Club, steps: tuple[str, ...]) -> None:
    for step in steps:
        order = FAMILY_ORDER._replace(status="Remboursé" if step.startswith("refunded") else "")
        if step.endswith("members"):
            club.import_members(order)
        else:
            club.import_payments(order)

    assert club.figures() == {}
    assert club.dues() == {"Chloé": (80, 0), "David": (80, 0)}
    assert club.bank.unmatched_lines() == ()


def test_refund_of_one_member_leaves_the_rest_of_the_order(club: Club) -> None:
    club.import_members(FAMILY_ORDER)

    # The second import must not refund again.
    for _twice in range(2):
        club.import_members(FAMILY_ORDER._replace(members=[CHLOE, DAVID._replace(status="Remboursé")]))
    assert club.dues() == {"Chloé": (80, 80), "David": (80, 0)}
    assert club.figures() == {"HelloAsso": 90, "Cotisations": 80, "Dons": 10}


def test_summer_orders_stay_in_their_season(club: Club) -> None:
    club.import_members(FAMILY_ORDER)
    june = FAMILY_ORDER._replace(reference=601, day=date(2027, 6, 20), gift=0)

    club.go_to(2027, 6, 25)
    assert club.import_members(june).count_left_out() == 2
    club.import_members(june, year=2027)

    club.go_to(2027, 9, 5)
    club.import_members(june, build_adult_order(602, "Hana Henry")._replace(day=date(2027, 8, 26)))
    assert club.dues(2027) == {"Chloé": (80, 80), "David": (80, 80), "Hana": (120, 120)}
    assert "Hana" not in club.dues(2026)
    assert club.figures(2026) == {"HelloAsso": 170 + 160 + 120, "Cotisations": 160, "Dons": 10}


def test_known_order_under_another_name_adds_no_money(club: Club) -> None:
    club.import_members(build_adult_order(1, "Eva Cazenave"))
    club.import_members(build_adult_order(1, "Hugo Blanc"))
    assert club.figures()["HelloAsso"] == 120


def test_order_imported_without_its_reference_is_not_counted_again_by_both_lists(club: Club) -> None:
    club.import_ordinary_list(FAMILY_ORDER)

    club.import_members(FAMILY_ORDER, with_gifts=False)
    assert club.figures() == {"HelloAsso": 160, "Cotisations": 160}

    club.import_payments(FAMILY_ORDER)
    assert club.figures() == {"HelloAsso": 170, "Cotisations": 160, "Dons": 10}


@pytest.mark.parametrize(("method", "cell"), [(PaymentMethod.CHEQUE, "Chèque"), (PaymentMethod.CARD, "Carte bancaire")])
def test_order_that_was_typed_is_not_counted_again(club: Club, method: PaymentMethod, cell: str) -> None:
    party_id = club.add_adult("Hugo", "Blanc")
    club.app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=OCTOBER, amount=Decimal(120), method=method))
    report = club.import_members(build_adult_order(1, "Hugo Blanc")._replace(method=cell))
    assert "14/10/2026" in report.lines[0].warnings[0]
    assert len(club.app.dues.payments()) == 1


@pytest.mark.parametrize(("written", "instead"), [("120,00", "à voir"), ("Carte bancaire", "Autre")])
def test_money_that_is_not_understood_is_reported(club: Club, written: str, instead: str) -> None:
    content = build_members_list(build_adult_order(1, "Hugo Blanc")).replace(written.encode(), instead.encode())
    report = import_members_list(club.app, content)
    assert "pas reconnu" in " ".join((*report.notes, *report.lines[0].warnings))
    assert club.figures() == {}


def test_amounts_of_orders_under_an_unknown_title_wait_for_their_meaning(club: Club) -> None:
    content = build_members_list(build_adult_order(1, "Hugo Blanc")).replace(b"Montant tarif", b"Valeur")
    preview = member_imports.preview(club.app, club.app.imports.read_source(content))
    assert [(column.header, column.total) for column in preview.open_columns] == [("Valeur", 120)]


def test_renewal_with_a_code_keeps_a_lasting_discount(club: Club) -> None:
    listed = "Nom;Prénom;Tarif;Réduction\nPetit;Chloé;Enfant;10 %\nPetit;David;Enfant;\n"
    import_members_list(club.app, listed.encode())
    club.go_to(2027, 6, 25)

    members = [CHLOE._replace(options={"Piano": 150}, promo=23), DAVID]
    club.import_members(SampleOrder(601, date(2027, 6, 20), "Sophie Roux", members), year=2027)

    assert club.dues(2026) == {"Chloé": (80 - 8, 0), "David": (80, 0)}
    assert club.dues(2027) == {"Chloé": (80 + 150 - 23, 80 + 150 - 23), "David": (80, 80)}
    with club.app.store.read() as unit:
        assert [(discount.percent, discount.year) for discount in load_discounts(unit.session).values()] == [(10, None)]


def test_payout_of_an_ordinary_list_is_in_the_bank_once_if_it_comes_before_the_new_list(club: Club) -> None:
    club.import_ordinary_list(FAMILY_ORDER)
    import_payout(club.app, OCTOBER, 170)
    club.import_members(FAMILY_ORDER, with_gifts=False)
    assert club.figures() == {"Banque": 170, "HelloAsso": 160 - 170, "Cotisations": 160}


def test_payout_of_an_ordinary_list_is_in_the_bank_once_if_it_comes_after_the_new_list(club: Club) -> None:
    club.import_ordinary_list(FAMILY_ORDER)
    club.import_members(FAMILY_ORDER, with_gifts=False)
    import_payout(club.app, OCTOBER, 170)
    assert club.figures() == {"Banque": 170, "HelloAsso": 160 - 170, "Cotisations": 160}


def import_undated_payment(club: Club, means: str) -> None:
    listed = f"Nom;Prénom;Tarif;Montant payé;Mode de paiement\nBlanc;Hugo;Adulte;120;{means}\n"
    import_members_list(club.app, listed.encode())


@pytest.mark.parametrize("means", ["HelloAsso", ""])
def test_order_gives_its_account_and_date_to_an_undated_payment_of_a_list(club: Club, means: str) -> None:
    import_undated_payment(club, means)
    club.import_members(build_adult_order(1, "Hugo Blanc"))
    assert [(payment.paid_on, payment.method) for payment in club.app.dues.payments()] == [(DAY, PaymentMethod.CARD)]

    import_payout(club.app, OCTOBER, 120)
    import_undated_payment(club, means)
    assert club.figures() == {"Banque": 120, "Cotisations": 120}


def test_payout_finds_the_undated_card_payments_of_a_list_imported_later(club: Club) -> None:
    listed = "Nom;Prénom;Tarif;Montant payé;Mode de paiement\nBlanc;Hugo;Adulte;120;CB\nRoux;Léa;Enfant;80;HelloAsso\n"
    import_members_list(club.app, listed.encode())
    import_payout(club.app, OCTOBER, 200)
    assert club.figures() == {"Banque": 200, "Cotisations": 200}
    assert [payment.paid_on for payment in club.app.dues.payments()] == [OCTOBER, OCTOBER]


def count_an_order_twice(club: Club) -> SampleOrder:
    order = FAMILY_ORDER._replace(gift=0)
    club.import_ordinary_list(order)
    club.import_payments(order)

    # The user passes over the recorded payments, which are proposed first.
    (row,) = club.bank.unmatched_lines()
    advance = next(proposal for proposal in row.proposals if proposal.shares[0].is_credit)
    club.bank.match([MatchLine(line_id=row.id, shares=advance.shares)])
    assert club.figures()["credits"] == 160
    return order


def test_order_that_was_counted_twice_is_reported_and_corrected(club: Club) -> None:
    order = count_an_order_twice(club)

    assert "deux fois" in " ".join(club.import_members(order).notes)
    assert club.figures() == {"HelloAsso": 160, "Cotisations": 160}


def test_order_that_was_counted_twice_in_a_locked_period_is_refused_until_it_is_corrected(club: Club) -> None:
    order = count_an_order_twice(club)
    doubled = club.figures()
    club.app.closing.lock(date(2026, 9, 30))

    with pytest.raises(UserError, match="deux fois") as refusal:
        club.import_members(order)
    assert club.figures() == doubled

    for number in str(refusal.value.values["numbers"]).split(", "):
        row = next(row for row in club.app.dues.payments() if str(row.number) == number)
        club.app.dues.cancel_payment(CancelPayment(id=row.id, version=row.version, reason="Doublon"))
    club.import_members(order)
    assert club.figures() == {"HelloAsso": 160, "Cotisations": 160}


def test_instalment_is_known_by_its_reference(club: Club) -> None:
    club.import_members(INSTALMENT_ORDER)
    listed = build_payments_list(INSTALMENT_ORDER._replace(instalments=INSTALMENT_ORDER.instalments[:2]))
    club.bank.import_file(listed)

    # Another date and e-mail address do not make a known instalment new.
    redated = listed.replace(b"14/10/2026", b"16/10/2026").replace(b"example.org", b"example.net")
    assert club.bank.import_file(redated).added_count == 0

    # A known reference with another amount is refused.
    with pytest.raises(UserError, match="9001"):
        club.bank.import_file(listed.replace(b"50,00", b"45,00"))

    # The October instalment under another payment reference is new, once.
    same_day = listed.replace(b"90011014", b"777")
    assert club.bank.import_file(same_day).added_count == 1
    assert club.bank.import_file(same_day).added_count == 0
    assert club.figures()["HelloAsso"] == 170

    # A refund finds its instalment although the date has changed.
    club.bank.import_file(redated.replace("10/2026 10:00:00;Payé".encode(), "10/2026 10:00:00;Remboursé".encode()))
    assert club.figures()["HelloAsso"] == 170 - 50
    assert len(club.app.dues.payments()) == 4


def test_instalment_stored_without_its_reference_is_recognised(club: Club) -> None:
    club.import_payments(INSTALMENT_ORDER)
    with club.app.store.write() as unit:
        for line in unit.session.scalars(select(BankLine)):
            line.payment_reference = ""
    assert club.bank.import_file(build_payments_list(INSTALMENT_ORDER)).added_count == 0


@pytest.mark.both_databases
def test_instalments_to_come_are_not_reminded_until_they_stop(club: Club) -> None:
    def count_reminders() -> int:
        return len(club.app.dues.debts_detail().list_debtors_to_remind(is_notice=False))

    club.import_members(INSTALMENT_ORDER)
    club.import_payments(INSTALMENT_ORDER._replace(instalments=INSTALMENT_ORDER.instalments[:2]))

    club.go_to(2027, 1, 20)
    assert count_reminders() == 0

    club.go_to(2027, 2, 20)
    assert count_reminders() == 1


def test_reimporting_a_known_order_does_not_revert_later_changes(club: Club) -> None:
    order = build_adult_order(1, "Eva Cazenave", options={"Piano": 150})
    club.import_members(order)

    later = "Nom;Prénom;Tarif;Activités\nCazenave;Eva;Enfant;aucune\n".encode()
    with answering_choices(lambda _question: (2,)):  # the piano was a mistake
        import_members_list(club.app, later, changes_protected_dues=True)
    assert club.dues()["Eva"] == (80, 80)

    report = club.import_members(order, build_adult_order(2, "Hugo Blanc"), changes_protected_dues=True)
    assert report.to_change == 0
    assert club.dues()["Eva"] == (80, 80)


def test_reimporting_last_seasons_order_does_not_change_this_seasons_enrolment(club: Club) -> None:
    old = FAMILY_ORDER._replace(members=[CHLOE._replace(options={"Piano": 150})])
    other = build_adult_order(2, "Hugo Blanc", options={"Piano": 150})
    club.import_members(old)

    club.go_to(2027, 9, 20)
    new = FAMILY_ORDER._replace(reference=3, day=date(2027, 9, 10), members=[CHLOE._replace(rate="Adulte", price=120)])
    club.import_members(new, other._replace(day=new.day))

    report = club.import_members(old, other._replace(day=new.day))
    assert report.to_change == 0
    assert club.dues(2027)["Chloé"] == (120, 120)


def test_order_is_still_recognised_after_its_member_is_merged(club: Club) -> None:
    club.import_members(INSTALMENT_ORDER)
    club.import_payments(INSTALMENT_ORDER._replace(instalments=INSTALMENT_ORDER.instalments[:1]))
    club.app.merge.merge(MergeRecords(kept_id=club.add_adult("Dave", "Roux"), absorbed_id=club.find("David")))

    club.import_members(INSTALMENT_ORDER)
    club.import_payments(INSTALMENT_ORDER)
    assert club.figures() == {"HelloAsso": 170, "Cotisations": 160, "Dons": 10}


@pytest.mark.parametrize("with_payments", [True, False])
def test_order_of_an_erased_member_is_not_counted_again(club: Club, with_payments: bool) -> None:
    orders = [FAMILY_ORDER, build_adult_order(1, "Eva Cazenave")]
    club.import_members(*orders)
    if with_payments:
        club.import_payments(*orders)

    party_ids = [club.find("Chloé"), club.find("Eva")]
    for party_id in party_ids:
        club.app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=NOVEMBER))
    club.app.anonymise(party_ids)

    orders.append(build_adult_order(2, "Hugo Blanc"))
    club.import_members(*orders)
    club.import_payments(*orders)
    assert club.figures() == {"HelloAsso": 170 + 2 * 120, "Cotisations": 160 + 2 * 120, "Dons": 10}
    assert club.bank.unmatched_lines() == ()


def test_treasurer_adds_the_money_of_a_list_that_the_secretary_imported(club: Club) -> None:
    orders = [FAMILY_ORDER, build_adult_order(1, "Eva Cazenave", promo=20)]
    club.app.store.role = Role.SECRETARIAT
    assert club.import_members(*orders).to_create == 3
    assert club.figures() == {}

    club.app.store.role = Role.MONEY
    club.import_members(*orders, lowers_dues=True)
    assert club.dues()["Eva"] == (100, 100)
    assert club.figures()["HelloAsso"] == 170 + 100


def test_typed_cheque_does_not_stop_an_import(club: Club) -> None:
    party_id = club.add_adult("Hugo", "Blanc")
    cheque = RecordPayment(
        party_id=party_id,
        paid_on=DAY,
        amount=Decimal(120),
        method=PaymentMethod.CHEQUE,
        cheque_number="1234567",
        bank="LCL",
    )
    club.app.dues.record_payment(cheque)

    listed = "Nom;Prénom;Montant payé;N° chèque;Banque\nBlanc;Hugo;120;1234567;LCL\nHenry;Hana;120;7654321;LCL\n"
    import_members_list(club.app, listed.encode())
    assert club.dues() == {"Hugo": (120, 120), "Hana": (120, 120)}


def test_orders_and_refunds_after_a_lock_can_be_undone(club: Club) -> None:
    club.app.closing.lock(date(2026, 9, 30))
    assert_undoable(club.app, lambda: club.import_payments(INSTALMENT_ORDER))
    assert_undoable(club.app, lambda: club.import_members(INSTALMENT_ORDER))
    assert club.figures() == {"HelloAsso": 170, "Cotisations": 160, "Dons": 10}

    club.app.closing.lock(date(2026, 11, 20))
    assert_undoable(club.app, lambda: club.import_payments(INSTALMENT_ORDER._replace(status="Remboursé")))
    assert club.figures() == {}
    assert club.bank.unmatched_lines() == ()


@pytest.mark.parametrize(
    "first_list",
    [
        pytest.param(
            "Prénom;Nom;Tarif\nChloé;Petit;Enfant\nDavid;Petit;Enfant\n".encode(), id="order not yet imported"
        ),
        pytest.param(build_members_list(FAMILY_ORDER), id="order already imported"),
    ],
)
def test_an_export_for_next_season_does_not_renew_this_seasons_orders(club: Club, first_list: bytes) -> None:
    import_members_list(club.app, first_list)

    club.go_to(2027, 6, 25)
    june = build_adult_order(9100, "Hana Henry")._replace(day=date(2027, 6, 20))
    import_members_list(club.app, build_members_list(FAMILY_ORDER, june), year=2027)
    assert [row.name for row in club.app.dues.season_list(2027).rows if row.is_enrolled] == ["Hana Henry"]
    assert club.app.dues.season_list(2026).totals.received == 160


def test_refund_after_the_payout_leaves_the_account_below_zero(club: Club) -> None:
    other = build_adult_order(2, "Hugo Blanc")
    club.import_members(FAMILY_ORDER, other)
    club.import_payments(FAMILY_ORDER, other)
    import_payout(club.app, OCTOBER, 290)

    refunded = other._replace(status="Remboursé")
    assert "25/11/2026" in club.import_payments(FAMILY_ORDER, refunded)

    club.go_to(2026, 11, 28)
    assert club.import_payments(FAMILY_ORDER, refunded) == ""

    online = club.bank.detail().accounts[1]
    totals = online.online_totals
    assert (totals.received, totals.paid_out, totals.balance) == (170, 290, -120)
    assert describe_balance_check(online)[0] == "warn"


def test_payment_matched_before_its_members_list_is_not_announced_again(club: Club) -> None:
    club.import_members(FAMILY_ORDER)
    club.add_adult("Hugo", "Blanc")
    order = build_adult_order(2, "Hugo Blanc")
    assert "liste des adhérents" in club.import_payments(order)
    accept_first_proposals(club.app, *club.bank.unmatched_lines())

    report = club.import_members(order, FAMILY_ORDER._replace(status="Remboursé"))
    assert report.payments.count == 0
    assert report.lines[1].handling == "Remboursé"


@pytest.mark.parametrize("is_locked", [False, True])
@pytest.mark.parametrize("by_members", [False, True])
def test_refund_imported_a_year_later_counts_on_the_day_that_is_answered(
    club: Club, by_members: bool, is_locked: bool
) -> None:
    club.import_members(INSTALMENT_ORDER)
    club.import_payments(INSTALMENT_ORDER)
    if is_locked:
        club.app.closing.lock(OCTOBER)
    club.go_to(2027, 10, 1)

    refunded = INSTALMENT_ORDER._replace(status="Remboursé")
    refund_dates = {"9001": date(2026, 12, 1)}
    if by_members:
        club.import_members(refunded, payments=PaymentAnswers(refund_dates=refund_dates))
        club.import_payments(refunded)
    else:
        club.import_payments(refunded, refund_dates=refund_dates)
    assert club.figures(2026) == {}
    assert club.figures(2027) == {}
    assert club.bank.unmatched_lines() == ()


def test_payments_list_first_imported_after_an_erasure_does_not_restore_the_name(club: Club) -> None:
    order = build_adult_order(1, "Eva Cazenave")
    club.import_members(order)
    erase_member(club, "Eva")

    club.import_payments(order)
    club.import_payments(order)
    assert not find_values_in_tables(club.app, ("Cazenave", "@example.org"))
    assert club.figures()["HelloAsso"] == 120
    assert club.bank.unmatched_lines() == ()


def test_instalments_first_seen_after_an_erasure_replace_the_assumed_payment(club: Club) -> None:
    order = build_adult_order(1, "Eva Cazenave")
    club.import_members(order)
    erase_member(club, "Eva")

    instalments = [(DAY, 40), (OCTOBER, 40), (NOVEMBER, 40)]
    club.import_payments(order._replace(instalments=instalments[:2]))
    club.import_payments(order._replace(instalments=instalments))
    assert club.figures() == {"HelloAsso": 120, "Cotisations": 120}
    assert club.bank.unmatched_lines() == ()
    assert not find_values_in_tables(club.app, ("Cazenave", "@example.org"))


def test_instalments_go_on_after_the_erasure_of_one_member_of_the_order(club: Club) -> None:
    order = FAMILY_ORDER._replace(gift=0, instalments=[(DAY, 80), (OCTOBER, 80)])
    club.import_members(order)
    club.import_payments(order._replace(instalments=order.instalments[:1]))
    erase_member(club, "Chloé")

    club.import_payments(order)
    assert club.figures() == {"HelloAsso": 160, "Cotisations": 160}
    assert club.bank.unmatched_lines() == ()


def match_fathers_payment_to_his_daughter(club: Club) -> SampleOrder:
    """Match in Banque, with Chloé's due, an order that is for her brother. Return that order."""
    import_members_list(club.app, "Nom;Prénom;Tarif\nPetit;Chloé;Enfant\n".encode())
    order = SampleOrder(9002, DAY, "Rémi Petit", [DAVID])
    club.import_payments(order)

    (row,) = club.bank.unmatched_lines()
    share = BankLineShare(kind=MatchKind.PAYMENT, amount=Decimal(80), party_id=club.find("Chloé"))
    club.bank.match([MatchLine(line_id=row.id, shares=(share,))])
    return order


def test_a_payment_matched_in_the_bank_keeps_the_name_of_its_payer(club: Club) -> None:
    match_fathers_payment_to_his_daughter(club)

    assert [row.paid_by for row in club.app.dues.payments()] == ["Rémi Petit (Chloé Petit)"]


@pytest.mark.parametrize("is_locked", [False, True])
def test_the_list_of_members_files_a_matched_payment_under_the_member_ordered_for(club: Club, is_locked: bool) -> None:
    order = match_fathers_payment_to_his_daughter(club)
    if is_locked:
        club.app.closing.lock(OCTOBER)

    club.import_members(order, accepts_all=True)  # the payer is ticked as guardian

    (payment,) = club.app.dues.payments()
    (addressee,) = club.app.dues_letters.prepare_receipts([payment.id]).addressees
    assert (payment.paid_by, addressee.family.name) == ("Rémi Petit (David Petit)", "Rémi PETIT")
