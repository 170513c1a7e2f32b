"""Test which headcount prices a due, its correction, and the letter that asks for headcounts."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.questions import ActionQuestion, answering
from secretariat.db.change_feed import Changes
from secretariat.features.dues.commands import (
    AddDueLines,
    CloseCampaign,
    RecordPayment,
    SaveEnrolment,
    SaveScale,
)
from secretariat.features.dues.rows.dues import DueRow
from secretariat.features.dues.rules.enrolment_edits import EnrolmentEdit
from secretariat.features.dues.rules.reductions import Reduction, ReductionKind
from secretariat.features.dues.rules.reminder_schedule import SEASON_TOPIC
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import DuesStatus
from secretariat.features.ledger.rules.kinds import AdjustmentKind
from secretariat.features.member_import.rows import ImportAnswers
from secretariat.features.members.commands import SetHeadcount
from secretariat.features.members.models import Party
from tests.helpers import member_imports
from tests.helpers.services.dues_letters_sample import addressee, create_debtors, read_letter_texts, record_sent_letter
from tests.helpers.services.dues_sample import (
    COMPANIES,
    JANUARY,
    SCHOOLS,
    add_member,
    build_brackets,
    build_dues_call,
    prepare,
    prepare_with_dues,
    save_scale,
)
from tests.helpers.services.headcounts import correct_headcount
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases


@pytest.fixture
def members(app: Application) -> dict[str, int]:
    """Create the sample: Brume has 12 employees (600 €), Caillou 9 (300 €), Nacelle 51 (1 200 €)."""
    return prepare_with_dues(app)


MARCH = date(2027, 3, 18)


def pay(app: Application, party_id: int, amount: int) -> None:
    app.dues.record_payment(RecordPayment(party_id=party_id, paid_on=date(2027, 2, 1), amount=Decimal(amount)))


def record_headcount(app: Application, party_id: int, count: int, counted_on: date) -> None:
    app.members.set_headcount(SetHeadcount(party_id=party_id, count=count, counted_on=counted_on))


def list_headcounts(app: Application, party_id: int) -> list[tuple[date, int]]:
    return [(row.counted_on, row.count) for row in app.members.member(party_id).headcounts]


def list_amounts(app: Application, party_id: int) -> list[Decimal]:
    """List the amounts of a member's dues, the latest year first."""
    return [due.called for due in app.dues.member_dues(party_id)]


def set_parent(app: Application, party_id: int, parent_id: int | None) -> None:
    with app.store.write("Sample") as unit:
        unit.get(Party, party_id).parent_id = parent_id


def call_next_year(app: Application) -> None:
    scale_id = app.dues.scale_detail().scales[0].id
    app.dues.call_dues(build_dues_call(scale_id, year=2028, called_on=app.today))


def test_hiring_after_the_call_counts_for_next_year_without_a_notice(app: Application, members: dict[str, int]) -> None:
    changes_seen: list[Changes] = []
    app.changes.subscribe(changes_seen.append)

    record_headcount(app, members["Caillou"], 14, MARCH)
    assert not changes_seen[-1].notices

    call_next_year(app)
    assert list_amounts(app, members["Caillou"]) == [600, 300]


def accept_amount(question: ActionQuestion) -> bool:
    return question.highlights_alternative


def move_to_january(app: Application, day: int) -> None:
    app.store.clock = FixedClock(datetime(2027, 1, day, 10, tzinfo=UTC))


@pytest.mark.parametrize("counted_on", [JANUARY, JANUARY - timedelta(days=1)])
def test_a_headcount_of_the_call_that_is_typed_late_reprices_the_due(
    app: Application, members: dict[str, int], counted_on: date
) -> None:
    with answering(accept_amount):
        assert_undoable(app, lambda: record_headcount(app, members["Caillou"], 14, counted_on))

    (due,) = app.dues.member_dues(members["Caillou"])
    assert (due.called, due.headcount) == (600, 14)


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_notice_tells_that_a_due_does_not_follow_the_headcount_of_its_call(
    app: Application, members: dict[str, int], is_closed: bool
) -> None:
    if is_closed:
        campaign = app.dues.campaign_detail().campaigns[0]
        app.dues.close_campaign(CloseCampaign(id=campaign.id, version=campaign.version))
    changes_seen: list[Changes] = []
    app.changes.subscribe(changes_seen.append)

    with answering(lambda _question: is_closed):
        record_headcount(app, members["Caillou"], 14, JANUARY)

    assert list_amounts(app, members["Caillou"]) == [300]
    assert "300,00" in changes_seen[-1].notices[0]


def test_a_headcount_older_than_that_of_the_call_changes_no_due(app: Application, members: dict[str, int]) -> None:
    with answering(accept_amount):
        record_headcount(app, members["Caillou"], 60, date(2001, 1, 1))
    assert list_amounts(app, members["Caillou"]) == [300]


def test_a_member_of_a_free_bracket_gets_a_due_when_its_headcount_is_corrected(app: Application) -> None:
    party_id = prepare(app)["Caillou"]
    first, *others = build_brackets()
    app.dues.call_dues(build_dues_call(save_scale(app, (replace(first, amount=Decimal(0)), *others))))

    with answering(accept_amount):
        record_headcount(app, party_id, 14, JANUARY)
    assert list_amounts(app, party_id) == [600]


def test_a_correction_in_the_form_reaches_a_later_call_that_used_the_same_headcount(
    app: Application, members: dict[str, int]
) -> None:
    call_next_year(app)
    with answering(accept_amount):
        correct_headcount(app, members["Caillou"], 14)
    assert list_amounts(app, members["Caillou"]) == [600, 600]


@pytest.mark.parametrize(("is_recent", "amount"), [(True, 600), (False, 300)])
def test_an_imported_headcount_without_a_date_counts_for_a_recent_call(
    app: Application, members: dict[str, int], tmp_path: Path, is_recent: bool, amount: int
) -> None:
    if is_recent:
        move_to_january(app, 21)
    path = tmp_path / "effectifs.csv"
    path.write_text(f"Raison sociale;Effectif\n{app.members.member(members['Caillou']).name};14", encoding="utf-8")

    with answering(accept_amount):
        member_imports.import_file(app, path)
    assert list_headcounts(app, members["Caillou"])[0][1] == 14
    assert list_amounts(app, members["Caillou"]) == [amount]


@pytest.mark.parametrize("changes_protected_dues", [False, True])
def test_a_list_that_gives_a_new_headcount_with_its_price_raises_the_due_once(
    app: Application, members: dict[str, int], tmp_path: Path, changes_protected_dues: bool
) -> None:
    move_to_january(app, 21)
    path = tmp_path / "liste.csv"
    name = app.members.member(members["Caillou"]).name
    path.write_text(f"Raison sociale;Effectif;Montant dû;Montant payé\n{name};14;600;600", encoding="utf-8")

    def accept_single_rise(question: ActionQuestion) -> bool:
        assert "900,00" not in question.text
        return accept_amount(question)

    with answering(accept_single_rise):
        member_imports.import_file(
            app,
            path,
            answers=ImportAnswers(year=2027, changes_protected_dues=changes_protected_dues),
            records_dues=True,
        )
    (due,) = app.dues.member_dues(members["Caillou"])
    assert (due.called, due.balance, due.headcount) == (600, 0, 14)


def test_just_after_a_call_the_letter_and_the_record_use_its_date(app: Application) -> None:
    party_id = create_debtors(app)["Horizon"]
    move_to_january(app, 11)
    for text in read_letter_texts(app.dues_letters.prepare_headcount_requests(), party_id):
        assert "La cotisation 2027" in text
        assert "votre effectif au 4 janvier 2027" in text

    move_to_january(app, 25)
    assert app.overview.default_headcount_date() == JANUARY


def test_an_import_does_not_advise_brackets_that_exist(
    app: Application, members: dict[str, int], tmp_path: Path
) -> None:
    path = tmp_path / "liste.csv"
    path.write_text("Raison sociale;Effectif\nAlto Bois;14", encoding="utf-8")
    assert "tranches" not in " ".join(member_imports.import_file(app, path).notes)


def test_a_reminder_calls_overdue_the_amount_that_leaves_out_a_rise(app: Application) -> None:
    party_id = create_debtors(app)["Horizon"]
    correct_headcount(app, party_id, 60)
    assert all("Montant échu" in text for text in read_letter_texts(app.dues_letters.prepare_reminders(), party_id))


def test_a_due_that_changes_rate_keeps_the_headcount_of_its_call(app: Application) -> None:
    members = prepare(app)
    schools = ScaleLineRow(category_id=SCHOOLS, amount=Decimal(150))
    app.dues.call_dues(build_dues_call(save_scale(app, (*build_brackets(), schools))))
    record_headcount(app, members["Caillou"], 14, MARCH)

    for rate_id in (SCHOOLS, COMPANIES):
        edit = EnrolmentEdit(category_id=rate_id)
        app.dues.save_enrolment(SaveEnrolment(party_ids=(members["Caillou"],), year=2027, edit=edit))

    (due,) = app.dues.member_dues(members["Caillou"])
    assert (due.called, due.headcount) == (300, 9)


def test_a_payment_entered_late_uses_the_headcount_of_its_own_date(app: Application) -> None:
    party_id = prepare(app)["Caillou"]
    save_scale(app)
    record_headcount(app, party_id, 14, MARCH)

    pay(app, party_id, 300)
    (due,) = app.dues.member_dues(party_id)
    assert (due.called, due.balance) == (300, 0)


def test_a_call_that_precedes_all_headcounts_uses_the_first_which_a_correction_replaces(app: Application) -> None:
    prepare(app)
    party_id = add_member(app, "Tardive", headcount=None)
    record_headcount(app, party_id, 8, MARCH)
    record_headcount(app, party_id, 60, app.today)

    app.dues.call_dues(build_dues_call(save_scale(app)))
    assert list_amounts(app, party_id) == [300]

    correct_headcount(app, party_id, 12)
    assert list_amounts(app, party_id) == [600]
    assert list_headcounts(app, party_id) == [(app.today, 60), (MARCH, 12)]


def test_a_correction_reprices_the_due_and_dates_the_headcount_from_the_call(
    app: Application, members: dict[str, int]
) -> None:
    party_id = members["Brume"]
    record_headcount(app, party_id, 5, MARCH)
    yesterday = app.today - timedelta(days=1)
    before = app.dues.campaign_detail(on=yesterday).figures

    assert_undoable(app, lambda: correct_headcount(app, party_id, 60))

    (due,) = app.dues.member_dues(party_id)
    assert (due.bracket, due.headcount, due.called) == ("51+", 60, 1200)
    assert list_headcounts(app, party_id)[:2] == [(MARCH, 5), (due.called_on, 60)]
    assert app.dues.campaign_detail(on=yesterday).figures == before


def test_a_correction_within_the_bracket_changes_no_amount(app: Application, members: dict[str, int]) -> None:
    correct_headcount(app, members["Brume"], 13)
    (due,) = app.dues.member_dues(members["Brume"])
    assert (due.headcount, due.called, due.lines) == (13, 600, ())


def test_a_lower_bracket_leaves_what_was_paid_as_credit(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Nacelle"], 1200)
    correct_headcount(app, members["Nacelle"], 50)
    assert list_amounts(app, members["Nacelle"]) == [900]
    assert app.dues.payment_draft(members["Nacelle"]).credit == 300


def test_a_correction_keeps_the_reduction_of_the_call(app: Application) -> None:
    members = prepare(app)
    set_parent(app, members["Nacelle"], members["Caillou"])
    rule = Reduction(kind=ReductionKind.GROUP, parameter=2, percent=30)
    scale = SaveScale(name="Groupes", effective_on=date(2027, 1, 1), lines=build_brackets(), reductions=(rule,))
    app.dues.call_dues(build_dues_call(app.dues.save_scale(scale)))
    set_parent(app, members["Nacelle"], None)

    correct_headcount(app, members["Nacelle"], 30)
    assert list_amounts(app, members["Nacelle"]) == [630]  # 900 less 30 %


def test_a_member_left_out_of_the_call_is_enrolled_with_the_typed_headcount(
    app: Application, members: dict[str, int]
) -> None:
    party_id = add_member(app, "Sans effectif", headcount=None)
    correct_headcount(app, party_id, 30)
    assert list_amounts(app, party_id) == [900]
    assert list_headcounts(app, party_id) == [(app.today, 30)]


def test_a_negative_headcount_is_refused() -> None:
    with pytest.raises(ValidationError):
        SaveEnrolment(party_ids=(1,), year=2027, headcount=-1)


def test_a_headcount_is_refused_for_several_members_or_a_rate_without_brackets(
    app: Application, members: dict[str, int]
) -> None:
    for party_ids in ((members["Brume"], members["Caillou"]), (members["Doyenne"],)):
        with pytest.raises(UserError, match="un seul adhérent"):
            app.dues.save_enrolment(SaveEnrolment(party_ids=party_ids, year=2027, headcount=30))


def test_a_member_who_had_paid_has_thirty_days_to_pay_a_complement(app: Application, members: dict[str, int]) -> None:
    pay(app, members["Caillou"], 300)
    pay(app, members["Brume"], 100)
    correct_headcount(app, members["Caillou"], 10)
    correct_headcount(app, members["Brume"], 30)

    term = app.today + timedelta(days=30)
    assert app.dues.dues_status(members["Caillou"], term).is_up_to_date
    assert app.dues.dues_status(members["Caillou"], term + timedelta(days=1)).standing is DuesStatus.LATE

    # Brume was already late: only the 500 left of its first amount are overdue.
    assert app.dues.member_dues(members["Brume"])[0].overdue == 500


def test_a_correction_cannot_be_undone_once_its_due_is_paid(app: Application, members: dict[str, int]) -> None:
    correct_headcount(app, members["Brume"], 30)
    entry = app.history(limit=1)[0]

    pay(app, members["Brume"], 900)
    with pytest.raises(UserError):
        app.undo(entry.id)


def test_correcting_a_due_up_and_back_down_recomputes_its_vat(app: Application, members: dict[str, int]) -> None:
    (due,) = app.dues.member_dues(members["Brume"])
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, vat_rate=Decimal(20)))
    for count, amount in ((60, 1200 + 240), (12, 600 + 120)):  # the bracket's amount and its VAT
        correct_headcount(app, members["Brume"], count)
        assert list_amounts(app, members["Brume"]) == [amount]


def test_an_amount_set_by_hand_moves_by_the_difference_between_the_brackets(
    app: Application, members: dict[str, int]
) -> None:
    app.dues.save_enrolment(SaveEnrolment(party_ids=(members["Brume"],), year=2027, amount=Decimal(500)))
    correct_headcount(app, members["Brume"], 30)
    assert list_amounts(app, members["Brume"]) == [800]


def test_in_a_closed_year_a_headcount_serves_for_the_next_call(app: Application, members: dict[str, int]) -> None:
    campaign = app.dues.campaign_detail().campaigns[0]
    app.dues.close_campaign(CloseCampaign(id=campaign.id, version=campaign.version))
    with pytest.raises(UserError, match="clôturée"):
        correct_headcount(app, members["Brume"], 30)

    record_headcount(app, members["Brume"], 30, app.today)
    call_next_year(app)
    assert list_amounts(app, members["Brume"]) == [900, 600]


def test_the_letter_leaves_out_only_those_who_were_asked_recently(app: Application) -> None:
    members = create_debtors(app)
    record_headcount(app, members["Horizon"], 12, app.today)
    record_sent_letter(
        app, members["Nuage"], date(2027, 5, 30), kind="headcount_request", about_table=SEASON_TOPIC, about_id=2028
    )

    # Awa is a person, and Nuage was asked two days ago.
    letters = app.dues_letters.prepare_headcount_requests()
    assert members["Awa"] not in {addressee.party_id for addressee in letters.addressees}
    assert addressee(letters, members["Nuage"]).exclusion_reason is not None
    assert addressee(letters, members["Horizon"]).exclusion_reason is None
    for text in read_letter_texts(letters, members["Horizon"]):
        assert "votre effectif au 1er juin 2027, même s’il n’a pas changé" in text
        assert "salariés au 1er juin 2027" in text


def test_a_missing_headcount_can_be_asked_for_before_any_call(app: Application) -> None:
    prepare(app)
    save_scale(app)
    party_id = add_member(app, "Sans effectif", headcount=None)
    assert party_id in {addressee.party_id for addressee in app.dues_letters.prepare_headcount_requests().addressees}


def raise_by_headcount(app: Application, due: DueRow) -> None:
    correct_headcount(app, due.party_id, 12)


def raise_by_amount(app: Application, due: DueRow) -> None:
    app.dues.save_enrolment(SaveEnrolment(party_ids=(due.party_id,), year=due.year, amount=Decimal(600)))


def raise_by_line(app: Application, due: DueRow) -> None:
    amounts = {AdjustmentKind.COMPLEMENT: Decimal(300)}
    app.dues.add_due_lines(AddDueLines(id=due.id, version=due.version, reason="Effectif", amounts=amounts))


@pytest.mark.parametrize("raise_due", [raise_by_headcount, raise_by_amount, raise_by_line])
def test_a_credit_pays_any_increase_of_a_due(
    app: Application, members: dict[str, int], raise_due: Callable[[Application, DueRow], None]
) -> None:
    paid = RecordPayment(party_id=members["Caillou"], paid_on=date(2027, 2, 1), amount=Decimal(610), keep_credit=True)
    app.dues.record_payment(paid)
    (due,) = app.dues.member_dues(members["Caillou"])

    assert_undoable(app, lambda: raise_due(app, due))
    assert due.id not in [debt.id for debt in app.dues.debts()]
    assert app.dues.payments()[0].credit == 610 - 600


def test_reminders_warn_that_no_call_was_sent(app: Application, members: dict[str, int]) -> None:
    assert app.dues_letters.prepare_reminders().subtitle.startswith("Aucun appel de cotisation 2027")
