"""Test who is on the roll, convened and entitled to vote when seasons overlap."""

from datetime import date

import pytest

from secretariat.application import Application
from secretariat.application.initial_setup import InitialSetup
from secretariat.core.member_kind import MemberKind
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.ledger.rules.kinds import PaymentMethod
from secretariat.features.meetings.text.meeting_phrases import format_reasons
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


def test_before_the_call_everybody_votes_and_no_departure_is_suggested(app: Application) -> None:
    InitialSetup(CreateAssociation(name="Amicale", member_kind=MemberKind.BOTH), CHOIR_RATES).perform(app)
    record_usual_statutes(app)
    add_person(app, "Anne Petit")
    meeting_id = app.meetings.save_meeting(build_assembly())
    assert list_roll(app, meeting_id) == {"Anne Petit": ""}
    assert app.meetings.unrenewed_names(meeting_id) == ()
