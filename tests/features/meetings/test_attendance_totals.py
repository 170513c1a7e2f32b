"""Test typing up an assembly from the totals of its signed sheet, in a file that holds only ten of its members."""

from __future__ import annotations

from dataclasses import replace
from datetime import time, timedelta
from io import BytesIO
from typing import Any

import pypdfium2
import pytest

from secretariat.application import Application
from secretariat.core.errors import UserError, ValidationError
from secretariat.core.locale_formatting import format_date
from secretariat.core.questions import answering
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.meetings.commands import RecordPresence, SaveAgendaItem, SaveMeeting
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.proxies.commands import RecordProxy
from secretariat.features.meetings.rules.attendance_totals import (
    AttendanceTotals,
    TotalsRequirements,
    find_totals_errors,
)
from secretariat.features.meetings.rules.states import AttendanceStatus
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service_base import MinutesLockedError
from secretariat.features.meetings.voting.commands import RecordElection, RecordVote, StatedBallots, StatedCandidate
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally
from tests.helpers.club import create_club
from tests.helpers.families import add_person
from tests.helpers.services.holding import list_issues, name_chair
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.setup_cache import cached_setup


def read_pages(pdf: BytesIO) -> list[str]:
    return [" ".join(page.get_textpage().get_text_range().split()) for page in pypdfium2.PdfDocument(pdf.getvalue())]


class Assembly:
    """Drive an assembly held forty days ago, with one vote on its agenda."""

    def __init__(self, app: Application, people: list[int]) -> None:
        self.app = app
        self.people = people
        self.held_on = app.today - timedelta(days=40)
        self.id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=self.held_on, starts=None))
        item = SaveAgendaItem(meeting_id=self.id, title="Budget", details="Le budget est adopté.")
        self.item_id = app.meetings.save_agenda_item(item)
        name_chair(app, self.id, "Anne Aubert")

    def set_rules(self, **rules: Any) -> None:
        for name, value in rules.items():
            set_rule(self.app, name, value, MeetingKind.ORDINARY)

    def enter_totals(self, present: int, represented: int = 0, **more: Any) -> None:
        self.app.meetings.record_totals(self.id, AttendanceTotals(present=present, represented=represented, **more))

    def mark_present(self, count: int) -> None:
        command = RecordPresence(meeting_id=self.id, presence=AttendanceStatus.PRESENT, party_id=self.people[0])
        self.app.meetings.record_presences(self.people[:count], command)

    def give_proxy(self) -> None:
        self.app.proxies.record(RecordProxy(meeting_id=self.id, giver_id=self.people[-1], holder_id=self.people[0]))

    def vote(self, for_count: int = 0, against_count: int = 0, *, text: str | None = None) -> None:
        """Type up the vote; without figures, as unanimous."""
        counts = (GroupTally(tally=VoteTally(for_count=for_count, against_count=against_count)),) if for_count else ()
        self.app.voting.record_vote(
            RecordVote(
                meeting_id=self.id, agenda_item_id=self.item_id, text=text, counts=counts, is_unanimous=not counts
            )
        )

    def is_adopted(self) -> bool:
        return self.app.voting.resolutions(self.id)[0].state is ResolutionState.ADOPTED

    def list_blocking(self) -> list[str]:
        return [issue.target for issue in self.app.minutes.page(self.id).issues if issue.is_blocking]

    def read_issues(self) -> str:
        return " ".join(" ".join(list_issues(self.app, self.id)).split())

    def read_minutes(self) -> str:
        pdf = BytesIO()
        self.app.minute_book.print_minutes(self.id, pdf)
        return " ".join(read_pages(pdf))

    def read_extract(self) -> str:
        pdf = BytesIO()
        self.app.minute_book.print_extract(self.id, (1,), pdf)
        return " ".join(read_pages(pdf))


@cached_setup
def _add_members(app: Application) -> list[int]:
    create_club(app)
    return [add_person(app, f"Anne {letter}ubert") for letter in "ABCDFGHJLM"]


@pytest.fixture
def assembly(app: Application) -> Assembly:
    return Assembly(app, _add_members(app))


@pytest.mark.both_databases
def test_minutes_are_finished_from_totals_in_a_file_without_members(app: Application) -> None:
    create_club(app)
    assembly = Assembly(app, [])
    assembly.enter_totals(141, 96)
    assembly.vote(230, 7)
    app.minute_book.finish(assembly.id)

    for text in (assembly.read_minutes(), assembly.read_extract()):
        assert "D’après la feuille de présence signée, on compte 141 membres présents et 96 représentés." in text
        assert "230 voix pour" in text
        assert not [word for word in ("absent", "pouvoir", "quorum") if word in text]


def test_a_quorum_is_not_judged_on_a_roll_smaller_than_the_attendance(assembly: Assembly) -> None:
    assembly.set_rules(quorum="1/2")
    with pytest.raises(ValidationError, match="nombre total de membres"):
        assembly.enter_totals(141, 96)

    assembly.enter_totals(141, 96, members=474)
    assert "atteint : 237 présents ou représentés sur 474, pour 237 requis" in assembly.read_minutes()

    assembly.enter_totals(141, 96, members=475)
    assert "Le quorum n’est pas atteint" in assembly.read_minutes()


def test_quorum_rule_entered_after_the_totals_requires_the_number_of_members(assembly: Assembly) -> None:
    assembly.enter_totals(141, 96)
    assembly.vote()
    assembly.set_rules(quorum="1/2")
    assert assembly.list_blocking() == ["attendance"]
    assert "quorum" not in assembly.read_minutes()


@pytest.mark.parametrize("counts_proxies", [True, False])
def test_totals_replace_ticked_names_and_give_the_same_quorum(
    app: Application, assembly: Assembly, counts_proxies: bool
) -> None:
    assembly.set_rules(quorum="1/2", quorum_counts_represented=counts_proxies)
    assembly.give_proxy()
    assembly.mark_present(4)
    ticked = app.meetings.quorum(assembly.id)

    # Answering that the ticked names are to be kept refuses the totals.
    with answering(lambda _question: True), pytest.raises(UserError, match="noms cochés sont conservés"):
        assembly.enter_totals(4, 1)

    assembly.enter_totals(4, 1)
    assert app.meetings.quorum(assembly.id) == ticked
    assert ticked.is_reached is counts_proxies
    assert not [row for row in app.meetings.attendance(assembly.id) if row.presence]


def test_a_tick_replaces_totals_only_on_request(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(8)
    with pytest.raises(UserError, match="totaux sont conservés"):
        assembly.mark_present(1)

    with answering(lambda _question: True):
        assembly.mark_present(1)
    assert app.meetings.quorum(assembly.id).counted == 1


def test_guests_and_excused_members_can_be_listed_with_totals(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(8)
    guest = RecordPresence(meeting_id=assembly.id, presence=AttendanceStatus.PRESENT, name="Paul Maire")
    app.meetings.record_presence(guest)
    app.meetings.record_presence(
        replace(guest, name="", party_id=assembly.people[3], presence=AttendanceStatus.EXCUSED)
    )

    text = assembly.read_minutes()
    assert "on compte 8 membres présents. Un membre est excusé." in text
    assert "Paul Maire" in text


def test_votes_cannot_exceed_the_totals_whichever_is_typed_first(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(15, 13)
    with pytest.raises(UserError, match="28"):
        assembly.vote(25, 4)

    # Totals lowered after the vote are accepted, but the minutes say so.
    assembly.vote(25, 3)
    assembly.enter_totals(15, 12)
    assert "« Budget »" in assembly.read_issues()

    app.meetings.clear_totals(assembly.id)
    assert "attendance" in assembly.list_blocking()


def test_correcting_the_totals_recomputes_the_results(assembly: Assembly) -> None:
    assembly.set_rules(majority="1/2", majority_base="present_and_represented")
    assembly.enter_totals(15, 13)
    assembly.vote(15, 5)
    assert assembly.is_adopted()

    assembly.enter_totals(15, 31)
    assert not assembly.is_adopted()


def test_a_unanimous_vote_is_checked_again_against_a_majority_of_all_members(assembly: Assembly) -> None:
    assembly.set_rules(majority="1/2", majority_base="roll")
    assembly.enter_totals(51, members=100)
    assembly.vote()
    assert "« Budget »" not in assembly.read_issues()

    assembly.enter_totals(15, members=100)
    assert "« Budget »" in assembly.read_issues()


def test_weighted_votes_count_for_the_quorum_and_the_majority(assembly: Assembly) -> None:
    assembly.set_rules(quorum="1/2", quorum_base="votes")
    assembly.enter_totals(22, 31, votes=140, members=150, member_votes=280)
    assembly.vote(100, 40)

    text = assembly.read_minutes()
    assert "soit 140 voix" in text
    assert "atteint : 140 voix présentes ou représentées sur 280" in text


def test_finished_totals_change_only_in_a_new_version(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(6)
    assembly.vote()
    app.minute_book.finish(assembly.id)
    with pytest.raises(MinutesLockedError):
        assembly.enter_totals(9)

    app.minute_book.correct(assembly.id)
    assembly.enter_totals(7)
    with pytest.raises(UserError, match="ont été modifiées"):  # The seal covers the totals.
        app.minute_book.discard_correction(assembly.id)

    assembly.enter_totals(9)
    app.minute_book.finish(assembly.id)
    assert "9 membres présents" in assembly.read_minutes()
    assert "9 membres présents" in assembly.read_extract()
    assert app.minute_book.verify() is None


def test_totals_freeze_the_roll(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(6)
    add_person(app, "Zoé Tardive")
    assert app.meetings.quorum(assembly.id).base == 10


def test_second_meeting_has_its_own_totals(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(quorum="1/2", second_without_quorum=True)
    assembly.enter_totals(20, 5, members=100)
    assert app.meetings.settle_quorum(assembly.id)
    assert "25 présents ou représentés sur 100" in assembly.read_minutes()

    call = CallSecondMeeting(meeting_id=assembly.id, held_on=app.today - timedelta(days=1), starts=time(20))
    assembly.id = app.planning.call_second_meeting(call)
    assert app.meetings.detail(assembly.id).totals is None
    assembly.enter_totals(12)
    assert not app.meetings.settle_quorum(assembly.id)


def test_totals_are_refused_when_voting_is_by_college(assembly: Assembly) -> None:
    assembly.set_rules(votes_by_college=True)
    with pytest.raises(UserError, match="par collège"):
        assembly.enter_totals(8)


def test_minutes_name_each_attendee_once_and_only_on_request(app: Application, assembly: Assembly) -> None:
    assembly.mark_present(4)
    assembly.give_proxy()
    assert "Mubert" not in assembly.read_minutes()

    app.meetings.set_attendees_listed(assembly.id, True)
    text = assembly.read_minutes()
    assert (text.count("Bubert"), text.count("Mubert")) == (1, 1)


def test_minutes_give_the_attendance_once_when_there_is_no_proxy(assembly: Assembly) -> None:
    assembly.mark_present(4)
    assert assembly.read_minutes().count("4 membres") == 1


def test_every_page_of_the_attendance_sheet_is_dated(app: Application, assembly: Assembly) -> None:
    pdf = BytesIO()
    app.meetings.print_attendance_sheet(assembly.id, pdf)
    first, second = read_pages(pdf)
    assert " ".join(format_date(assembly.held_on).split()) in second
    assert "Prénom et nom" in first


@pytest.mark.parametrize(
    ("changes", "fields"),
    [
        pytest.param({}, [], id="valid"),
        pytest.param({"present": 0}, ["present"], id="nobody present"),
        pytest.param({"votes": None}, ["votes"], id="weighted votes missing"),
        pytest.param({"votes": 10}, ["votes"], id="more votes than three members hold"),
        pytest.param({"proxy_votes": None}, ["proxy_votes"], id="proxy votes missing"),
        pytest.param({"proxy_votes": 9}, ["proxy_votes"], id="every vote by proxy"),
        pytest.param({"members": 2}, ["members"], id="fewer members than attendees"),
        pytest.param({"members": 50}, ["member_votes"], id="votes of all members missing"),
        pytest.param({"members": 50, "member_votes": 8}, ["member_votes"], id="too few votes for all members"),
    ],
)
def test_impossible_or_insufficient_totals_name_their_field(changes: dict[str, Any], fields: list[str]) -> None:
    required = TotalsRequirements(
        obstacle="",
        roll_members=4,
        roll_votes=(5, 3, 1, 1),
        needs_members=True,
        needs_member_votes=True,
        needs_proxy_votes=True,
        counts_present_apart=True,
        allows_proxies=True,
        max_proxies=None,
    )
    totals = AttendanceTotals(present=2, represented=1, votes=9, proxy_votes=3)
    assert list(find_totals_errors(replace(totals, **changes), required)) == fields


def test_attendance_requirement_removes_no_vote_after_an_assembly_with_only_totals(
    app: Application, assembly: Assembly
) -> None:
    assembly.set_rules(requires_attendance=True)
    assembly.mark_present(2)
    Assembly(app, assembly.people).enter_totals(9)
    next_id = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.ORDINARY, held_on=app.today, starts=None))
    assert app.meetings.roll(next_id).quorum.voter_count == 10


@pytest.mark.parametrize("for_count", [0, 35], ids=["unanimous", "counted"])
def test_change_of_statutes_under_an_ordinary_item_requires_the_number_of_members(
    app: Application, assembly: Assembly, for_count: int
) -> None:
    set_rule(app, "quorum", "1/2", MeetingKind.EXTRAORDINARY)
    assembly.enter_totals(30, 5)
    assembly.vote(for_count, text="L’assemblée modifie l’article 2 des statuts.")
    assert assembly.list_blocking() == ["attendance"]
    assert "quorum" not in assembly.read_minutes()

    assembly.enter_totals(30, 5, members=70)
    assert assembly.list_blocking() == []
    assert "35 présents ou représentés sur 70" in assembly.read_minutes()


@pytest.mark.parametrize(
    ("present", "votes", "hints"),
    [(6, 2, ["au moins 6 voix"]), (6, 60, ["au plus 6 voix"]), (6, 6, [])],
)
def test_votes_that_contradict_the_roll_give_a_warning(
    app: Application, assembly: Assembly, present: int, votes: int, hints: list[str]
) -> None:
    assembly.enter_totals(present, votes=votes)
    assembly.vote()

    found = [issue.text for issue in app.minutes.page(assembly.id).issues if issue.target == "attendance"]
    assert len(found) == len(hints)
    assert all(hint in " ".join(found[0].split()) for hint in hints)
    assert assembly.list_blocking() == []


def test_one_figure_may_cover_those_present_and_represented(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(quorum="1/2")
    app.meetings.record_totals(assembly.id, AttendanceTotals(present=7, includes_represented=True))
    assembly.vote(7)
    assert "on compte 7 membres présents ou représentés." in assembly.read_minutes()
    assert "7 présents ou représentés sur 10" in assembly.read_minutes()

    # The represented cannot then be given apart as well.
    with pytest.raises(ValidationError, match="déjà comptés"):
        app.meetings.record_totals(assembly.id, AttendanceTotals(present=7, represented=2, includes_represented=True))

    # One figure is no longer enough once the quorum counts only those present.
    assembly.set_rules(quorum_counts_represented=False)
    assert assembly.list_blocking() == ["attendance"]


def test_more_votes_than_voters_are_kept_on_request_with_a_warning(app: Application, assembly: Assembly) -> None:
    assembly.enter_totals(6, 2)
    with answering(lambda _question: True):
        assembly.vote(43, 4)
    assembly.enter_totals(6, 3)

    assert "« Budget »" in assembly.read_issues()
    app.minute_book.finish(assembly.id)
    assert "43 voix pour" in assembly.read_extract()


def test_a_vote_may_have_its_own_totals(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(quorum="1/2")
    assembly.enter_totals(40, 12, members=100)
    counts = (GroupTally(tally=VoteTally(for_count=30, against_count=15)),)
    fewer = AttendanceTotals(present=35, represented=10)
    app.voting.record_vote(
        RecordVote(meeting_id=assembly.id, agenda_item_id=assembly.item_id, counts=counts, totals=fewer)
    )

    figures = app.voting.resolutions(assembly.id)[0].figures
    assert figures is not None
    assert (figures.votes_present, figures.quorum.counted, figures.quorum.base) == (45, 45, 100)
    assert app.meetings.quorum(assembly.id).counted == 52


def test_a_recused_member_leaves_the_base_of_a_vote_as_she_does_by_name(app: Application, assembly: Assembly) -> None:
    assembly.set_rules(majority_base="present_and_represented")
    assembly.enter_totals(8)
    counts = (GroupTally(tally=VoteTally(for_count=4, against_count=3)),)

    app.voting.record_vote(
        RecordVote(
            meeting_id=assembly.id, agenda_item_id=assembly.item_id, counts=counts, recusals={assembly.people[0]: ""}
        )
    )

    assert app.voting.resolutions(assembly.id)[0].state is ResolutionState.ADOPTED


def test_the_proxies_of_somebody_who_stands_aside_are_taken_out_of_the_totals(assembly: Assembly) -> None:
    assembly.enter_totals(6, 4)
    vote = RecordVote(
        meeting_id=assembly.id,
        agenda_item_id=assembly.item_id,
        counts=(GroupTally(tally=VoteTally(for_count=6)),),
        recusals={assembly.people[0]: ""},
        recused_proxy_votes=5,
    )
    with pytest.raises(ValidationError):
        assembly.app.voting.record_vote(vote)

    resolution_id = assembly.app.voting.record_vote(replace(vote, recused_proxy_votes=3))
    figures = assembly.app.voting.resolutions(assembly.id)[0].figures
    assert figures is not None
    assert (figures.votes_present, figures.is_unanimous) == (6, True)
    typed = assembly.app.voting.vote_choices(assembly.id, resolution_id).typed
    assert typed is not None
    assert typed.recused_proxy_votes == 3


@pytest.mark.parametrize(("blank_count", "is_short"), [(None, True), (3, False)])
def test_an_election_whose_votes_do_not_add_up_to_its_ballots_says_so(
    assembly: Assembly, blank_count: int | None, is_short: bool
) -> None:
    assembly.enter_totals(8)
    election = RecordElection(
        meeting_id=assembly.id,
        committee_id=CommitteeKind.BOARD,
        seats=1,
        candidates=tuple(
            StatedCandidate(person=person, votes=(votes,))
            for person, votes in zip(assembly.people, (3, 2), strict=False)
        ),
        rounds=(StatedBallots(ballot_count=8, blank_count=blank_count),),
    )
    warnings = " ".join(assembly.app.voting.preview_election(election).warnings)
    assembly.app.voting.record_election(election)

    for text in (warnings, assembly.read_issues(), assembly.read_minutes()):
        assert ("3 bulletins ne sont comptés" in " ".join(text.split())) is is_short
