"""Test that every screen and paper agrees on who is in office, whenever the assembly is held or typed up."""

from datetime import timedelta

import pytest

from secretariat.core.date_arithmetic import add_months
from secretariat.core.errors import UserError
from secretariat.core.locale_formatting import format_date
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.association.signers import select_signers
from secretariat.features.committees.board_rules import Seat
from secretariat.features.committees.commands import EndMandate, RecordDeclaration, SaveMandate
from secretariat.features.committees.queries.officers import load_officers_change
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.committees.rules import MandateFunction as Office
from secretariat.features.meetings.commands import SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.voting.commands import RecordElection, StatedCandidate
from secretariat.hookspecs.dashboard import TODO_ITEMS
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.pdf.pdf_samples import flat, texts
from tests.helpers.services.board_entry import enter_officers
from tests.helpers.services.holding import write_notes
from tests.helpers.services.office_elections import Club, finish_minutes

YEAR = timedelta(days=365)
FIRST_BOARD = {"Alice": "Présidente", "Bruno": "Trésorier", "Étienne": "Secrétaire", "Denise": "Administratrice"}
RENEWAL = {"outgoing": {"Bruno"}, "incoming": {"Camille"}, "changed": {"Denise"}, "unchanged": {"Alice", "Étienne"}}


@pytest.fixture
def club(app):
    return Club(app)


def elect(club, offices, **fields):
    """Elect a board, given each person's office or None."""
    candidates = tuple(
        StatedCandidate(person=person, offices=(office,) if office else ()) for person, office in offices.items()
    )
    return club.elect(**{"committee_id": CommitteeKind.BOARD, "candidates": candidates} | fields)


def elect_first_board(club, days_late=12, **fields):
    """Elect four people for a year, which ends some days before the club's assembly. Return the meeting's id."""
    ends_on = club.day - timedelta(days=days_late)
    meeting_id = club.add_meeting(ends_on - YEAR)
    offices = {club.alice: Office.PRESIDENT, club.bruno: Office.TREASURER, club.etienne: Office.SECRETARY}
    elect(club, offices | {club.denise: None}, meeting_id=meeting_id, ends_on=ends_on, **fields)
    return meeting_id


def renew(club, **fields):
    offices = {club.alice: Office.PRESIDENT, club.denise: Office.TREASURER, club.etienne: Office.SECRETARY}
    leaving_ids = frozenset({club.bruno})
    return elect(club, offices | {club.camille: None}, leaving_ids=leaving_ids, ends_on=club.day + YEAR, **fields)


def read_change(club, day=None):
    day = day or club.day
    with club.app.store.read() as unit:
        change = load_officers_change(unit.session, day - timedelta(days=1), day)
    return {part: {row.first_name for row in getattr(change, part)} for part in RENEWAL if getattr(change, part)}


def read_todos(app):
    return {item.title: item.detail for load in TODO_ITEMS.all() for item in load(app, app.store.clock.now())}


def resign(club, person_id, day):
    for mandate in club.app.committees.mandates():
        if mandate.person_id == person_id:
            club.app.committees.end_mandate(EndMandate(mandate_id=mandate.id, ended_on=day))


def assert_renewed_until_removal(club, election_id, kind):
    """Check the change that the renewal declares, and that removing it gives the first board its seats back."""
    assert read_change(club) == RENEWAL
    assert club.seats(kind) == ["Alice", "Camille", "Denise", "Étienne"]

    club.remove(election_id)
    assert club.seats(kind) == ["Alice", "Bruno", "Denise", "Étienne"]


@pytest.mark.parametrize("kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
@pytest.mark.parametrize("days_late", [-2, 0, 12, 300])
def test_a_renewal_declares_the_same_change_early_or_late(club, days_late, kind):
    elect_first_board(club, days_late, committee_id=kind)
    election_id = renew(club, committee_id=kind)
    assert_renewed_until_removal(club, election_id, kind)


@pytest.mark.parametrize("kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
@pytest.mark.parametrize("days_late", [-2, 0, 12, 300])
def test_a_renewal_typed_before_the_first_election_declares_the_same_change(club, days_late, kind):
    election_id = renew(club, committee_id=kind)
    elect_first_board(club, days_late, committee_id=kind)
    assert_renewed_until_removal(club, election_id, kind)


@pytest.mark.both_databases
def test_the_change_follows_an_assembly_moved_across_the_end_of_the_terms(club):
    elect_first_board(club)
    renew(club)
    for day in (club.day - timedelta(days=20), club.day):
        moved = SaveMeeting(meeting_id=club.meeting_id, kind=MeetingKind.ORDINARY, held_on=day, starts=None)
        club.app.meetings.save_meeting(moved)
        assert read_change(club, day) == RENEWAL


def test_a_board_that_awaits_the_assembly_is_in_office_and_on_the_home_page(club):
    elect_first_board(club)

    assert club.officers() == FIRST_BOARD
    assert len(club.app.meetings.roll(club.add_meeting(club.app.today, MeetingKind.BOARD)).entries) == 4
    detail = read_todos(club.app)["Renouveler le conseil"]
    assert detail == "4 mandats sont arrivés à leur terme · aucune assemblée générale n’est prévue"

    renew(club)
    assert "Renouveler le conseil" not in read_todos(club.app)


def test_a_resignation_is_not_extended_and_leaves_nobody_to_sign(club):
    elect_first_board(club)
    day = club.day - timedelta(days=5)
    resign(club, club.alice, day)

    assert read_change(club, day) == {"outgoing": {"Alice"}, "unchanged": {"Bruno", "Denise", "Étienne"}}
    assert not select_signers(club.app.association.signers())


def test_replacing_the_treasurer_while_awaiting_the_assembly_leaves_the_others_in_office(club):
    elect_first_board(club)
    board_meeting_id = club.add_meeting(club.day - timedelta(days=5), MeetingKind.BOARD)
    club.elect((Office.TREASURER, club.denise), meeting_id=board_meeting_id)

    assert club.officers() == FIRST_BOARD | {"Bruno": "Administrateur", "Denise": "Trésorière"}
    renew(club)
    assert read_change(club) == {
        "outgoing": {"Bruno"},
        "incoming": {"Camille"},
        "unchanged": {"Alice", "Denise", "Étienne"},
    }


@pytest.mark.parametrize("days_late", [-5, 0, 5, 730])
@pytest.mark.parametrize("kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
class TestUnrenewedTerms:
    def test_replacing_the_treasurer_leaves_the_others_in_office(self, club, days_late, kind):
        elect_first_board(club, days_late, committee_id=kind)
        elect(
            club,
            {club.camille: Office.TREASURER},
            committee_id=kind,
            leaving_ids=frozenset({club.bruno}),
            staying_ids=frozenset({club.alice, club.denise, club.etienne}),
        )

        assert club.statement().endswith(". M. Bruno Caron (trésorier) quitte ses fonctions.")
        assert read_change(club)["outgoing"] == {"Bruno"}
        assert club.seats(kind) == ["Alice", "Camille", "Denise", "Étienne"]

    def test_those_who_leave_are_in_the_minutes_and_on_the_list(self, club, days_late, kind):
        elect_first_board(club, days_late, committee_id=kind)
        club.let_undecided_go(elect(club, {club.alice: Office.PRESIDENT}, committee_id=kind))

        assert (
            "M. Étienne Abeille (secrétaire), M. Bruno Caron (trésorier) et Mme Denise Roy quittent leurs fonctions."
            in club.statement()
        )
        assert read_change(club) == {"outgoing": {"Bruno", "Denise", "Étienne"}, "unchanged": {"Alice"}}

    def test_somebody_may_stay_while_all_the_others_are_re_elected(self, club, days_late, kind):
        elect_first_board(club, days_late, committee_id=kind)
        before = club.app.committees.mandates()
        offices = {club.alice: Office.PRESIDENT, club.bruno: Office.TREASURER, club.denise: None}
        election_id = elect(club, offices, committee_id=kind)
        assert club.list_undecided(election_id) == {club.etienne}
        elect(club, offices, committee_id=kind, election_id=election_id, staying_ids=frozenset({club.etienne}))

        assert "quitte" not in club.statement()
        assert club.officers()["Étienne"] == "Secrétaire"
        assert not [day for day in club.changes_to_declare() if day >= club.day]

        club.remove(election_id)
        assert [row.in_office_until for row in club.app.committees.mandates()] == [
            row.in_office_until for row in before
        ]


@pytest.mark.parametrize("days_late", [-5, 5])
def test_the_minutes_name_who_leaves_a_board_that_was_typed_afterwards(club, days_late):
    election_id = club.elect_board(club.alice, club.denise, club.etienne)
    elect_first_board(club, days_late)
    assert any("qui reste en fonction" in issue.text for issue in club.app.minutes.page(club.meeting_id).issues)

    club.let_undecided_go(election_id)

    assert "M. Bruno Caron (trésorier) quitte ses fonctions." in club.statement()
    assert read_change(club)["outgoing"] == {"Bruno"}


def test_member_reelected_by_a_second_vote_does_not_leave(club):
    elect_first_board(club)
    club.elect_board(club.alice, club.denise, club.etienne)
    club.elect_board(club.bruno)

    assert "quitte" not in club.statement()
    assert club.officers() == FIRST_BOARD


@pytest.mark.parametrize("days_late", [-5, 5])
def test_the_election_of_the_bureau_does_not_bring_back_who_left_the_board(club, days_late):
    elect_first_board(club, days_late)
    club.elect((Office.TREASURER, club.denise), staying_ids=frozenset({club.alice, club.bruno, club.etienne}))
    club.elect_board(club.alice, club.denise, club.etienne, club.camille, leaving_ids=frozenset({club.bruno}))

    assert read_change(club) == RENEWAL


def test_the_home_page_still_asks_for_an_assembly_after_two_years(club):
    elect_first_board(club, days_late=730)

    assert "aucune assemblée générale n’est prévue" in read_todos(club.app)["Renouveler le conseil"]


def elect_a_non_member(app):
    """Type up the election of somebody without a record, and return the warnings of its dialog."""
    meeting = SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today - timedelta(days=2), starts=None)
    meeting_id = app.meetings.save_meeting(meeting)
    item_id = app.meetings.save_agenda_item(SaveAgendaItem(meeting_id=meeting_id, title="Élection du conseil"))
    candidates = (StatedCandidate(person="Anne Bubert"),)
    command = RecordElection(
        meeting_id=meeting_id, agenda_item_id=item_id, committee_id=CommitteeKind.BOARD, candidates=candidates
    )
    return app.voting.preview_election(command).warnings


def test_a_winner_who_is_not_a_member_is_flagged_if_the_file_has_members(app):
    create_club(app)
    add_person(app, "Alice Zola", joined_on=app.today - YEAR)
    warnings = elect_a_non_member(app)
    assert any("n’est pas adhérent" in text for text in warnings)


def test_a_winner_who_is_not_a_member_is_not_flagged_if_the_file_has_no_members(app):
    create_club(app)
    warnings = elect_a_non_member(app)
    assert not any("n’est pas adhérent" in text for text in warnings)


def test_the_bureau_may_be_typed_before_the_board_of_the_same_day(club):
    elect_first_board(club)
    club.elect((Office.PRESIDENT, club.alice), (Office.TREASURER, club.denise), (Office.SECRETARY, club.etienne))
    club.let_undecided_go(club.elect_board(club.alice, club.denise, club.etienne, club.camille))

    assert read_change(club) == RENEWAL
    assert club.seats() == ["Alice", "Camille", "Denise", "Étienne"]


def test_last_years_list_is_unchanged_by_the_election_of_another_president(club):
    meeting_id = elect_first_board(club)
    finish_minutes(club, meeting_id)

    def read_list():
        files = club.app.minute_book.build_filing_pack(meeting_id).files
        return next(texts(content) for name, content in files if "Liste" in name)

    before = read_list()
    elect(club, {club.denise: Office.PRESIDENT, club.camille: Office.TREASURER})
    assert read_list() == before


def test_a_renewed_board_of_six_is_listed_and_signed_on_one_page(club, tmp_path):
    elect_first_board(club)
    board_id = next(body.id for body in club.app.committees.committees() if body.kind is CommitteeKind.BOARD)
    for name in ("Paul Huet", "Anne Faucher"):
        seat = SaveMandate(committee_id=board_id, person_id=add_person(club.app, name), starts_on=club.day - YEAR)
        club.app.committees.save_mandate(seat)
    renew(club)

    club.app.committees.print_officers(tmp_path / "list.pdf", club.day)
    (page,) = texts((tmp_path / "list.pdf").read_bytes())
    assert "CARON" in flat(page).partition("Dirigeants sortants")[2]


@pytest.mark.parametrize("kind", [MeetingKind.BOARD, MeetingKind.ORDINARY])
@pytest.mark.parametrize("committee_kind", [CommitteeKind.BOARD, CommitteeKind.BUREAU])
def test_change_of_office_does_not_count_towards_the_limit_on_successive_mandates(club, kind, committee_kind):
    app = club.app

    # Alice is elected twice. Étienne is elected once, then changes office.
    older_id = club.add_meeting(club.day - 3 * YEAR)
    elect(club, {club.alice: Office.PRESIDENT}, meeting_id=older_id, ends_on=club.day - 2 * YEAR)
    elect_first_board(club, days_late=90)
    club.elect((Office.TREASURER, club.etienne), meeting_id=club.add_meeting(club.day - YEAR, MeetingKind.BOARD))
    app.association.set_statute(SetStatute(meeting_kind=kind, name="max_successive_mandates", value=2))

    committee_id = next(body.id for body in app.committees.committees() if body.kind is committee_kind)
    standing = (StatedCandidate(person=club.alice), StatedCandidate(person=club.etienne))
    election_id = club.elect(committee_id=committee_id, candidates=standing, is_held=False)

    # Only the warning about successive mandates has a value named "held".
    candidates = app.voting.election(election_id).candidates
    assert [row.name for row in candidates if any("held" in values for _text, values in row.warnings)] == ["Alice Zola"]


def test_a_correction_of_notes_cannot_be_discarded_while_its_election_differs(club):
    app = club.app
    club.name_first_officers()
    meeting_id = write_notes(app, app.today)
    election_id = club.elect((Office.TREASURER, club.denise), meeting_id=meeting_id)
    app.minute_book.finish(meeting_id)
    app.minute_book.correct(meeting_id)
    club.elect((Office.TREASURER, club.etienne), meeting_id=meeting_id, election_id=election_id)

    with pytest.raises(UserError):
        app.minute_book.discard_correction(meeting_id)

    app.undo()
    app.minute_book.discard_correction(meeting_id)
    assert club.officers()["Denise"] == "Trésorière"


def read_printed_list(club, path, day):
    club.app.committees.print_officers(path, day)
    return flat(" ".join(texts(path.read_bytes())))


def test_the_list_says_that_nobody_left_if_the_former_board_is_known(club, tmp_path):
    club.name_first_officers()
    club.elect_board(club.denise)

    assert "quitté ses fonctions" in read_printed_list(club, tmp_path / "list.pdf", club.day)


def test_the_list_does_not_say_that_nobody_left_if_the_former_board_is_unknown(club, tmp_path):
    club.elect_board(club.denise)

    assert "quitté ses fonctions" not in read_printed_list(club, tmp_path / "list.pdf", club.day)


def test_the_list_does_not_say_that_nobody_left_if_a_replaced_officer_stays_on_the_board(club, tmp_path):
    enter_officers(club.app, ((Office.PRESIDENT, club.alice), (Office.TREASURER, club.bruno)), seat=Seat.BOTH)
    club.elect((Office.TREASURER, club.denise))

    assert club.officers()["Bruno"] == "Administrateur"
    assert "quitté ses fonctions" not in read_printed_list(club, tmp_path / "list.pdf", club.day)


def test_the_list_covers_every_undeclared_change(club, tmp_path):
    elect_first_board(club)
    renew(club)
    day = club.day + timedelta(days=4)
    club.elect((Office.SECRETARY, club.camille), meeting_id=club.add_meeting(day, MeetingKind.BOARD))

    text = read_printed_list(club, tmp_path / "list.pdf", day)
    assert "CARON" in text.partition("Dirigeants sortants")[2]
    assert flat(format_date(add_months(club.day, 3))) in text


def test_another_office_between_assemblies_keeps_the_end_of_the_term(club):
    elect_first_board(club, days_late=-300, committee_id=CommitteeKind.BUREAU)
    club.elect((Office.TREASURER, club.denise), meeting_id=club.add_meeting(club.day, MeetingKind.BUREAU))

    ends = {row.planned_end_on for row in club.app.committees.mandates() if row.is_sitting}
    assert ends == {club.day + timedelta(days=300)}


def hold_assembly_then_board(club, *, is_assembly_finished=True):
    """Renew the board, then name another secretary four days later. Return that meeting's id and day."""
    elect_first_board(club)
    assembly_id = club.add_meeting(club.day - timedelta(days=4))
    renew(club, meeting_id=assembly_id)
    if is_assembly_finished:
        finish_minutes(club, assembly_id)
    board_id = club.add_meeting(club.day, MeetingKind.BOARD)
    club.elect((Office.SECRETARY, club.camille), meeting_id=board_id)
    finish_minutes(club, board_id)
    return board_id, club.day


def read_pack(club, meeting_id):
    return {name: flat(" ".join(texts(pdf))) for name, pdf in club.app.minute_book.build_filing_pack(meeting_id).files}


def declare(club, day):
    club.app.committees.record_declaration(RecordDeclaration(changed_on=day, declared_on=club.app.today))


def test_the_follow_up_names_the_earlier_changes_that_its_declaration_covers(club):
    board_id, day = hold_assembly_then_board(club)
    assert club.app.minute_book.post_meeting_tasks(board_id).earlier_change_days[-1] == day - timedelta(days=4)


def test_the_filing_pack_holds_all_that_its_declaration_covers(club, tmp_path):
    board_id, day = hold_assembly_then_board(club)
    deadline = add_months(day - timedelta(days=4), 3)

    pack = read_pack(club, board_id)
    guide, *_others, officers = pack.values()
    assert "CARON" in officers.partition("Dirigeants sortants")[2]
    assert officers == read_printed_list(club, tmp_path / "list.pdf", day)
    assert flat(format_date(deadline)) in guide
    assert club.app.minute_book.post_meeting_tasks(board_id).deadline.target == deadline
    assert sum("Extrait" in name for name in pack) == 2

    # Recording the declaration leaves the pack as it was.
    declare(club, day)
    assert read_pack(club, board_id) == pack


def test_the_filing_pack_reports_earlier_draft_minutes_until_they_are_declared(club):
    board_id, day = hold_assembly_then_board(club, is_assembly_finished=False)
    assert "Terminez" in " ".join(club.app.minute_book.build_filing_pack(board_id).missing)

    declare(club, day - timedelta(days=4))
    guide, _minutes, _extract, officers = read_pack(club, board_id).values()
    assert "Terminez" not in guide
    assert "CARON" not in officers


def test_a_change_stays_to_be_declared_after_a_year(club):
    club.name_first_officers()
    club.elect_board(club.denise)

    assert club.day in [row.changed_on for row in club.app.committees.declarations(club.day + 2 * YEAR)]


def test_the_list_of_a_day_without_change_has_no_deadline(club, tmp_path):
    club.name_first_officers()

    text = read_printed_list(club, tmp_path / "list.pdf", club.day)
    assert "Situation au" in text
    assert "Changement" not in text
    assert "déclarer" not in text
