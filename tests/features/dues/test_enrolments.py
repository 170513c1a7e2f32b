"""Test enrolments: who gets one, what it costs, when it follows a change, and households."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.field_copying import copy_fields
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import ActionQuestion, answering, answering_choices
from secretariat.features.association.commands import CreateAssociation, UpdateAssociation
from secretariat.features.association.rules.enums import MembershipYearKind
from secretariat.features.dues.commands import (
    AddDueLines,
    CallDues,
    CancelDue,
    RecordPayment,
    SaveScale,
    SimulateScale,
    StartSeason,
)
from secretariat.features.dues.rules.pricing import LateJoining
from secretariat.features.dues.rules.rates import PricedActivity, Rate
from secretariat.features.dues.rules.reductions import Reduction, ReductionKind
from secretariat.features.dues.rules.settlement import DuesStatus, Prorata
from secretariat.features.dues.service.payment_checks import NothingOwedError
from secretariat.features.dues.service.renewals import NobodyToEnrolError
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.members.commands import BulkChange, ChangeState
from secretariat.features.members.rules.discounts import Discount
from secretariat.features.members.rules.members import State
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.club import CHOIR_RATES, create_club, give_discount
from tests.helpers.departures import record_departure
from tests.helpers.due_amounts import quote_renewal, set_due_amount
from tests.helpers.enrolments import load_unrenewed_ids, save_discount
from tests.helpers.families import add_person

UP_TO_DATE = DuesStatus.UP_TO_DATE
LATE = DuesStatus.LATE
pytestmark = pytest.mark.both_databases


@pytest.fixture
def rates(app: Application) -> dict[str, int]:
    return create_club(app)


@pytest.fixture
def mixed_rates(app: Application) -> dict[str, int]:
    """Create an association of persons and organisations, in which dues are called."""
    association = CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH)
    InitialSetup(association=association, rates=CHOIR_RATES).perform(app)
    return {category.name: category.id for category in app.members.categories()}


@pytest.fixture
def _changes_accepted() -> Iterator[None]:
    with answering(lambda _question: True):
        yield


@pytest.fixture
def questions() -> Iterator[list[ActionQuestion]]:
    """Collect the questions asked, which all get their proposed answer."""
    asked: list[ActionQuestion] = []

    def respond(question: ActionQuestion) -> bool:
        asked.append(question)
        return False

    with answering(respond):
        yield asked


@pytest.fixture
def piano(app: Application, rates: dict[str, int]) -> int:
    app.dues.save_activities([PricedActivity(name="Piano", amount=Decimal(150))])
    return app.dues.activities()[0].activity_id


def get_amounts_by_year(app: Application, party_id: int) -> dict[int, Decimal]:
    return {due.year: due.called for due in app.dues.member_dues(party_id) if not due.is_cancelled}


def add_couple(app: Application, rates: dict[str, int]) -> tuple[int, int]:
    michel, annie = (add_person(app, name, category_id=rates["Couple"]) for name in ("Michel Duval", "Annie Duval"))
    app.members.group_into_household([michel, annie])
    return michel, annie


def get_debts_by_name(app: Application) -> dict[str, Decimal]:
    return {due.names: due.balance for due in app.dues.debts()}


def list_statuses(app: Application, *party_ids: int, on: date | None = None) -> list[DuesStatus]:
    return [app.dues.dues_status(party_id, on).standing for party_id in party_ids]


def mark_paid(app: Application, *party_ids: int) -> int:
    return app.dues.mark_paid(party_ids, PaymentMethod.CHEQUE, app.today)


def change_rate(app: Application, party_id: int, category_id: int) -> None:
    app.members.bulk_change(BulkChange(party_ids=(party_id,), category_id=category_id))


def change_amount(app: Application, name: str, amount: int) -> None:
    rates = [replace(rate, amount=Decimal(amount)) if rate.name == name else rate for rate in app.dues.rates()]
    app.dues.save_rates(rates)


def leave(app: Application, party_id: int, state: State = State.RESIGNED) -> None:
    app.members.change_state(ChangeState(party_id=party_id, state=state, since=app.today))


def go_to_next_season(app: Application, clock: FixedClock) -> None:
    clock.instant = datetime(2027, 9, 2, 10, tzinfo=UTC)
    app.members.apply_scheduled_states()


def test_a_member_is_late_from_the_day_of_joining(app: Application, rates: dict[str, int]) -> None:
    anne = add_person(app, "Anne Roy", joined_on=app.today)

    assert get_debts_by_name(app) == {"Anne Roy": 40}
    assert list_statuses(app, anne) == [LATE]
    _message, values = app.dues.dues_status(anne).reason
    assert values == {"year": "2026-2027"}
    assert app.dues.debts(date(2027, 5, 31)) == ()


def test_a_member_with_a_free_rate_owes_nothing(app: Application, rates: dict[str, int]) -> None:
    guest = add_person(app, "Paul Fabre", category_id=rates["Gratuit"])

    assert get_debts_by_name(app) == {}
    assert list_statuses(app, guest) == [DuesStatus.EXEMPT]


@pytest.mark.usefixtures("_changes_accepted")
def test_a_lower_rate_turns_the_excess_into_credit_and_a_higher_one_uses_it(
    app: Application, rates: dict[str, int]
) -> None:
    anne = add_person(app, "Anne Roy")
    mark_paid(app, anne)

    change_rate(app, anne, rates["Réduit"])
    assert get_debts_by_name(app) == {}
    assert app.dues.payment_draft(anne).credit == 40 - 25

    change_amount(app, "Réduit", 45)
    assert get_debts_by_name(app) == {"Anne Roy": 45 - 40}
    assert app.dues.payment_draft(anne).credit == 0

    change_rate(app, anne, rates["Gratuit"])
    assert get_debts_by_name(app) == {}
    assert app.dues.payment_draft(anne).credit == 40

    change_rate(app, anne, rates["Normal"])
    assert list_statuses(app, anne) == [UP_TO_DATE]
    assert app.dues.payment_draft(anne).credit == 0

    app.undo()
    assert app.dues.payment_draft(anne).credit == 40


def test_changes_made_by_hand_survive_a_change_of_rates(app: Application, rates: dict[str, int]) -> None:
    reduced, cancelled = (app.dues.member_dues(add_person(app, name))[0] for name in ("Anne Roy", "Paul Fabre"))
    set_due_amount(app, reduced, 10, "Bureau")
    app.dues.cancel_dues([CancelDue(id=cancelled.id, version=cancelled.version, reason="Malade")])
    change_amount(app, "Normal", 45)
    assert get_debts_by_name(app) == {"Anne Roy": 10}


def test_a_member_added_by_mistake_is_deleted_or_merged_without_owing_twice(
    app: Application, rates: dict[str, int]
) -> None:
    anne, duplicate, mistake = (add_person(app, name) for name in ("Anne Roy", "Anne Roi", "Paul Fabre"))
    app.members.delete_members([mistake])
    merge_id = app.merge.merge(MergeRecords(kept_id=anne, absorbed_id=duplicate))
    assert [(due.party_id, due.balance) for due in app.dues.debts()] == [(anne, 40)]

    app.merge.unmerge(merge_id)
    assert get_debts_by_name(app) == {"Anne Roy": 40, "Anne Roi": 40}


def test_a_member_who_leaves_owes_the_rest_unless_it_is_written_off(app: Application, rates: dict[str, int]) -> None:
    anne = add_person(app, "Anne Roy")
    paul = add_person(app, "Paul Fabre")
    app.dues.record_payment(RecordPayment(party_id=paul, paid_on=app.today, amount=Decimal(30)))

    leave(app, paul)
    record_departure(app, anne, writes_off=True)
    assert get_debts_by_name(app) == {"Paul Fabre": 10}

    app.undo()
    assert get_debts_by_name(app) == {"Anne Roy": 40, "Paul Fabre": 10}


@pytest.mark.usefixtures("_changes_accepted")
def test_a_household_owes_its_rate_once_and_either_spouse_settles_it(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    son = add_person(app, "Luc Duval", category_id=rates["Étudiant"])
    app.members.group_into_household([michel, son])
    assert get_debts_by_name(app) == {"Michel Duval et Annie Duval": 65, "Luc Duval": 25}
    assert list_statuses(app, michel, annie) == [LATE, LATE]

    app.dues.record_payment(RecordPayment(party_id=annie, paid_on=app.today, amount=Decimal(65)))
    assert list_statuses(app, michel, annie, son) == [UP_TO_DATE, UP_TO_DATE, LATE]

    # Annie paid, so the due stays with her when Michel leaves the household.
    app.members.remove_from_household(michel)
    assert get_debts_by_name(app) == {"Michel Duval": 65, "Luc Duval": 25}


def test_marking_a_selection_paid_counts_a_household_once_and_is_one_undo_step(
    app: Application, rates: dict[str, int]
) -> None:
    everybody = (*add_couple(app, rates), add_person(app, "Anne Roy"))
    assert mark_paid(app, *everybody) == 2
    assert get_debts_by_name(app) == {}

    with pytest.raises(NothingOwedError):
        mark_paid(app, *everybody)

    app.undo()
    assert sum(get_debts_by_name(app).values()) == 65 + 40


@pytest.mark.usefixtures("_changes_accepted")
def test_two_members_who_paid_separately_get_credit_when_they_share_a_household_rate(
    app: Application, rates: dict[str, int]
) -> None:
    michel = add_person(app, "Michel Duval")
    annie = add_person(app, "Annie Duval")
    mark_paid(app, michel, annie)

    app.members.group_into_household([michel, annie])
    change_rate(app, michel, rates["Couple"])
    change_rate(app, annie, rates["Couple"])
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]
    assert sum(payment.credit for payment in app.dues.payments()) == 2 * 40 - 65


def test_the_survivor_stays_covered_by_a_paid_household_due(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    mark_paid(app, michel)
    leave(app, michel, State.DECEASED)
    assert get_debts_by_name(app) == {}
    assert list_statuses(app, annie) == [UP_TO_DATE]


def test_the_survivor_owes_an_unpaid_household_due(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    leave(app, michel, State.DECEASED)
    assert get_debts_by_name(app) == {"Annie Duval": 65}
    assert list_statuses(app, annie) == [LATE]


def test_erasing_the_payer_leaves_the_spouse_paid_up(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    mark_paid(app, michel)
    leave(app, michel)
    app.anonymise([michel])
    assert get_debts_by_name(app) == {}
    assert list_statuses(app, annie) == [UP_TO_DATE]
    assert [due.names for due in app.dues.member_dues(annie)] == ["Annie Duval"]


def test_deleting_or_merging_a_spouse_leaves_one_due(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    duplicate = add_person(app, "Anie Duval", category_id=rates["Couple"])
    mark_paid(app, duplicate)

    app.merge.merge(MergeRecords(kept_id=annie, absorbed_id=duplicate))
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]

    app.members.delete_members([michel])
    assert get_debts_by_name(app) == {}
    assert list_statuses(app, annie) == [UP_TO_DATE]


def test_a_new_season_carries_the_rates_over_without_an_undo_step_or_a_change_to_the_past(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    michel, annie = add_couple(app, rates)
    mark_paid(app, annie)
    add_person(app, "Anne Roy")

    go_to_next_season(app, clock)
    assert [due.label for due in app.dues.debts()] == ["2026-2027"]
    assert app.dues.dues_status(michel).renewal == 65

    # Undo skips the change of season, and removes Anne.
    app.undo()
    assert get_debts_by_name(app) == {}

    # Changes made in the new season leave the former one as it was.
    app.members.remove_from_household(annie)
    change_amount(app, "Couple", 70)
    assert list_statuses(app, michel, annie, on=date(2027, 8, 31)) == [UP_TO_DATE, UP_TO_DATE]
    assert [rate.amount for rate in app.dues.rates(date(2027, 8, 31)) if rate.name == "Couple"] == [65]
    assert app.dues.dues_status(michel).renewal == 70
    assert load_unrenewed_ids(app) == {michel, annie}


def test_a_locked_period_is_corrected_from_today_on(app: Application, rates: dict[str, int]) -> None:
    anne, paul = (add_person(app, name, joined_on=date(2020, 1, 1)) for name in ("Anne Roy", "Paul Fabre"))
    app.closing.lock(date(2026, 12, 31))

    change_rate(app, anne, rates["Réduit"])
    change_amount(app, "Réduit", 30)
    record_departure(app, paul, writes_off=True)
    add_person(app, "Léa Petit", joined_on=date(2020, 1, 1))

    assert get_debts_by_name(app) == {"Anne Roy": 30, "Léa Petit": 40}
    assert [due.balance for due in app.dues.debts(date(2026, 12, 31))] == [40, 40]


def test_paying_before_the_call_settles_one_member_and_the_call_takes_the_others(
    app: Application, mixed_rates: dict[str, int]
) -> None:
    anne = add_person(app, "Anne Roy")
    paul = add_person(app, "Paul Fabre")
    michel, annie = add_couple(app, mixed_rates)

    app.dues.record_payment(RecordPayment(party_id=anne, paid_on=app.today, amount=Decimal(40)))
    assert list_statuses(app, anne, paul) == [UP_TO_DATE, DuesStatus.TO_RENEW]
    assert get_debts_by_name(app) == {}
    assert app.dues.campaign_detail().campaign is None

    # The call takes only those who have not paid.
    call = copy_fields(CallDues, app.dues.campaign_draft())
    assert app.dues.preview_campaign(call).total == 40 + 65
    app.dues.call_dues(call)
    assert get_debts_by_name(app) == {"Paul Fabre": 40, "Michel Duval et Annie Duval": 65}
    assert app.dues.campaign_detail().uncalled_count == 0

    # A called due that is paid still covers both spouses once they part.
    mark_paid(app, annie)
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]

    app.members.remove_from_household(michel)
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]


def test_undoing_a_payment_made_before_the_call_leaves_no_debt(app: Application, mixed_rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, mixed_rates)
    draft = app.dues.payment_draft(annie)
    parts = {due.charge.id: due.charge.balance for due in draft.dues}
    app.dues.record_payment(
        RecordPayment(party_id=annie, paid_on=app.today, amount=draft.expected, allocation=parts, owed=draft.owed)
    )
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]

    app.undo()
    assert list_statuses(app, annie) == [DuesStatus.TO_RENEW]
    assert get_debts_by_name(app) == {}

    app.redo()
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]


def test_a_rate_that_a_member_has_cannot_be_removed(app: Application, rates: dict[str, int]) -> None:
    add_person(app, "Anne Roy")
    _normal, reduced, *_others = app.dues.rates()

    with pytest.raises(UserError, match="Normal"):
        app.dues.save_rates([reduced])


def test_rates_with_a_duplicate_name_or_no_name_are_refused(app: Application, rates: dict[str, int]) -> None:
    normal, *_others = app.dues.rates()

    with pytest.raises(ValidationError) as error:
        app.dues.save_rates([normal, Rate(name="normal", amount=Decimal(1)), Rate(name=" ", amount=Decimal(1))])
    assert set(error.value.errors) == {"rates.1", "rates.2"}


def test_one_save_swaps_the_names_of_rates_adds_one_and_removes_the_unused(
    app: Application, rates: dict[str, int]
) -> None:
    add_person(app, "Anne Roy")
    normal, reduced, *_others = app.dues.rates()

    app.dues.save_rates(
        [replace(normal, name="Réduit"), replace(reduced, name="Normal"), Rate(name="Enfant", amount=Decimal(10))]
    )
    assert [(rate.name, rate.amount) for rate in app.dues.rates()] == [("Réduit", 40), ("Normal", 25), ("Enfant", 10)]
    assert len(app.members.categories()) == 3


def test_a_season_that_began_with_the_former_rates_can_still_be_changed(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    mark_paid(app, add_person(app, "Anne Roy"))
    go_to_next_season(app, clock)
    app.dues.enrol()
    draft = app.dues.season_draft()
    assert draft.period.label == "2027-2028"
    assert draft.has_begun

    raised = tuple(replace(rate, amount=rate.amount + 2) for rate in draft.rates)
    app.dues.start_season(StartSeason(year=2027, rates=raised))
    assert get_debts_by_name(app) == {"Anne Roy": 42}
    assert app.dues.season_draft().period.label == "2028-2029"


def test_the_expected_total_counts_a_household_rate_once(app: Application, rates: dict[str, int]) -> None:
    add_couple(app, rates)
    add_person(app, "Yves Briand", category_id=rates["Normal"])
    scale = app.dues.scale_detail().scales[0]
    total = app.dues.simulate_scale(SimulateScale(effective_on=scale.effective_on, lines=scale.lines))
    assert total.amount == 65 + 40


def test_a_credit_is_used_by_the_enrolment_and_not_by_the_start_of_the_season(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    anne = add_person(app, "Anne Roy", joined_on=date(2015, 1, 1))
    app.dues.record_payment(RecordPayment(party_id=anne, amount=Decimal(50), paid_on=app.today, keep_credit=True))
    go_to_next_season(app, clock)
    assert get_debts_by_name(app) == {}
    assert app.dues.payments()[0].credit == 50 - 40

    app.dues.enrol([anne])
    assert get_debts_by_name(app) == {"Anne Roy": 40 - 10}
    assert app.dues.payments()[0].credit == 0


def test_a_rate_change_after_payment_asks_first_and_by_default_waits_for_the_next_season(
    app: Application, rates: dict[str, int], piano: int, questions: list[ActionQuestion]
) -> None:
    anne = add_person(app, "Anne Roy", category_id=rates["Réduit"])
    mark_paid(app, anne)

    change_rate(app, anne, rates["Normal"])
    (question,) = questions
    assert "40,00" in question.text
    assert question.proposed == "Garder le montant"

    app.dues.enrol([anne], 2027)
    assert get_amounts_by_year(app, anne) == {2026: 25, 2027: 40}
    assert get_debts_by_name(app) == {}

    # A change that is agreed to reprices the paid season too.
    with answering(lambda _question: True):
        app.members.bulk_change(BulkChange(party_ids=(anne,), add_activity_ids=(piano,)))
    assert get_amounts_by_year(app, anne) == {2026: 25 + 150, 2027: 40 + 150}


def test_leaving_a_paid_household_costs_nothing_until_the_next_season(
    app: Application, rates: dict[str, int], questions: list[ActionQuestion]
) -> None:
    michel, annie = add_couple(app, rates)
    mark_paid(app, annie)
    app.members.remove_from_household(michel)
    assert len(questions) == 1
    assert list_statuses(app, michel, annie) == [UP_TO_DATE, UP_TO_DATE]
    assert [due.owed for due in app.dues.enrol(year=2027).dues] == [65, 65]


def test_a_newcomer_to_a_paid_household_adds_only_her_activities_without_a_question(
    app: Application, rates: dict[str, int], piano: int, questions: list[ActionQuestion]
) -> None:
    michel, _annie = add_couple(app, rates)
    mark_paid(app, michel)

    luc = add_person(app, "Luc Duval", category_id=rates["Couple"], housemate_id=michel)
    assert questions == []
    assert list_statuses(app, luc) == [UP_TO_DATE]

    add_person(app, "Léa Duval", category_id=rates["Couple"], housemate_id=michel, activity_ids=(piano,))
    assert len(questions) == 0
    assert get_amounts_by_year(app, michel) == {2026: 65 + 150}


@pytest.mark.usefixtures("_changes_accepted")
def test_a_widow_who_takes_a_personal_rate_keeps_what_the_couple_paid(app: Application, rates: dict[str, int]) -> None:
    michel, annie = add_couple(app, rates)
    mark_paid(app, michel)
    leave(app, michel, State.DECEASED)
    change_rate(app, annie, rates["Normal"])
    assert get_amounts_by_year(app, annie) == {2026: 40}
    assert get_debts_by_name(app) == {}
    assert app.dues.payments()[0].credit == 65 - 40


def test_the_holders_discount_reduces_the_household_rate_and_each_members_discount_her_own_activities(
    app: Application, rates: dict[str, int], piano: int
) -> None:
    michel, annie = add_couple(app, rates)
    give_discount(app, michel, Discount(percent=20))
    give_discount(app, annie, Discount(amount=Decimal(30), year=2026))
    assert get_amounts_by_year(app, annie) == {2026: 52}  # 65 less 20 %

    app.members.bulk_change(BulkChange(party_ids=(annie,), add_activity_ids=(piano,)))
    app.dues.enrol([michel], 2027, with_household=False)
    assert get_amounts_by_year(app, michel) == {2026: 52 + 150 - 30, 2027: 52}

    app.dues.enrol([annie], 2027)
    assert get_amounts_by_year(app, annie) == {2026: 52 + 150 - 30, 2027: 52 + 150}


@pytest.mark.parametrize(
    ("percent", "expected"),
    [
        pytest.param(10, "76.00", id="first-year reduction wins"),  # half of 40 + 150 less 20 %
        pytest.param(33, "63.65", id="own discount wins"),  # half of 40 + 150 less 33 %
    ],
)
def test_the_better_reduction_applies_before_late_joining(
    app: Application, piano: int, percent: int, expected: str
) -> None:
    first_year = Reduction(kind=ReductionKind.FIRST_YEAR, percent=20)
    app.dues.save_scale(copy_fields(SaveScale, app.dues.scale_detail().scales[0], reductions=(first_year,)))
    half = LateJoining(Prorata.FROM_DATE, 50, date(2027, 3, 1))
    app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), late_joining=half))
    add_person(app, "Anne Roy", joined_on=date(2027, 3, 1), activity_ids=(piano,), discount=Discount(percent=percent))
    assert get_debts_by_name(app) == {"Anne Roy": Decimal(expected)}


def test_a_late_joining_reduction_applies_only_to_unpaid_newcomers_and_in_every_season(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    add_person(app, "Anne Roy", joined_on=date(2027, 3, 1))
    add_person(app, "Luc Morel", joined_on=date(2027, 2, 28))
    paul = add_person(app, "Paul Fabre", joined_on=date(2027, 4, 1))
    mark_paid(app, paul)

    half = LateJoining(Prorata.FROM_DATE, 50, date(2027, 3, 1))
    app.dues.start_season(StartSeason(year=2026, rates=app.dues.rates(), late_joining=half))
    assert get_debts_by_name(app) == {"Anne Roy": 20, "Luc Morel": 40}

    clock.instant = datetime(2028, 3, 5, 10, tzinfo=UTC)
    app.dues.enrol([paul])
    assert get_amounts_by_year(app, paul) == {2026: 40, 2027: 40}
    assert get_amounts_by_year(app, add_person(app, "Léa Petit", joined_on=app.today)) == {2027: 20}


def test_a_member_to_renew_whose_price_is_zero_stays_up_to_date(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    paul = add_person(app, "Paul Fabre", discount=Discount(percent=100))

    clock.instant = datetime(2027, 9, 25, 10, tzinfo=UTC)
    assert list_statuses(app, paul) == [DuesStatus.TO_RENEW]
    assert app.dues.dues_status(paul).is_up_to_date


def test_a_member_to_renew_is_up_to_date_on_the_first_day_and_again_once_she_pays(
    app: Application, rates: dict[str, int], clock: FixedClock
) -> None:
    anne = add_person(app, "Anne Roy")
    mark_paid(app, anne)
    app.dues.create_deposit_slip(app.dues.undeposited_cheques().ids)

    clock.instant = datetime(2027, 9, 25, 10, tzinfo=UTC)
    assert list_statuses(app, anne) == [DuesStatus.TO_RENEW]

    mark_paid(app, anne)
    assert [app.dues.dues_status(anne, date(2027, 9, day)).is_up_to_date for day in (1, 2, 25)] == [True, False, True]


def test_a_newcomer_for_the_next_season_is_not_enrolled_in_the_current_one(
    app: Application, rates: dict[str, int]
) -> None:
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates()))
    anne = add_person(app, "Anne Roy", joined_on=app.today, season_year=2027)
    assert get_amounts_by_year(app, anne) == {2027: 40}
    assert get_debts_by_name(app) == {}
    assert list_statuses(app, anne) == [DuesStatus.NEXT_SEASON]

    with pytest.raises(NobodyToEnrolError):
        app.dues.enrol()


def test_nobody_is_enrolled_two_seasons_ahead(app: Application, rates: dict[str, int]) -> None:
    app.dues.start_season(StartSeason(year=2027, rates=app.dues.rates()))
    anne = add_person(app, "Anne Roy", joined_on=app.today, season_year=2027)

    with pytest.raises(UserError, match="2028-2029"):
        app.dues.enrol([anne], 2028)


def test_a_candidate_is_enrolled_only_once_admitted(app: Application, rates: dict[str, int]) -> None:
    anne = add_person(app, "Anne Roy", state=State.CANDIDATE)
    with pytest.raises(NobodyToEnrolError):
        app.dues.enrol([anne])

    app.members.change_state(ChangeState(party_id=anne, state=State.ACTIVE, since=app.today))
    assert get_debts_by_name(app) == {"Anne Roy": 40}


def test_a_cancelled_due_cannot_be_adjusted(app: Application, rates: dict[str, int]) -> None:
    anne = add_person(app, "Anne Roy")
    app.dues.cancel_dues(
        [
            copy_fields(
                CancelDue, app.dues.member_dues(anne)[0], reason="Malade", defaulted=("changed_on", "ends_enrolment")
            )
        ]
    )

    with pytest.raises(UserError, match="annulée"):
        app.dues.add_due_lines(
            copy_fields(
                AddDueLines, app.dues.member_dues(anne)[0], vat_rate=Decimal(20), defaulted=("amounts", "changed_on")
            )
        )


def test_a_cancelled_due_returns_only_if_its_member_is_enrolled_by_name(
    app: Application, rates: dict[str, int]
) -> None:
    anne = add_person(app, "Anne Roy")
    app.dues.cancel_dues(
        [
            copy_fields(
                CancelDue, app.dues.member_dues(anne)[0], reason="Malade", defaulted=("changed_on", "ends_enrolment")
            )
        ]
    )

    with pytest.raises(NobodyToEnrolError):
        app.dues.enrol()

    app.dues.enrol([anne])
    assert get_debts_by_name(app) == {"Anne Roy": 40}


def test_a_called_due_is_protected_and_a_later_member_is_enrolled_at_once(
    app: Application, mixed_rates: dict[str, int], questions: list[ActionQuestion]
) -> None:
    anne = add_person(app, "Anne Roy")
    app.dues.call_dues(copy_fields(CallDues, app.dues.campaign_draft()))
    paul = add_person(app, "Paul Fabre")
    app.members.bulk_change(BulkChange(party_ids=(anne, paul), category_id=mixed_rates["Réduit"]))
    assert len(questions) == 1
    assert get_debts_by_name(app) == {"Anne Roy": 40, "Paul Fabre": 25}


def test_a_rolling_year_is_to_renew_from_its_anniversary(app: Application, clock: FixedClock) -> None:
    association = CreateAssociation(
        name="Amicale", member_kind=MemberKind.PERSONS, year_kind=MembershipYearKind.ROLLING
    )
    InitialSetup(association=association, rates=CHOIR_RATES).perform(app)
    anne = add_person(app, "Anne Roy", joined_on=date(2027, 5, 10))
    mark_paid(app, anne)
    days = (date(2028, 5, 9), date(2028, 5, 10), date(2029, 2, 1))
    assert [app.dues.dues_status(anne, day).renewal for day in days] == [None, 40, 40]

    clock.instant = datetime(2029, 2, 1, 10, tzinfo=UTC)
    assert quote_renewal(app, anne, 2029) == 40
    app.dues.enrol([anne])
    assert [(due.starts_on, due.ends_on) for due in app.dues.debts()] == [(date(2028, 5, 10), date(2029, 5, 9))]


def test_correcting_the_first_month_moves_the_season_with_its_enrolments(app: Application, piano: int) -> None:
    anne = add_person(app, "Anne Roy", activity_ids=(piano,))
    app.association.update_association(copy_fields(UpdateAssociation, app.association.detail(), year_start_month=2))
    assert get_amounts_by_year(app, anne) == {2027: 40 + 150}
    assert load_unrenewed_ids(app) == set()


def test_an_activity_can_be_dropped_for_the_next_season_but_not_while_somebody_is_enrolled_for_it(
    app: Application, piano: int
) -> None:
    anne = add_person(app, "Anne Roy", activity_ids=(piano,))
    with pytest.raises(UserError, match="Piano"):
        app.dues.save_activities([])

    # The same name in another case is the same activity, at a new price.
    app.dues.save_activities([PricedActivity(name="piano", amount=Decimal(160))])
    with answering_choices(lambda _question: (None,)):  # she takes nothing instead
        app.dues.save_activities([], 2027)
    app.dues.enrol(year=2027)
    assert get_amounts_by_year(app, anne) == {2026: 40 + 160, 2027: 40}


@pytest.mark.usefixtures("piano")
def test_activities_with_a_negative_price_a_duplicate_name_or_no_name_are_refused(app: Application) -> None:
    wrong = [PricedActivity(name=name, amount=Decimal(price)) for name, price in (("A", -1), ("a", 1), (" ", 1))]
    with pytest.raises(ValidationError) as error:
        app.dues.save_activities(wrong)
    assert set(error.value.errors) == {"activities.0", "activities.1", "activities.2"}


def test_a_discount_that_only_the_enrolment_has_can_be_removed(app: Application, rates: dict[str, int]) -> None:
    anne = add_person(app, "Anne Roy")
    half = Discount(percent=50)
    save_discount(app, (anne,), 2026, replace(half, year=2026))
    assert get_debts_by_name(app) == {"Anne Roy": 20}
    save_discount(app, (anne,), 2026, None)
    assert get_debts_by_name(app) == {"Anne Roy": 40}
