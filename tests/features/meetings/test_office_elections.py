"""Test elections to offices, and what they do to mandates, signatories and the declaration."""

from datetime import timedelta

import pytest

from secretariat.core.errors import StaleRecordError, UserError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.commands import EndMandate, SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.offices.text import format_winner
from secretariat.features.meetings.rules.agenda_titles import is_office_election_title
from secretariat.features.meetings.rules.states import MeetingState
from secretariat.features.meetings.rules.vote_enums import VoteProcedure
from secretariat.features.meetings.voting.commands import StatedCandidate
from secretariat.features.meetings.voting.rules.stated_result import StatedResult
from secretariat.features.merge.commands import MergeRecords
from tests.helpers.assemblies.papers import read_pdf
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import change_header, read_minutes
from tests.helpers.services.office_elections import Club, finish_minutes
from tests.helpers.workstations import other_workstation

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
    assert club.officers() == {}
    assert club.signatories() == []
    assert club.app.voting.elections(club.meeting_id) == ()


def test_election_changes_only_the_offices_it_fills_and_removing_it_restores_them(club):
    club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.denise), (Office.TREASURER, club.etienne))
    assert_offices_change_until_removal(club, election_id)


def test_restoring_a_cancelled_meeting_gives_back_the_offices_won_there(club):
    club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.denise), (Office.TREASURER, club.etienne))
    club.app.meetings.end_meeting(club.meeting_id, MeetingState.CANCELLED)

    club.app.meetings.restore_meeting(club.meeting_id)

    assert_offices_change_until_removal(club, election_id)


def test_election_entered_before_the_first_officers_changes_only_the_offices_it_fills_until_removed(club):
    election_id = club.elect((Office.PRESIDENT, club.denise), (Office.TREASURER, club.etienne))
    club.name_first_officers()
    assert_offices_change_until_removal(club, election_id)


def assert_offices_change_until_removal(club, election_id):
    """Check that Denise and Étienne hold their offices from the election, and that removing it restores the first."""
    assert club.officers() == {"Denise": "Présidente", "Étienne": "Trésorier", "Bruno": "Secrétaire"}
    assert club.officers(club.day - timedelta(days=1)) == FIRST_OFFICERS
    assert club.signatories() == [("Denise Roy", "Présidente")]

    club.remove(election_id)
    assert club.officers() == FIRST_OFFICERS
    assert club.changes_to_declare() == []
    assert club.signatories() == [("Alice Zola", "Présidente")]


def test_reelected_officers_need_no_declaration_unless_marked_as_newcomers(club):
    club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.alice))
    assert len(club.app.committees.mandates()) == 3
    assert club.changes_to_declare() == []
    assert club.app.minute_book.post_meeting_tasks(club.meeting_id).deadline is None

    club.elect(
        candidates=(StatedCandidate(person=club.alice, offices=(Office.PRESIDENT,), is_newcomer=True),),
        election_id=election_id,
    )
    assert club.changes_to_declare() == [club.day]
    assert club.app.minute_book.post_meeting_tasks(club.meeting_id).deadline is not None


@pytest.mark.parametrize("office", [Office.PRESIDENT, Office.MEMBER])
def test_a_first_election_to_another_office_keeps_the_former_mandate(club, tmp_path, office):
    enter_officers(club.app, ((Office.SECRETARY, club.denise),))
    promoted = StatedCandidate(person=club.denise, offices=(office,), replaces_offices=True, is_newcomer=True)
    club.elect(candidates=(promoted,))

    assert club.officers(club.day - timedelta(days=1)) == {"Denise": "Secrétaire"}
    club.app.committees.print_officers(tmp_path / "list.pdf", club.day)
    assert "Changements de fonction Mme ROY Denise" in read_pdf((tmp_path / "list.pdf").read_bytes())


def test_member_marked_as_leaving_returns_when_the_election_is_corrected_or_removed(club):
    enter_officers(club.app, ((Office.MEMBER, club.bruno),))
    president = (Office.PRESIDENT, club.alice)
    leaving_ids = frozenset({club.bruno})
    election_id = club.elect(president, leaving_ids=leaving_ids)
    assert set(club.officers()) == {"Alice"}

    choices = club.app.voting.election_choices(club.meeting_id, None, election_id)
    assert [member.name for member in choices.committees[0].members] == ["Bruno Caron"]
    assert choices.typed.leaving_ids == {club.bruno}

    club.elect(president, election_id=election_id)
    assert set(club.officers()) == {"Alice", "Bruno"}

    club.elect(president, election_id=election_id, leaving_ids=leaving_ids)
    club.remove(election_id)
    assert set(club.officers()) == {"Bruno"}


def test_a_former_officer_keeps_a_plain_board_seat(club):
    committee_id = club.app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD))
    for person_id, office in ((club.alice, Office.PRESIDENT), (club.bruno, Office.MEMBER)):
        mandate = SaveMandate(committee_id=committee_id, person_id=person_id, function=office, starts_on=SINCE_ALWAYS)
        club.app.committees.save_mandate(mandate)

    election_id = club.elect((Office.CO_PRESIDENT, club.bruno), (Office.CO_PRESIDENT, club.denise))
    assert club.officers() == {"Bruno": "Co-président", "Denise": "Co-présidente", "Alice": "Administratrice"}

    club.remove(election_id)
    assert club.officers() == {"Alice": "Présidente", "Bruno": "Administrateur"}


def test_an_election_typed_after_a_later_one_ends_where_that_one_starts(club):
    club.name_first_officers()
    later_on = club.day + timedelta(days=5)
    later_id = club.elect((Office.PRESIDENT, club.etienne), meeting_id=club.add_meeting(later_on, MeetingKind.BUREAU))
    club.elect((Office.PRESIDENT, club.denise))
    assert [next(iter(club.officers(day))) for day in (club.day, later_on)] == ["Denise", "Étienne"]
    assert club.signatories() == [("Étienne Abeille", "Président")]

    club.remove(later_id)
    assert next(iter(club.officers())) == "Denise"
    assert club.signatories() == [("Denise Roy", "Présidente")]


def test_offices_follow_a_corrected_meeting_date(club):
    club.elect((Office.PRESIDENT, club.alice))
    day = club.day - timedelta(days=2)
    club.app.meetings.save_meeting(
        SaveMeeting(meeting_id=club.meeting_id, kind=MeetingKind.ORDINARY, held_on=day, starts=None)
    )
    assert club.changes_to_declare() == [day]


@pytest.mark.parametrize(
    ("method", "is_secret"),
    [
        (None, None),
        (VoteProcedure.PAPER, None),
        (VoteProcedure.ELECTRONIC, None),
        (VoteProcedure.SHOW_OF_HANDS, False),
        (VoteProcedure.ROLL_CALL, False),
        (VoteProcedure.SECRET, True),
    ],
)
def test_minutes_state_the_secrecy_of_a_typed_election_only_if_its_method_settles_it(club, method, is_secret):
    club.elect((Office.PRESIDENT, club.alice), stated=StatedResult(method=method))

    text = read_minutes(club.app, club.meeting_id)
    assert ("Le scrutin est secret." in text) == (is_secret is True)
    assert ("Le vote n’est pas secret." in text) == (is_secret is False)


def test_election_sentence_states_only_what_was_entered(club):
    item_id = club.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=club.meeting_id, title="Élection du bureau"))
    club.elect((Office.TREASURER, club.camille), (Office.PRESIDENT, club.alice))
    (election,) = club.app.voting.elections(club.meeting_id)
    names = "Mme Alice Zola à la présidence et Camille Morel à la trésorerie"

    def restate_election(**fields):
        club.elect((Office.TREASURER, club.camille), (Office.PRESIDENT, club.alice), election_id=election.id, **fields)
        return club.statement()

    assert election.agenda_item_id == item_id
    assert restate_election() == f"L’assemblée élit {names}."
    assert (
        restate_election(for_count=5, abstention_count=1)
        == f"L’assemblée élit {names}, par 5 voix pour et une abstention."
    )
    assert restate_election(stated=StatedResult(is_unanimous=True), is_accepted=True) == (
        f"L’assemblée élit à l’unanimité {names}. Les personnes élues acceptent leurs fonctions."
    )


@pytest.mark.parametrize(
    "fields",
    [
        pytest.param({"stated": StatedResult(is_unanimous=True), "against_count": 1}, id="unanimous with one against"),
        pytest.param({"against_count": 1}, id="votes against without votes for"),
    ],
)
def test_inconsistent_figures_are_refused(club, fields):
    with pytest.raises(UserError):
        club.elect((Office.PRESIDENT, club.alice), **fields)


def test_bureau_election_is_stated_and_the_outgoing_officers_stay_on_the_attendance_list(club):
    club.name_first_officers()
    meeting_id = club.add_meeting(club.day + timedelta(days=1), MeetingKind.BUREAU)
    club.app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection du trésorier"))

    club.elect((Office.TREASURER, club.denise), (Office.SECRETARY, club.denise), meeting_id=meeting_id)
    assert "comme trésorière et secrétaire" in read_minutes(club.app, meeting_id)
    assert {row.name for row in club.app.meetings.attendance(meeting_id)} == {"Alice Zola", "Bruno Caron"}


def test_candidates_are_sorted_by_family_name_without_accents(club):
    club.elect_board(club.alice, club.bruno, club.etienne, is_held=False)

    (election,) = club.app.voting.elections(club.meeting_id)
    assert [row.name for row in election.candidates] == ["Étienne Abeille", "Bruno Caron", "Alice Zola"]


def test_titles_that_elect_officers_are_recognised():
    assert is_office_election_title("Élection du bureau")
    assert is_office_election_title("Désignation de la trésorière")
    assert not is_office_election_title("Désignation du secrétaire de séance")
    assert not is_office_election_title("Rapport du trésorier")


def test_the_second_election_of_a_board_renews_keeps_and_ends_seats(club):
    club.name_first_officers()
    club.elect_board(club.denise, club.camille)
    assert club.seats() == ["Alice", "Bruno", "Camille", "Denise"]

    meeting_id = club.add_meeting(club.day + timedelta(days=5))
    election_id = club.elect_board(
        club.alice,
        club.denise,
        club.etienne,
        meeting_id=meeting_id,
        leaving_ids=frozenset({club.camille}),
        for_count=5,
        against_count=0,
    )

    assert club.seats() == ["Alice", "Bruno", "Denise", "Étienne"]
    assert club.officers()["Alice"] == "Présidente"
    assert club.statement(meeting_id) == (
        "L’assemblée réélit au conseil d’administration Mme Denise Roy et Mme Alice Zola. "
        "Elle élit M. Étienne Abeille. "
        "Vote sur toute la liste : 5 voix pour. Camille Morel quitte ses fonctions."
    )

    # The next board meeting expects the four members, and no committee has a warning.
    assert len(club.app.meetings.attendance(club.add_meeting(club.app.today, MeetingKind.BOARD))) == 4
    assert not any(detail.warnings for detail in club.app.committees.overview())

    # Removing the election restores the first board.
    club.remove(election_id)
    assert club.seats() == ["Alice", "Bruno", "Camille", "Denise"]


def test_a_board_may_leave_the_officers_out(club):
    club.name_first_officers()
    club.app.committees.save_committee(SaveCommittee(name="Conseil", kind=CommitteeKind.BOARD, includes_officers=False))
    club.elect_board(club.denise)
    assert club.seats() == ["Denise"]


def test_officers_entered_on_the_board_belong_to_the_bureau(club):
    officers = ((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno))
    enter_officers(club.app, officers, seat=Seat.BOARD)
    club.elect((Office.TREASURER, club.denise))
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Denise"]
    assert club.seats() == ["Alice", "Bruno", "Denise"]


def test_scores_decide_who_is_elected_and_a_tie_is_left_to_the_user(club):
    def elect(*scores):
        people = zip((club.alice, club.bruno, club.denise), scores, strict=True)
        club.elect(
            candidates=tuple(StatedCandidate(person=person, votes=(votes,)) for person, votes in people), seats=2
        )

    with pytest.raises(UserError, match="égalité"):
        elect(4, 3, 3)
    elect(4, 2, 3)
    assert set(club.officers()) == {"Alice", "Denise"}


@pytest.mark.parametrize("kind", [CommitteeKind.BUREAU, CommitteeKind.BOARD])
def test_an_unusual_office_may_last_until_the_next_assembly(club, kind):
    candidate = StatedCandidate(person=club.denise, title="Responsable du matériel")
    club.elect(committee_id=kind, candidates=(candidate,), ends_at_next_assembly=True)
    assert club.officers() == {"Denise": "Responsable du matériel"}
    assert club.statement().endswith("comme responsable du matériel. Le mandat court jusqu’à la prochaine assemblée.")


def test_correcting_an_election_keeps_a_later_resignation(club):
    election_id = club.elect((Office.PRESIDENT, club.alice))
    (mandate,) = club.app.committees.mandates()
    club.app.committees.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=club.day + timedelta(days=2)))
    club.elect((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno), election_id=election_id)
    assert set(club.officers()) == {"Bruno"}


def test_an_election_corrected_elsewhere_is_not_overwritten(club):
    election_id = club.elect_board(club.alice)
    version = club.app.voting.election(election_id).version
    club.elect_board(club.bruno, election_id=election_id, version=version)
    with other_workstation(club.app) as other:
        club.app = other
        with pytest.raises(StaleRecordError):
            club.elect_board(club.denise, election_id=election_id, version=version)


@pytest.mark.parametrize("kind", [CommitteeKind.BUREAU, CommitteeKind.BOARD])
def test_correcting_an_election_leaves_the_officers_of_a_later_assembly(club, kind):
    election_id = club.elect((Office.PRESIDENT, club.alice), (Office.VICE_PRESIDENT, club.bruno), committee_id=kind)
    finish_minutes(club, club.meeting_id)
    later_id = club.add_meeting(club.day + timedelta(days=5))
    officers = ((Office.PRESIDENT, club.camille), (Office.VICE_PRESIDENT, club.denise))
    # The former officers keep a plain seat on the board, if there is one.
    board_seats = dict.fromkeys((club.alice, club.bruno, club.etienne), kind is CommitteeKind.BOARD)
    club.elect(*officers, meeting_id=later_id, committee_id=kind, board_seats=board_seats)
    finish_minutes(club, later_id)
    before = club.officers()

    club.app.minute_book.correct(club.meeting_id)
    club.elect(
        (Office.PRESIDENT, club.alice),
        (Office.VICE_PRESIDENT, club.etienne),
        committee_id=kind,
        election_id=election_id,
    )

    assert club.officers(club.day) == {"Alice": "Présidente", "Étienne": "Vice-président"}
    assert club.officers() == {name.replace("Bruno", "Étienne"): title for name, title in before.items()}
    assert club.signatories() == [("Camille Morel", "Président")]
    assert club.app.minute_book.verify() is None

    club.app.undo()
    assert club.officers() == before


def erase_person(club, person_id):
    club.app.privacy.anonymise([person_id])


def merge_into_bruno(club, person_id):
    club.app.merge.merge(MergeRecords(kept_id=club.bruno, absorbed_id=person_id))


@pytest.mark.release
@pytest.mark.parametrize("remove_record", [erase_person, merge_into_bruno])
def test_a_correction_keeps_someone_erased_or_merged_since(club, remove_record):
    app = club.app
    election_id = club.elect((Office.PRESIDENT, "Paul Neuf"))
    finish_minutes(club, club.meeting_id)
    club.elect((Office.PRESIDENT, club.alice), meeting_id=club.add_meeting(club.day + timedelta(days=5)))

    paul = app.voting.election(election_id).candidates[0].person_id
    remove_record(club, paul)
    assert app.minute_book.verify() is None

    app.minute_book.correct(club.meeting_id)
    club.elect((Office.PRESIDENT, paul), (Office.TREASURER, club.denise), election_id=election_id)
    app.minute_book.finish(club.meeting_id)

    assert "Paul Neuf" in club.statement()
    assert club.officers() == {"Alice": "Présidente", "Denise": "Trésorière"}
    assert club.signatories() == [("Alice Zola", "Présidente")]
    assert app.minute_book.verify() is None


def test_a_correction_changes_the_place(club):
    book = club.app.minute_book
    finish_minutes(club, club.meeting_id)
    book.correct(club.meeting_id)
    change_header(club.app, club.meeting_id, place="Redon")

    text = flat(" ".join(texts(book.signed_document_pdf(book.finish(club.meeting_id)))))
    assert "Redon" in text
    assert book.verify() is None


def test_correcting_finished_minutes_corrects_the_mandates(club):
    app = club.app
    election_id = club.elect((Office.PRESIDENT, club.alice), committee_id=CommitteeKind.BOARD)
    finish_minutes(club, club.meeting_id)

    app.minute_book.correct(club.meeting_id)
    club.elect((Office.PRESIDENT, club.bruno), committee_id=CommitteeKind.BOARD, election_id=election_id)
    app.minute_book.finish(club.meeting_id)
    assert club.officers() == {"Bruno": "Président"}
    assert app.minute_book.verify() is None


def test_a_rejected_list_is_recorded_and_gives_the_offices_back(club):
    club.name_first_officers()
    election_id = club.elect((Office.PRESIDENT, club.denise), for_count=4, against_count=1)
    club.elect((Office.PRESIDENT, club.denise), for_count=1, against_count=4, election_id=election_id)
    assert club.officers() == FIRST_OFFICERS
    assert club.statement() == "L’assemblée n’élit pas Mme Denise Roy comme présidente (une voix pour et 4 contre)."


def test_merged_and_erased_people_are_offered_only_where_they_stood(club):
    election_id = club.elect(candidates=(StatedCandidate(person="Paul Neuf", is_elected=False),))
    paul = club.app.voting.election(election_id).candidates[0].person_id
    club.app.merge.merge(MergeRecords(kept_id=club.bruno, absorbed_id=club.etienne))
    club.app.privacy.anonymise([paul])
    for corrected_id, expected in ((None, set()), (election_id, {paul})):
        people = club.app.voting.election_choices(club.meeting_id, None, corrected_id).people
        assert {row.person_id for row in people} == {club.alice, club.bruno, club.denise, club.camille} | expected


@pytest.mark.parametrize(
    ("title", "expected"), [("Trésorière", "à la trésorerie"), ("Grande argentière", "comme grande argentière")]
)
def test_a_feminine_title_follows_the_neutral_wording_of_its_election(title, expected):
    assert (
        format_winner("Lise Aubrac", "", "", (Office.TREASURER,), title, is_neutral=True) == f"Lise Aubrac {expected}"
    )


@pytest.mark.parametrize("has_own_seat", [True, False])
@pytest.mark.parametrize("answers", [[False], [True], [False, True], [True, False]])
def test_the_user_says_whether_an_outgoing_officer_stays_on_the_board(club, has_own_seat, answers):
    first = club.add_meeting(club.day - timedelta(days=200))
    club.elect_board(club.alice, club.denise, *([club.bruno] if has_own_seat else []), meeting_id=first)
    club.elect((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno), meeting_id=first)
    meeting_id = club.add_meeting(club.day, MeetingKind.BOARD)

    fields = {"meeting_id": meeting_id}
    for stays in answers:
        election_id = club.elect((Office.TREASURER, club.denise), board_seats={club.bruno: stays}, **fields)
        fields |= {"election_id": election_id, "version": club.app.voting.election(election_id).version}
    club.elect_board(club.camille, meeting_id=first)  # The later election is applied again.

    assert ("Bruno" in club.officers()) is stays
    assert club.seats(CommitteeKind.BUREAU) == ["Alice", "Denise"]
    assert club.statement(meeting_id).endswith("quitte le bureau." if stays else "quitte ses fonctions.")

    club.remove(election_id)
    assert club.officers()["Bruno"] == "Trésorier"


@pytest.mark.parametrize(("kind", "is_asked"), [(MeetingKind.BOARD, False), (MeetingKind.ORDINARY, True)])
def test_only_an_assembly_puts_at_stake_a_term_that_is_still_running(club, kind, is_asked):
    first_meeting = club.add_meeting(club.day - timedelta(days=240))
    ends_on = club.day + timedelta(days=125)
    club.elect((Office.PRESIDENT, club.alice), meeting_id=first_meeting, ends_on=ends_on)
    club.elect((Office.TREASURER, club.bruno), meeting_id=first_meeting, ends_on=ends_on)
    club.elect((Office.SECRETARY, club.etienne), meeting_id=first_meeting, ends_on=ends_on)

    meeting_id = club.add_meeting(club.day + timedelta(days=1), kind)
    election_id = club.elect((Office.TREASURER, club.denise), meeting_id=meeting_id)

    assert club.list_undecided(election_id) == ({club.alice, club.etienne} if is_asked else set())
    assert set(club.officers(ends_on + timedelta(days=7))) == {"Alice", "Denise", "Étienne"}
