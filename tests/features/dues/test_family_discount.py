"""Test that dues get the family discount from who is enrolled, whichever way they are made or changed."""

from dataclasses import replace
from datetime import date
from decimal import Decimal
from itertools import permutations

import pytest

from secretariat.application import Application
from secretariat.core.errors import ValidationError
from secretariat.core.questions import ActionQuestion, UnansweredQuestionError, answering
from secretariat.features.dues.commands import (
    CancelDue,
    CancelPayment,
    EditPayment,
    RecordPayment,
    SaveEnrolment,
    SimulateScale,
    StartSeason,
)
from secretariat.features.dues.rows.payments import PaymentChoices
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.family_discount import FamilyDiscount
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.settlement import ExpectedDueId, Prorata
from secretariat.features.ledger.duplicates import DuplicateChequeError
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import ChangeState, EditMember
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from tests.helpers.club import give_discount
from tests.helpers.departures import record_departure
from tests.helpers.family_club import TWENTY_OFF, FamilyClub
from tests.helpers.services.bank_sample import accept_first_proposals, import_bank_lines
from tests.helpers.services.dues_letters_sample import read_letter_texts
from tests.helpers.services.duplicates_sample import merge
from tests.helpers.services.online_orders import OrderedMember, SampleOrder, build_members_list, import_members_list

TEN_PERCENT = FamilyDiscount(Discount(percent=10))


@pytest.fixture
def club(app: Application) -> FamilyClub:
    return FamilyClub(app)


def change(club: FamilyClub, party_id: int, edit: EnrolmentEdit) -> None:
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(party_id,), year=2026, edit=edit))


def add_course(club: FamilyClub, party_id: int) -> None:
    change(club, party_id, EnrolmentEdit(added_ids=frozenset({club.activities["Stage"]})))


def test_the_second_member_of_a_family_gets_the_discount(club: FamilyClub) -> None:
    assert club.list_asked(*club.add_siblings(), club.add("Paul Fabre")) == [200, 130, 150]


def test_a_discount_may_start_at_the_third_member(club: FamilyClub) -> None:
    club.set_rule(FamilyDiscount(None, Discount(percent=10)))
    lucie, arthur = club.add_siblings()
    assert club.list_asked(lucie, arthur) == [200, 150]

    zoe = club.add("Zoé Morel", relative=lucie, born_on=date(2018, 5, 1))
    assert club.list_asked(lucie, arthur, zoe) == [200, 150, 135]

    club.open_next_season()
    club.app.dues.enrol([lucie, arthur, zoe], 2027)
    assert club.list_asked(lucie, arthur, zoe, year=2027) == [200, 150, 135]


def test_a_dearer_sibling_of_the_same_day_moves_the_discount_to_the_first(club: FamilyClub) -> None:
    arthur = club.add("Arthur Morel")
    lucie = club.add("Lucie Morel", "Compétition", arthur)

    assert club.list_asked(lucie, arthur) == [200, 130]


@pytest.mark.parametrize(("keeps_amount", "expected"), [(False, 130), (True, 150)])
def test_a_paid_due_takes_a_discount_only_after_a_question(club: FamilyClub, keeps_amount: bool, expected: int) -> None:
    arthur = club.add("Arthur Morel")
    club.app.dues.mark_paid([arthur], PaymentMethod.CASH, club.app.today)
    with answering(lambda question: keeps_amount and "Arthur Morel" in question.text):
        lucie = club.add("Lucie Morel", "Compétition", arthur)

    club.go_to(date(2026, 11, 4))
    zoe = club.add("Zoé Morel", relative=arthur)
    assert club.list_asked(lucie, arthur, zoe) == [200, expected, 130]


def test_a_sibling_who_joins_later_moves_no_other_due(club: FamilyClub) -> None:
    club.set_rule(TEN_PERCENT)
    arthur = club.add("Arthur Morel")
    club.go_to(date(2026, 11, 4))
    lucie = club.add("Lucie Morel", "Compétition", arthur)

    assert club.list_asked(arthur, lucie) == [150, 185]


def test_a_sibling_who_is_typed_late_ranks_by_her_joining_date(club: FamilyClub) -> None:
    club.go_to(date(2026, 11, 4))
    lucie = club.add("Lucie Morel", "Compétition")
    arthur = club.add("Arthur Morel", relative=lucie, joined_on=date(2026, 9, 10))

    assert club.list_asked(arthur, lucie) == [150, 180]


def test_a_corrected_joining_date_corrects_the_ranks(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    version = club.app.members.member(arthur).version
    club.app.members.edit_member(EditMember(party_id=arthur, version=version, joined_on=date(2026, 9, 3)))

    assert club.list_asked(arthur, lucie) == [150, 180]


def test_late_joining_applies_after_the_discount(club: FamilyClub) -> None:
    half_price = LateJoining(Prorata.FROM_DATE, 50, date(2027, 1, 1))
    club.app.dues.start_season(StartSeason(year=2026, rates=club.app.dues.rates(), late_joining=half_price))
    lucie = club.add("Lucie Morel")
    club.go_to(date(2027, 2, 1))

    assert club.list_asked(club.add("Arthur Morel", relative=lucie)) == [65]


def test_a_household_rate_is_not_reduced_but_its_classes_are(club: FamilyClub) -> None:
    club.set_rule(TEN_PERCENT)
    classes = tuple(club.activities.values())
    lucie = club.add("Lucie Morel", "Famille", activity_ids=classes)
    club.add("Arthur Morel", "Famille", lucie, activity_ids=classes)

    assert club.list_asked(lucie) == [60 + 130 + 120]


def test_a_member_gets_the_better_of_two_discounts(club: FamilyClub) -> None:
    _lucie, arthur = club.add_siblings()
    give_discount(club.app, arthur, Discount(percent=50))
    assert club.list_asked(arthur) == [75]

    give_discount(club.app, arthur, Discount(percent=10))
    assert club.list_asked(arthur) == [130]


def test_a_change_of_rate_reprices_the_family_as_if_it_had_been_entered_at_once(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    change(club, lucie, EnrolmentEdit(category_id=club.rates["Gratuit"]))

    assert club.list_asked(lucie, arthur) == [None, 150]


def test_a_discount_that_is_kept_at_a_departure_stays_when_the_due_is_repriced(club: FamilyClub) -> None:
    lucie = club.add("Lucie Morel")
    club.go_to(date(2026, 10, 1))
    arthur = club.add("Arthur Morel", relative=lucie)
    club.go_to(date(2026, 11, 4))
    with answering(lambda question: question.alternative.startswith("Renoncer")):
        club.app.members.change_state(ChangeState(party_id=lucie, state=State.RESIGNED, since=club.app.today))
    assert club.list_asked(lucie, arthur) == [0, 130]

    add_course(club, arthur)
    assert club.list_asked(arthur) == [230]


def test_a_leaver_takes_the_discount_that_her_brother_loses_by_becoming_the_dearest(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.go_to(date(2026, 12, 1))
    record_departure(club.app, lucie, writes_off=False)

    add_course(club, arthur)

    assert club.list_asked(lucie, arthur) == [180, 250]


@pytest.mark.parametrize("leaver", [0, 1])
def test_leaving_the_family_raises_no_due_even_when_it_is_repriced(club: FamilyClub, leaver: int) -> None:
    lucie = club.add("Lucie Morel")
    club.go_to(date(2026, 10, 1))
    arthur = club.add("Arthur Morel", relative=lucie)
    club.app.members.remove_from_household((lucie, arthur)[leaver])
    assert club.list_asked(lucie, arthur) == [150, 130]

    add_course(club, arthur)
    assert club.list_asked(lucie, arthur) == [150, 230]


@pytest.mark.parametrize("leaver", [0, 1])
def test_a_family_that_was_a_mistake_loses_its_discount(club: FamilyClub, leaver: int) -> None:
    siblings = club.add_siblings()
    club.go_to(date(2026, 10, 1))
    with answering(lambda question: question.alternative == "Erreur de saisie" and "Arthur Morel" in question.text):
        club.app.members.remove_from_household(siblings[leaver])
    assert club.list_asked(*siblings) == [200, 150]

    add_course(club, siblings[1])
    assert club.list_asked(*siblings) == [200, 250]


def test_leaving_a_family_asks_nothing_if_no_discount_depends_on_it(club: FamilyClub) -> None:
    lucie, _arthur = club.add_siblings()
    free = club.add("Anne Morel", "Gratuit", relative=lucie)
    with answering(lambda question: pytest.fail(question.title)):
        club.app.members.remove_from_household(free)


def test_leaving_the_family_before_a_season_ends_its_discount(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.enrol(year=2027)
    club.app.members.remove_from_household(lucie)

    assert club.list_asked(arthur) == [130]
    assert club.list_asked(arthur, year=2027) == [150]


def test_leaving_the_club_before_a_season_ends_its_discount(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.enrol(year=2027)
    record_departure(club.app, lucie, writes_off=False)

    assert club.list_asked(arthur) == [130]
    assert club.list_asked(arthur, year=2027) == [150]


def test_a_cancelled_due_does_not_count(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    (due,) = club.app.dues.member_dues(lucie)
    club.app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Erreur")])

    assert club.list_asked(arthur) == [150]


def test_an_enrolment_whose_payment_was_a_mistake_does_not_count(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.mark_paid([lucie], PaymentMethod.CASH, club.app.today, 2027)
    club.app.dues.enrol([arthur], 2027)
    assert club.list_asked(arthur, year=2027) == [130]

    (payment,) = club.app.dues.payments()
    club.app.dues.cancel_payment(CancelPayment(id=payment.id, version=payment.version, reason="Erreur"))
    assert club.list_asked(lucie, arthur, year=2027) == [None, 150]


def test_members_who_are_put_in_one_family_get_the_discount(club: FamilyClub) -> None:
    members = [club.add("Lucie Morel", "Compétition"), club.add("Arthur Morel")]
    club.app.members.group_into_household(members)

    assert club.list_asked(*members) == [200, 130]


def test_dues_follow_a_rule_that_is_set_changed_and_removed(club: FamilyClub) -> None:
    club.set_rule(None)
    siblings = club.add_siblings()
    for rule, expected in [(TWENTY_OFF, 130), (TEN_PERCENT, 135), (None, 150)]:
        club.set_rule(rule)
        assert club.list_asked(*siblings) == [200, expected]


def test_a_percentage_follows_a_change_of_price(club: FamilyClub) -> None:
    club.set_rule(TEN_PERCENT)
    siblings = club.add_siblings()
    young, *others = club.app.dues.rates()
    club.app.dues.save_rates([replace(young, amount=Decimal(300)), *others])

    assert club.list_asked(*siblings) == [180, 300]


def test_an_impossible_rule_is_refused(club: FamilyClub) -> None:
    with pytest.raises(ValidationError) as refusal:
        club.set_rule(FamilyDiscount(Discount(percent=10), Discount(percent=120)))
    assert refusal.value.errors.keys() == {"family_discount"}


def test_the_next_season_inherits_the_rule_and_expects_it_of_whole_families(club: FamilyClub) -> None:
    club.add_siblings()
    club.open_next_season()

    assert club.app.dues.season_draft(2027).family_discount == TWENTY_OFF
    assert club.app.dues.season_totals(2027).expected.amount == 330


def test_one_who_returns_alone_pays_the_full_price(club: FamilyClub) -> None:
    _lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.enrol([arthur], 2027)

    assert club.list_asked(arthur, year=2027) == [150]


def list_quoted(club: FamilyClub, payer_id: int, *ticked_ids: int) -> list[Decimal]:
    """List what the payment form asks when some members' renewals for 2027-2028 are ticked."""
    ticks = {ExpectedDueId.for_enrolment(party_id, 2027): True for party_id in ticked_ids}
    draft = club.app.dues.members_draft([payer_id], 2027, PaymentChoices(with_family=True, ticks=ticks))
    return [due.expected for due in draft.list_ticked(ticks)]


def test_a_payment_quotes_the_discount_only_for_relatives_who_are_ticked_together(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    assert list_quoted(club, arthur) == [150]
    assert list_quoted(club, arthur, lucie) == [130, 200]

    club.app.dues.mark_paid([lucie], PaymentMethod.CASH, club.app.today, 2027)
    assert list_quoted(club, arthur) == [130]


def test_relatives_who_are_marked_paid_together_pay_the_discounted_total(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.mark_paid([arthur, lucie], PaymentMethod.CASH, club.app.today, 2027, seen_total=Decimal(330))

    totals = club.app.dues.season_totals(2027)
    assert (totals.received, totals.owed) == (330, 0)


@pytest.mark.parametrize("payer", [0, 1])
@pytest.mark.parametrize("child_count", [2, 3])
def test_the_familys_total_paid_for_one_child_is_offered_for_the_others(
    club: FamilyClub, payer: int, child_count: int
) -> None:
    children = list(club.add_siblings())
    if child_count == 3:
        children.append(club.add("Zoé Morel", relative=children[0], born_on=date(2018, 1, 1)))
    club.app.dues.mark_paid(children, PaymentMethod.CASH, club.app.today)
    club.open_next_season()

    amounts = [200, 130, 130][:child_count]
    payment = RecordPayment(
        party_id=children[payer],
        paid_on=club.app.today,
        amount=Decimal(sum(amounts)),
        method=PaymentMethod.TRANSFER,
        year=2027,
        keep_credit=True,
    )
    with answering(lambda question: question.highlights_alternative):
        club.app.dues.record_payment(payment)

    totals = club.app.dues.season_totals(2027)
    assert club.list_asked(*children, year=2027) == amounts
    assert (totals.received, totals.owed) == (sum(amounts), 0)


def test_a_payment_that_is_typed_late_ranks_its_enrolment_by_its_date(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.go_to(date(2027, 7, 5))
    club.app.dues.enrol([lucie], 2027)
    club.app.dues.mark_paid([arthur], PaymentMethod.CASH, date(2027, 6, 25), 2027)

    assert club.list_asked(arthur, lucie, year=2027) == [150, 180]


def test_a_corrected_payment_date_corrects_the_ranks(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    club.app.dues.enrol([lucie], 2027)
    club.app.dues.mark_paid([arthur], PaymentMethod.CASH, club.app.today, 2027)

    (payment,) = club.app.dues.payments()
    with answering(lambda question: "Arthur" in question.text and question.highlights_alternative):
        club.app.dues.edit_payment(EditPayment(id=payment.id, version=payment.version, paid_on=date(2027, 6, 14)))
    assert club.list_asked(arthur, lucie, year=2027) == [150, 180]


@pytest.mark.parametrize(
    ("line", "expected"), [("ARTHUR MOREL;;150,00", [None, 150]), ("LUCIE ET ARTHUR MOREL;;330,00", [200, 130])]
)
def test_a_transfer_renews_one_child_at_full_price_or_two_with_the_discount(
    club: FamilyClub, line: str, expected: list[int | None]
) -> None:
    siblings = club.add_siblings()
    club.app.dues.mark_paid(siblings, PaymentMethod.CASH, club.app.today)
    club.go_to(date(2027, 9, 20))
    accept_first_proposals(club.app, *import_bank_lines(club.app, f"15/09/2027;VIR {line}"))

    assert club.list_asked(*siblings, year=2027) == expected
    assert club.app.dues.season_totals(2027).owed == 0


def test_deleting_a_record_made_by_mistake_takes_back_the_discount(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.app.members.delete_members([lucie])

    assert club.list_asked(arthur) == [150]


def test_undoing_an_enrolment_takes_back_the_discount_that_it_gave(club: FamilyClub) -> None:
    arthur = club.add("Arthur Morel")
    club.add("Lucie Morel", "Compétition", arthur)
    club.app.undo()

    assert club.list_asked(arthur) == [150]


def test_the_seasons_list_names_the_discount_of_enrolments_and_renewals(club: FamilyClub) -> None:
    club.add_siblings()
    club.open_next_season()

    for year in (2026, 2027):
        reductions = {row.name: row.family_reduction for row in club.app.dues.season_list(year).rows}
        assert reductions == {"Lucie Morel": 0, "Arthur Morel": 20}


def test_the_form_quotes_the_discount_and_the_relatives_whose_dues_follow(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    club.open_next_season()
    together = club.app.dues.quote_enrolment(SaveEnrolment(party_ids=(lucie, arthur), year=2027, is_renewal=True))
    assert (together.after, together.family_reduction) == (330, 20)

    club.app.dues.enrol([arthur], 2027)
    second = club.app.dues.quote_enrolment(SaveEnrolment(party_ids=(lucie,), year=2027, is_renewal=True))
    assert (second.after, second.relative_amounts) == (200, {"Arthur Morel": 130})


def test_an_amount_set_by_hand_stays_when_the_user_keeps_it_under_a_new_rule(club: FamilyClub) -> None:
    lucie, arthur = club.add_siblings()
    zoe = club.add("Zoé Morel", relative=lucie, born_on=date(2018, 1, 1))
    club.app.dues.save_enrolment(SaveEnrolment(party_ids=(arthur,), year=2026, amount=Decimal(100), reason="Aide"))
    club.set_rule(FamilyDiscount(Discount(amount=Decimal(30))))

    assert club.list_asked(arthur, zoe) == [100, 120]


def test_a_later_online_order_does_not_fix_the_discount_of_a_sibling(app: Application) -> None:
    club = FamilyClub(app, TEN_PERCENT)
    lucie, arthur = club.add_siblings()
    club.go_to(date(2026, 10, 1))
    club.add("Zoé Morel", relative=lucie)
    order = SampleOrder(1, app.today, "Zoé Morel", [OrderedMember("Zoé Morel", "Jeune", 150)])
    import_members_list(app, build_members_list(order), year=2026)

    add_course(club, lucie)
    add_course(club, arthur)

    assert club.list_asked(lucie, arthur) == [300, 225]


def test_a_forgotten_rule_is_dated_from_each_change_of_an_enrolment(app: Application) -> None:
    club = FamilyClub(app, None)
    lucie, arthur = club.add_siblings()
    app.dues.record_payment(
        RecordPayment(party_id=arthur, paid_on=app.today, amount=Decimal(100), method=PaymentMethod.CASH)
    )
    club.go_to(date(2027, 2, 1))
    add_course(club, lucie)
    add_course(club, arthur)

    with answering(lambda _question: True):
        club.set_rule(TEN_PERCENT)

    assert [due.balance for due in app.dues.debts(date(2026, 12, 31)) if due.party_id == arthur] == [135 - 100]
    assert club.list_asked(lucie, arthur) == [300, 225]


def test_merging_a_duplicate_in_the_family_takes_back_its_discount(club: FamilyClub) -> None:
    first = club.add("Arthur Morel")
    second = club.add("Artur Morel", relative=first)
    assert club.list_asked(first, second) == [150, 130]

    merge(club.app, second, first)
    assert club.list_asked(second) == [150]


def test_the_expected_total_of_a_draft_scale_counts_its_discount(club: FamilyClub) -> None:
    club.add_siblings()
    (scale,) = club.app.dues.scale_detail().scales
    draft = SimulateScale(lines=scale.lines, effective_on=date(2027, 9, 1), family_discount=TEN_PERCENT)

    assert club.app.dues.simulate_scale(draft).amount == 335


@pytest.mark.parametrize("order", list(permutations(range(3))))
def test_renewals_of_one_day_give_the_quoted_dues_in_any_order(club: FamilyClub, order: tuple[int, ...]) -> None:
    club.set_rule(FamilyDiscount(Discount(percent=10), Discount(percent=25)))
    lucie, arthur = club.add_siblings()
    zoe = club.add("Zoé Morel", relative=lucie, activity_ids=(club.activities["Licence"],))
    family = (lucie, arthur, zoe)
    club.open_next_season()
    quoted = list_quoted(club, lucie, arthur, zoe)

    for index in order:
        club.app.dues.enrol([family[index]], 2027)
    assert club.list_asked(*family, year=2027) == quoted == [200, Decimal("112.50"), 165]


def test_a_request_and_a_certificate_name_the_discount(club: FamilyClub) -> None:
    _lucie, arthur = club.add_siblings()
    letters = club.app.dues_letters
    request = read_letter_texts(letters.prepare_calls(2026, [arthur]), arthur)[0]
    assert "130,00 €, après la réduction « famille »" in request

    club.app.dues.mark_paid([arthur], PaymentMethod.CASH, club.app.today)
    certificate = read_letter_texts(letters.prepare_certificates(2026, [arthur]), arthur)[0]
    assert "130,00 € après réduction famille" in certificate


def test_a_repeated_cheque_is_reported_before_any_question_about_the_discount(club: FamilyClub) -> None:
    def wait_for_user(question: ActionQuestion) -> bool:
        raise UnansweredQuestionError(question)

    lucie, arthur = club.add_siblings()
    club.open_next_season()
    cheque = RecordPayment(
        party_id=arthur,
        paid_on=club.app.today,
        amount=Decimal(150),
        year=2027,
        method=PaymentMethod.CHEQUE,
        cheque_number="71",
        bank="Banque du Val",
    )
    club.app.dues.record_payment(cheque)

    with answering(wait_for_user):
        with pytest.raises(UnansweredQuestionError):
            club.app.dues.record_payment(replace(cheque, party_id=lucie, cheque_number="72"))
        with pytest.raises(DuplicateChequeError):
            club.app.dues.record_payment(replace(cheque, party_id=lucie))
