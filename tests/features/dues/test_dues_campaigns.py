"""Test dues campaigns: who is called, for how much, and who is reported as left out."""

from __future__ import annotations

from datetime import date, timedelta
from decimal import Decimal

import pytest
from sqlalchemy import event

from secretariat.application import Application
from secretariat.core.errors import OperationCancelledError, StaleRecordError, UserError, ValidationError
from secretariat.core.progress import Progress
from secretariat.db.errors import UndoConflictError
from secretariat.features.association.models import Association
from secretariat.features.association.rules import MembershipYearKind
from secretariat.features.dues import queries
from secretariat.features.dues.commands import (
    CallDues,
    CallMissingDues,
    CancelDue,
    CloseCampaign,
    MarkCallsSent,
    RecordPayment,
    SaveScale,
    SetDueFollowUp,
)
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import DuesStatus, Prorata
from secretariat.features.dues.service.campaigns import NobodyToCallError, YearAlreadyCalledError, YearClosedError
from secretariat.features.dues.service.collection import DuePaidError
from secretariat.features.members.commands import Readmit
from secretariat.features.members.models import Headcount, Membership
from secretariat.features.members.rules.members import State
from tests.helpers.due_amounts import set_due_amount
from tests.helpers.services.dues_sample import (
    DUE_ON,
    SCHOOLS,
    add_member,
    build_brackets,
    build_dues_call,
    find_parties_to_remind,
    prepare,
    prepare_with_dues,
    save_scale,
)
from tests.helpers.tables import assert_undoable, dump_tables
from tests.helpers.workstations import other_workstation

pytestmark = pytest.mark.both_databases

TODAY = date(2027, 6, 1)


def test_a_campaign_calls_every_active_member_once_and_is_one_undoable_step(app: Application) -> None:
    prepare(app)
    scale = save_scale(app)
    assert_undoable(app, lambda: app.dues.call_dues(build_dues_call(scale)))

    detail = app.dues.campaign_detail()
    assert [(row.name, row.reference, row.bracket, row.called) for row in detail.rows] == [
        ("Atelier Brume", "COT-2027-0001", "10-25", Decimal("600.00")),
        ("Caillou & Fils", "COT-2027-0002", "0-9", Decimal("300.00")),
        ("Nacelle", "COT-2027-0003", "51+", Decimal("1200.00")),
    ]
    assert (detail.figures.called.amount, detail.figures.called.count) == (Decimal("2100.00"), 3)
    assert (detail.figures.late.amount, detail.figures.late.count) == (Decimal("2100.00"), 3)


def test_honorary_members_are_not_called_and_never_late(app: Application) -> None:
    members = prepare_with_dues(app)
    assert "Doyenne" not in [row.name for row in app.dues.campaign_detail().rows]
    for day in (date(2027, 1, 1), TODAY, date(2031, 1, 1)):
        assert app.dues.dues_status(members["Doyenne"], day).standing is DuesStatus.EXEMPT
    assert app.dues.campaign_detail().uncalled_count == 0


def test_a_category_at_zero_in_the_scale_is_exempt_like_an_honorary_one(app: Application) -> None:
    prepare(app)
    school = add_member(app, "École des mines", category_id=SCHOOLS)
    free = ScaleLineRow(category_id=SCHOOLS, category="Écoles", amount=Decimal(0))
    scale = save_scale(app, (*build_brackets(), free))
    assert app.dues.preview_campaign(build_dues_call(scale)).exempt_count == 2

    app.dues.call_dues(build_dues_call(scale))
    assert app.dues.dues_status(school, TODAY).standing is DuesStatus.EXEMPT
    assert app.dues.campaign_detail().uncalled_count == 0


def test_the_preview_counts_without_writing_and_lists_who_cannot_be_called(app: Application) -> None:
    prepare(app)
    add_member(app, "Sans Effectif")
    add_member(app, "École des mines", category_id=SCHOOLS)
    scale = save_scale(app)
    before = dump_tables(app.store)

    preview = app.dues.preview_campaign(build_dues_call(scale))
    assert dump_tables(app.store) == before
    assert (preview.count, preview.total, preview.exempt_count) == (3, Decimal("2100.00"), 1)
    assert [(left.name, str(left.problem)) for left in preview.left_out] == [
        (
            "École des mines",
            "La catégorie «\u00a0Écoles\u00a0» n’a pas de tarif. Ajoutez-le dans la grille.",
        ),
        ("Sans Effectif", "Le nombre de salariés manque. Saisissez-le sur la fiche de l’adhérent."),
    ]


def test_a_member_left_out_is_called_once_her_headcount_is_known(app: Application) -> None:
    prepare(app)
    forgotten = add_member(app, "Sans Effectif")
    app.dues.call_dues(build_dues_call(save_scale(app)))
    detail = app.dues.campaign_detail()
    assert detail.uncalled_count == 1
    assert detail.campaign is not None

    missing = CallMissingDues(campaign_id=detail.campaign.id, called_on=TODAY, due_on=date(2027, 6, 30))
    with pytest.raises(NobodyToCallError):
        app.dues.call_missing_dues(missing)

    with app.store.write("Headcount") as unit:
        unit.add(Headcount(party_id=forgotten, counted_on=TODAY, count=3))
    assert assert_undoable(app, lambda: app.dues.call_missing_dues(missing)) == 1
    assert [row.reference for row in app.dues.campaign_detail().rows if row.party_id == forgotten] == ["COT-2027-0004"]


def test_cancelling_a_due_cannot_be_undone_once_the_member_was_called_again(app: Application) -> None:
    member = prepare_with_dues(app)["Caillou"]
    (due,) = app.dues.member_dues(member)
    app.dues.cancel_dues([CancelDue(id=due.id, version=due.version, reason="Parti")])
    cancelling = app.undo_log.next_undo()

    # The member leaves and is readmitted, which calls a new due.
    with app.store.write("Left") as unit:
        left = unit.session.query(Membership).filter_by(party_id=member).one()
        left.state = State.RESIGNED
        left.left_on = date(2027, 1, 31)
    app.members.readmit(Readmit(party_id=member, category_id=left.category_id, joined_on=TODAY))
    assert [row.is_cancelled for row in app.dues.member_dues(member)] == [False, True]

    with pytest.raises(UserError, match="a déjà une autre cotisation"):
        app.undo_log.undo(cancelling)


def test_the_bracket_uses_the_headcount_known_on_the_day_of_the_call(app: Application) -> None:
    members = prepare(app)
    with app.store.write("Headcounts") as unit:
        unit.add(Headcount(party_id=members["Caillou"], counted_on=date(2026, 12, 1), count=10))
        unit.add(Headcount(party_id=members["Caillou"], counted_on=date(2027, 5, 1), count=60))

    app.dues.call_dues(build_dues_call(save_scale(app)))
    assert app.dues.member_dues(members["Caillou"])[0].bracket == "10-25"


def test_in_rolling_years_each_member_has_its_own_twelve_months(app: Application) -> None:
    members = prepare(app)
    with app.store.write("Rolling") as unit:
        unit.load(Association, 1).year_kind = MembershipYearKind.ROLLING
    app.dues.call_dues(build_dues_call(save_scale(app), prorata=Prorata.MONTH))

    with app.store.read() as unit:
        statuses = queries.load_dues_statuses(unit.session, date(2028, 2, 29), [members["Brume"]])
    (row,) = app.dues.member_dues(members["Brume"])
    assert (row.called, row.due_on) == (Decimal("600.00"), date(2027, 3, 1))
    assert statuses[members["Brume"]].standing is DuesStatus.LATE


def test_a_year_is_called_once(app: Application) -> None:
    prepare_with_dues(app)
    with pytest.raises(YearAlreadyCalledError):
        app.dues.call_dues(build_dues_call(1))


def test_dues_in_francs_are_rounded_to_whole_francs(app: Application) -> None:
    prepare(app, currency="XPF")
    line = ScaleLineRow(category_id=1, category="Entreprises", amount=Decimal(50000))
    newcomer = add_member(app, "Nouvelle", joined_on=date(2027, 2, 10))
    scale = save_scale(app, (line,))

    app.dues.call_dues(build_dues_call(scale, prorata=Prorata.MONTH, called_on=date(2027, 3, 1)))
    assert app.dues.member_dues(newcomer)[0].called == Decimal("45833.00")


def test_a_campaign_cannot_be_undone_once_its_calls_are_sent(app: Application) -> None:
    prepare_with_dues(app)
    entry = app.undo_log.next_undo()
    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None

    assert_undoable(
        app,
        lambda: app.dues.mark_calls_sent(
            MarkCallsSent(id=campaign.id, version=_get_campaign_version(app), sent_on=date(2027, 1, 5))
        ),
    )

    with pytest.raises(UndoConflictError):
        app.undo(entry)
    assert app.dues.campaign_detail().rows[0].last_sent_on == date(2027, 1, 5)


def test_a_campaign_with_a_payment_cannot_be_undone(app: Application) -> None:
    members = prepare_with_dues(app)
    entry = app.undo_log.next_undo()
    app.dues.record_payment(RecordPayment(party_id=members["Caillou"], paid_on=TODAY, amount=Decimal(300)))
    with pytest.raises(UndoConflictError):
        app.undo(entry)


def test_interrupting_a_call_for_dues_writes_nothing(app: Application) -> None:
    prepare(app)
    scale = save_scale(app)
    before = dump_tables(app.store)
    progress = Progress()
    progress.cancel()

    with pytest.raises(OperationCancelledError):
        app.dues.call_dues(build_dues_call(scale), progress)
    assert dump_tables(app.store) == before


def test_a_closed_year_calls_nobody(app: Application) -> None:
    prepare_with_dues(app)
    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None
    assert_undoable(
        app, lambda: app.dues.close_campaign(CloseCampaign(id=campaign.id, version=_get_campaign_version(app)))
    )

    with pytest.raises(YearClosedError):
        app.dues.call_missing_dues(CallMissingDues(campaign_id=campaign.id, called_on=TODAY, due_on=TODAY))


def test_a_year_cannot_be_closed_twice(app: Application) -> None:
    prepare_with_dues(app)
    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None
    app.dues.close_campaign(CloseCampaign(id=campaign.id, version=campaign.version))

    with pytest.raises(YearClosedError):
        app.dues.close_campaign(CloseCampaign(id=campaign.id, version=_get_campaign_version(app)))


def test_the_dues_of_a_closed_year_stay_owed_and_can_be_paid(app: Application) -> None:
    members = prepare_with_dues(app)
    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None
    app.dues.close_campaign(CloseCampaign(id=campaign.id, version=campaign.version))

    assert app.dues.dues_status(members["Caillou"]).standing is DuesStatus.LATE
    app.dues.record_payment(RecordPayment(party_id=members["Caillou"], paid_on=TODAY, amount=Decimal(300)))
    assert app.dues.dues_status(members["Caillou"]).standing is DuesStatus.UP_TO_DATE


def test_the_campaign_draft_moves_to_the_next_year_once_a_year_is_called(app: Application) -> None:
    prepare(app)
    scale = save_scale(app)
    draft = app.dues.campaign_draft()
    assert (draft.year, draft.starts_on, draft.due_on) == (2027, date(2027, 1, 1), date(2027, 7, 1))
    assert draft.scale_id == scale

    app.dues.call_dues(build_dues_call(scale))
    draft = app.dues.campaign_draft()
    assert (draft.year, draft.label, draft.starts_on, draft.ends_on, draft.due_on) == (
        2028,
        "2028",
        date(2028, 1, 1),
        date(2028, 12, 31),
        date(2028, 2, 29),
    )


def test_no_campaign_is_drafted_when_next_year_is_already_called(app: Application) -> None:
    prepare_with_dues(app)
    draft = app.dues.campaign_draft()
    app.dues.call_dues(build_dues_call(draft.scale_id or 0, year=2028))
    with pytest.raises(YearAlreadyCalledError):
        app.dues.campaign_draft()


def test_the_draft_of_a_chosen_year_has_the_scale_and_the_due_date_of_that_year(app: Application) -> None:
    prepare(app)
    later = app.dues.save_scale(SaveScale(name="Tarifs 2029", effective_on=date(2029, 1, 1), lines=build_brackets()))
    older = save_scale(app)
    drafts = [app.dues.campaign_draft(year) for year in (2026, 2028, 2029)]
    assert [(draft.year, draft.scale_id, draft.due_on) for draft in drafts] == [
        (2026, older, date(2027, 7, 1)),
        (2028, older, date(2028, 2, 29)),
        (2029, later, date(2029, 2, 28)),
    ]


def test_the_draft_of_a_chosen_year_follows_the_fixed_year_of_the_association(app: Application) -> None:
    prepare(app)
    with app.store.write("Year") as unit:
        association = unit.get(Association, 1)
        association.year_kind = MembershipYearKind.FIXED
        association.year_start_month = 9
    draft = app.dues.campaign_draft(2028)
    assert (draft.label, draft.starts_on, draft.ends_on) == ("2028-2029", date(2028, 9, 1), date(2029, 8, 31))


def test_the_draft_has_no_scale_when_none_exists(app: Application) -> None:
    prepare(app)
    assert app.dues.campaign_draft().scale_id is None


def test_a_due_takes_another_amount_with_its_reason(app: Application) -> None:
    members = prepare_with_dues(app)
    (row,) = app.dues.member_dues(members["Brume"])
    assert_undoable(app, lambda: set_due_amount(app, row, 450, "Jeune entreprise"))
    (row,) = app.dues.member_dues(members["Brume"])
    assert (row.called, row.full_amount, row.reason) == (Decimal("450.00"), Decimal("600.00"), "Jeune entreprise")

    app.dues.record_payment(RecordPayment(party_id=members["Brume"], paid_on=TODAY, amount=Decimal(400)))
    (row,) = app.dues.member_dues(members["Brume"])
    set_due_amount(app, row, 400, "Solde abandonné")
    assert app.dues.dues_status(members["Brume"]).standing is DuesStatus.UP_TO_DATE


def test_a_due_of_a_closed_year_still_takes_another_amount(app: Application) -> None:
    brume = prepare_with_dues(app)["Brume"]
    call = app.dues.campaign_detail().campaign
    app.dues.close_campaign(CloseCampaign(id=call.id, version=call.version))

    set_due_amount(app, app.dues.member_dues(brume)[0], 0, "Liquidation", app.today)

    assert app.dues.member_dues(brume)[0].balance == 0


def test_a_due_that_already_has_the_amount_is_not_adjusted(app: Application) -> None:
    (row,) = app.dues.member_dues(prepare_with_dues(app)["Brume"])
    with pytest.raises(ValidationError) as refused:
        set_due_amount(app, row, row.called, "450")
    assert "amount" in refused.value.errors


def test_a_due_is_cancelled_with_its_reason_and_keeps_its_reference(app: Application) -> None:
    members = prepare_with_dues(app)
    (row,) = app.dues.member_dues(members["Caillou"])
    assert_undoable(
        app,
        lambda: app.dues.cancel_dues(
            [CancelDue(id=row.id, version=_get_due_version(app, row.id), reason="Liquidation")]
        ),
    )

    (row,) = app.dues.member_dues(members["Caillou"])
    assert row.is_cancelled
    assert row.reference == "COT-2027-0002"
    assert row.balance == Decimal(0)
    assert app.dues.dues_status(members["Caillou"]).standing is DuesStatus.NOT_CALLED
    assert app.dues.campaign_detail().figures.called.count == 2


def test_a_partly_paid_due_cannot_be_cancelled(app: Application) -> None:
    members = prepare_with_dues(app)
    app.dues.record_payment(RecordPayment(party_id=members["Caillou"], paid_on=TODAY, amount=Decimal(1)))
    (row,) = app.dues.member_dues(members["Caillou"])
    with pytest.raises(DuePaidError):
        app.dues.cancel_dues([CancelDue(id=row.id, version=row.version, reason="Essai")])


def test_a_dispute_and_a_promise_are_noted_unless_the_due_changed_meanwhile(app: Application) -> None:
    members = prepare_with_dues(app)
    (row,) = app.dues.member_dues(members["Caillou"])
    command = SetDueFollowUp(id=row.id, version=row.version, is_disputed=True, promised_on=date(2027, 6, 30))
    assert_undoable(app, lambda: app.dues.set_due_follow_up(command))
    (row,) = app.dues.member_dues(members["Caillou"])
    assert row.is_disputed
    assert row.promised_on == date(2027, 6, 30)

    with other_workstation(app) as other, pytest.raises(StaleRecordError):
        other.dues.set_due_follow_up(command)


@pytest.mark.parametrize(
    ("promised_on", "is_disputed", "count"),
    [
        pytest.param(None, False, 3, id="no follow-up"),
        pytest.param(None, True, 2, id="disputed"),
        pytest.param(TODAY, False, 2, id="promised for today"),
        pytest.param(TODAY - timedelta(days=1), False, 3, id="promised for yesterday"),
    ],
)
def test_nobody_is_reminded_before_the_day_promised_nor_during_a_dispute(
    app: Application, promised_on: date | None, is_disputed: bool, count: int
) -> None:
    (row,) = app.dues.member_dues(prepare_with_dues(app)["Caillou"])
    app.dues.set_due_follow_up(
        SetDueFollowUp(id=row.id, version=row.version, promised_on=promised_on, is_disputed=is_disputed)
    )

    detail = app.dues.campaign_detail()
    assert len(find_parties_to_remind(app)) == count
    assert detail.figures.late.count == 3, "the due is still late"


@pytest.mark.parametrize(
    ("field", "wrong"),
    [("due_on", {"due_on": date(2026, 12, 31)}), ("ends_on", {"ends_on": date(2026, 12, 31)})],
)
def test_a_campaign_that_falls_due_or_ends_before_it_starts_is_refused(field: str, wrong: dict[str, date]) -> None:
    days = {"starts_on": date(2027, 1, 1), "ends_on": date(2027, 12, 31), "called_on": date(2027, 1, 4)}
    with pytest.raises(ValidationError) as refused:
        CallDues(year=2027, scale_id=1, **{**days, "due_on": DUE_ON, **wrong})
    assert set(refused.value.errors) == {field}


def test_campaign_reads_take_a_fixed_number_of_sql_statements(app: Application) -> None:
    prepare_with_dues(app)
    count = 0

    def count_statement(*_args: object) -> None:
        nonlocal count
        count += 1

    event.listen(app.store.engine, "before_cursor_execute", count_statement)
    app.dues.campaign_detail()
    count_with_few_members = count

    for number in range(20):
        add_member(app, f"Autre {number}", headcount=number)
    assert len(app.dues.campaign_detail().rows) == 23

    count = 0
    app.dues.campaign_detail()
    assert count == count_with_few_members <= 10

    count = 0
    with app.store.read() as unit:
        queries.load_dues_statuses(unit.session, TODAY)
    assert count <= 21, "the dues, the season of those who have none, then who is to renew"


def _get_campaign_version(app: Application) -> int:
    campaign = app.dues.campaign_detail().campaign
    assert campaign is not None
    return campaign.version


def _get_due_version(app: Application, due_id: int) -> int:
    return next(row.version for row in app.dues.campaign_detail().rows if row.id == due_id)
