"""Test who is on the roll, convened and entitled to vote when seasons overlap."""

from datetime import date
from pathlib import Path

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.core.questions import answering
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.meetings.text.meeting_phrases import format_reasons
from secretariat.features.members.commands import BulkChange, ChangeState, Readmit, SaveCategory
from secretariat.features.members.rules.members import State
from tests.helpers.backdating import on_day
from tests.helpers.club import CHOIR_RATES, create_club
from tests.helpers.families import add_person
from tests.helpers.services.meetings_sample import build_assembly, record_usual_statutes


def list_roll(app: Application, meeting_id: int) -> dict[str, str]:
    """Return each member's reason for having no vote, after checking that the same members are convened."""
    entries = app.meetings.detail_and_roll(meeting_id)[1].entries
    letters = app.meetings.convocation_letters(meeting_id, with_candidates=False)
    assert {row.party_id for row in letters.addressees} == {entry.party_id for entry in entries}
    return {entry.name: format_reasons(entry.reasons) for entry in entries}


@pytest.mark.both_databases
def test_the_roll_keeps_those_to_renew_and_waits_for_those_who_join_next_season(app: Application) -> None:
    rates = create_club(app)
    record_usual_statutes(app)
    anne = add_person(app, "Anne Petit")
    add_person(app, "Emma Roux", category_id=rates["Gratuit"])
    karim = add_person(app, "Karim Amar", joined_on=date(2027, 9, 1))
    app.dues.mark_paid([anne], PaymentMethod.CASH, app.today)
    app.dues.mark_paid([karim], PaymentMethod.CASH, app.today, 2027)
    june = app.meetings.save_meeting(build_assembly())
    assert list_roll(app, june) == {"Anne Petit": "", "Emma Roux": ""}
    assert app.meetings.unrenewed_names(june) == ()

    with on_day(app, date(2027, 10, 1)):
        autumn = app.meetings.save_meeting(build_assembly(held_on=date(2027, 11, 5)))
        expected = {"Karim Amar": "", "Anne Petit": "adhésion 2027-2028 non renouvelée", "Emma Roux": ""}
        assert list_roll(app, autumn) == expected
        assert app.meetings.unrenewed_names(autumn) == ("Anne Petit", "Emma Roux")

        app.dues.mark_paid([anne], PaymentMethod.CASH, app.today)
        assert list_roll(app, autumn)["Anne Petit"] == ""


def test_before_the_dues_request_an_unpaid_member_votes_and_is_not_listed_as_unrenewed(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH), CHOIR_RATES).perform(app)
    record_usual_statutes(app)
    add_person(app, "Anne Petit")
    meeting_id = app.meetings.save_meeting(build_assembly())
    assert list_roll(app, meeting_id) == {"Anne Petit": ""}
    assert app.meetings.unrenewed_names(meeting_id) == ()


def import_names(app: Application, path: Path, *names: str) -> None:
    lines = (f"{name};Claire;{name.lower()}@example.org" for name in names)
    path.write_text("\n".join(("Nom;Prénom;E-mail", *lines)), encoding="utf-8")
    app.imports.import_file(path)


def test_without_prices_those_missing_from_the_list_of_the_season_have_not_renewed(
    app: Application, tmp_path: Path
) -> None:
    create_club(app, ())
    import_names(app, tmp_path / "a.csv", "Amar", "Blanc", "Colin", "Dumas", "Petit")
    import_names(app, tmp_path / "b.csv", "Amar", "Blanc", "Colin", "Roux")
    assert app.meetings.unrenewed_names(app.meetings.save_meeting(build_assembly())) == ()

    with on_day(app, date(2027, 10, 1)):
        autumn = app.meetings.save_meeting(build_assembly(held_on=date(2027, 11, 5)))
        import_names(app, tmp_path / "c.csv", "Amar", "Simon")
        assert app.meetings.unrenewed_names(autumn) == ()  # this list is too short to be the whole club

        add_person(app, "Karim Vidal")
        import_names(app, tmp_path / "d.csv", "Blanc", "Colin", "Roux", "Weber")
        assert app.meetings.unrenewed_names(autumn) == ("Claire Dumas", "Claire Petit")
        assert len(app.meetings.unlisted_ids()) == 2


@pytest.mark.parametrize(("have_left", "voter_count"), [(True, 4), (False, 6)])
def test_without_prices_the_roll_is_frozen_only_once_it_is_known_whether_the_unlisted_have_left(
    app: Application, tmp_path: Path, have_left: bool, voter_count: int
) -> None:
    create_club(app, ())
    import_names(app, tmp_path / "a.csv", "Amar", "Blanc", "Colin", "Dumas", "Petit")
    questions = []

    with on_day(app, date(2027, 11, 5)), answering(lambda question: questions.append(question) or have_left):
        import_names(app, tmp_path / "b.csv", "Amar", "Blanc", "Colin", "Roux")
        meeting_id = app.meetings.save_meeting(build_assembly(held_on=app.today))
        app.meetings.freeze_roll(meeting_id)

        assert len(app.meetings.roll(meeting_id).entries) == voter_count
    assert ["Claire Dumas et Claire Petit" in question.text for question in questions] == [True]


def leave_and_come_back(app: Application, party_id: int, category_id: int) -> None:
    """Record a departure in August 2027, and a return today with another rate."""
    app.members.change_state(ChangeState(party_id=party_id, state=State.RESIGNED, since=date(2027, 8, 1)))
    app.members.readmit(Readmit(party_id=party_id, category_id=category_id, joined_on=app.today, admitted_by="CA"))


@pytest.mark.both_databases
def test_a_member_who_came_back_is_once_on_a_past_roll(app: Application) -> None:
    rates = create_club(app)
    record_usual_statutes(app)
    anne = add_person(app, "Anne Petit")
    app.dues.mark_paid([anne], PaymentMethod.CASH, app.today)
    june = app.meetings.save_meeting(build_assembly())

    with on_day(app, date(2027, 10, 1)):
        leave_and_come_back(app, anne, rates["Réduit"])
        entries = app.meetings.detail_and_roll(june)[1].entries

    assert [(entry.name, entry.may_vote) for entry in entries] == [("Anne Petit", True)]


def test_a_voter_admitted_by_hand_has_the_votes_of_that_season(app: Application) -> None:
    rates = create_club(app)
    record_usual_statutes(app)
    app.members.save_category(SaveCategory(id=rates["Couple"], name="Couple", votes=2, is_per_household=True))
    with on_day(app, date(2026, 9, 10)):
        anne = add_person(app, "Anne Petit", category_id=rates["Couple"])
    june = app.meetings.save_meeting(build_assembly())

    with on_day(app, date(2027, 10, 1)):
        app.members.bulk_change(BulkChange(party_ids=(anne,), category_id=rates["Normal"]))
        assert not app.meetings.detail_and_roll(june)[1].entries[0].may_vote
        app.meetings.admit_voters(june, [anne])

    assert [entry.votes for entry in app.meetings.detail_and_roll(june)[1].entries] == [2]
