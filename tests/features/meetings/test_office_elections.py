"""Test elections to offices, and what they do to mandates, signatories and the declaration."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from secretariat.core.errors import UserError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.commands import NameOfficers, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.offices.commands import SaveOfficeElection
from secretariat.features.meetings.offices.text import format_office_election, is_office_election_title
from secretariat.features.meetings.voting.commands import SaveCandidate, SaveElection
from tests.helpers.club import create_club
from tests.helpers.families import add_person


class Club:
    """Hold a club of five people and an assembly held eleven days ago."""

    def __init__(self, app):
        create_club(app)
        self.app, self.day = app, app.today - timedelta(days=11)
        names = (("Alice Zola", "Mme"), ("Bruno Caron", "M."), ("Étienne Abeille", "M."), ("Denise Roy", "Mme"))
        self.alice, self.bruno, self.etienne, self.denise = (add_person(app, n, civility=c) for n, c in names)
        self.camille = add_person(app, "Camille Morel")
        self.meeting_id = self.add_meeting(self.day)

    def add_meeting(self, day: date, kind=MeetingKind.ORDINARY) -> int:
        return self.app.meetings.save_meeting(SaveMeeting(kind=kind, held_on=day, starts=None))

    def name_first_officers(self):
        officers = ((Office.PRESIDENT, self.alice), (Office.TREASURER, self.bruno), (Office.SECRETARY, self.bruno))
        self.app.committees.name_officers(NameOfficers(officers=officers))

    def elect(self, *officers, **fields) -> int:
        fields.setdefault("meeting_id", self.meeting_id)
        return self.app.office_elections.save(SaveOfficeElection(officers=officers, **fields))

    def officers(self, on=None):
        return {row.first_name: " / ".join(row.functions) for row in self.app.committees.officers(on)}

    def signatories(self):
        return [(row.name, row.title) for row in self.app.association.signatories()]

    def changes_to_declare(self):
        return [row.changed_on for row in self.app.committees.declarations()]


FIRST_OFFICERS = {"Alice": "Présidente", "Bruno": "Trésorier et secrétaire"}


@pytest.fixture
def club(app):
    return Club(app)


def test_an_election_in_an_empty_file_creates_the_bureau_and_is_one_undo_step(club):
    club.elect((Office.PRESIDENT, club.alice), (Office.TREASURER, "Paul Neuf"), (Office.SECRETARY, "Paul Neuf"))
    assert club.officers() == {"Alice": "Présidente", "Paul": "Trésorier et secrétaire"}
    assert club.signatories() == [("Alice Zola", "Présidente")]
    assert club.changes_to_declare() == [club.day]
    club.app.undo()
    assert (club.officers(), club.signatories(), club.app.office_elections.elections(club.meeting_id)) == ({}, [], ())


@pytest.mark.parametrize("is_entered_first", [True, False])
def test_only_the_offices_filled_change_hands_and_removal_restores_them(club, is_entered_first):
    if is_entered_first:
        club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.denise), (Office.TREASURER, club.etienne))
    if not is_entered_first:
        club.name_first_officers()
    assert club.officers() == {"Denise": "Présidente", "Étienne": "Trésorier", "Bruno": "Secrétaire"}
    assert club.officers(club.day - timedelta(days=1)) == FIRST_OFFICERS
    assert club.signatories() == [("Denise Roy", "Présidente")]
    club.app.office_elections.remove(election_id)
    assert (club.officers(), club.changes_to_declare()) == (FIRST_OFFICERS, [])
    assert club.signatories() == [("Alice Zola", "Présidente")]


def test_officers_elected_again_are_nothing_to_declare_unless_they_are_newcomers(club):
    club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.alice))
    assert (len(club.app.committees.mandates()), club.changes_to_declare()) == (2, [])
    assert club.app.minute_book.post_meeting_tasks(club.meeting_id).deadline is None
    club.elect((Office.PRESIDENT, club.alice), id=election_id, newcomer_ids=frozenset({club.alice}))
    assert club.changes_to_declare() == [club.day]
    assert club.app.minute_book.post_meeting_tasks(club.meeting_id).deadline is not None


def test_a_plain_member_who_does_not_stay_leaves_until_the_election_is_corrected_or_removed(club):
    club.app.committees.name_officers(NameOfficers(officers=((Office.MEMBER, club.bruno),)))
    president, leaving_ids = (Office.PRESIDENT, club.alice), frozenset({club.bruno})
    election_id = club.elect(president, leaving_ids=leaving_ids)
    assert set(club.officers()) == {"Alice"}
    choices = club.app.office_elections.choices(club.meeting_id)
    assert (choices.plain_members, choices.elections[0].leaving_ids) == (((club.bruno, "Bruno Caron"),), leaving_ids)
    club.elect(president, id=election_id)
    assert set(club.officers()) == {"Alice", "Bruno"}
    club.elect(president, id=election_id, leaving_ids=leaving_ids)
    club.app.office_elections.remove(election_id)
    assert set(club.officers()) == {"Bruno"}


def test_a_former_officer_keeps_a_plain_board_seat(club):
    body_id = club.app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    for person_id, office in ((club.alice, Office.PRESIDENT), (club.bruno, Office.MEMBER)):
        mandate = SaveMandate(body_id=body_id, person_id=person_id, function=office, starts_on=SINCE_ALWAYS)
        club.app.committees.save_mandate(mandate)
    election_id = club.elect((Office.CO_PRESIDENT, club.bruno), (Office.CO_PRESIDENT, club.denise))
    assert club.officers() == {"Bruno": "Co-président", "Denise": "Co-présidente", "Alice": "Administratrice"}
    club.app.office_elections.remove(election_id)
    assert club.officers() == {"Alice": "Présidente", "Bruno": "Administrateur"}


def test_an_election_typed_after_a_later_one_ends_where_that_one_starts(club):
    club.name_first_officers()
    later_on = club.day + timedelta(days=5)
    later_id = club.elect((Office.PRESIDENT, club.etienne), meeting_id=club.add_meeting(later_on, MeetingKind.BUREAU))
    club.elect((Office.PRESIDENT, club.denise))
    assert [next(iter(club.officers(day))) for day in (club.day, later_on)] == ["Denise", "Étienne"]
    assert club.signatories() == [("Étienne Abeille", "Président")]
    club.app.office_elections.remove(later_id)
    assert (next(iter(club.officers())), club.signatories()) == ("Denise", [("Denise Roy", "Présidente")])


def test_offices_follow_a_corrected_meeting_date(club):
    club.elect((Office.PRESIDENT, club.alice))
    day = club.day - timedelta(days=2)
    club.app.meetings.save_meeting(
        SaveMeeting(meeting_id=club.meeting_id, kind=MeetingKind.ORDINARY, held_on=day, starts=None)
    )
    assert club.changes_to_declare() == [day]


def test_the_sentence_states_only_what_was_entered(club):
    item_id = club.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=club.meeting_id, title="Élection du bureau"))
    club.elect((Office.TREASURER, club.camille), (Office.PRESIDENT, club.alice))
    (election,) = club.app.office_elections.elections(club.meeting_id)
    names = "Mme Alice Zola comme présidente et Camille Morel (trésorerie)"

    def word(**fields):
        return format_office_election(replace(election, **fields)).replace("\xa0", " ")

    assert election.agenda_item_id == item_id
    assert word() == f"L’assemblée élit {names}."
    assert word(for_count=5, abstention_count=1) == f"L’assemblée élit {names}, par 5 voix pour et 1 abstention."
    assert word(is_unanimous=True, is_accepted=True) == (
        f"L’assemblée élit à l’unanimité {names}. Les personnes élues acceptent leurs fonctions."
    )


@pytest.mark.parametrize(
    "fields", [{"for_count": 1, "against_count": 4}, {"is_unanimous": True, "against_count": 1}, {"against_count": 1}]
)
def test_figures_that_elect_nobody_are_refused(club, fields):
    with pytest.raises(UserError):
        club.elect((Office.PRESIDENT, club.alice), **fields)


def test_the_minutes_await_the_election_then_state_it_and_the_voters_stay_on_the_list(club):
    club.name_first_officers()
    meeting_id = club.add_meeting(club.day + timedelta(days=1), MeetingKind.BUREAU)
    club.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection du trésorier"))
    assert [item.awaited.fills_offices for item in club.app.minutes.facts(meeting_id).items] == [True]
    club.elect((Office.TREASURER, club.denise), (Office.SECRETARY, club.denise), meeting_id=meeting_id)
    page = club.app.minutes.page(meeting_id)
    assert page.facts.items[0].awaited is None
    assert any("comme trésorière et secrétaire" in block for entry in page.entries for block in entry.blocks)
    assert {row.name for row in club.app.meetings.attendance(meeting_id)} == {"Alice Zola", "Bruno Caron"}
    assert page.usual_officers == {"chaired_by": "Alice Zola", "secretary": "Bruno Caron"}


def test_candidates_are_sorted_by_family_name_without_accents(club):
    voting = club.app.voting
    election_id = voting.save_election(SaveElection(meeting_id=club.meeting_id, body_id=CommitteeKind.BOARD, seats=3))
    for person_id in (club.alice, club.bruno, club.etienne):
        voting.save_candidate(SaveCandidate(election_id=election_id, person_id=person_id))
    (election,) = voting.elections(club.meeting_id)
    assert [row.name for row in election.candidates] == ["Étienne Abeille", "Bruno Caron", "Alice Zola"]


def test_titles_that_elect_officers_are_recognised():
    assert all(map(is_office_election_title, ("Élection du bureau", "Désignation de la trésorière")))
    assert not any(map(is_office_election_title, ("Désignation du secrétaire de séance", "Rapport du trésorier")))
