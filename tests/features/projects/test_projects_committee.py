"""Test the meetings of a labelling committee: quorum, votes, and the letters and minutes that follow."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveMandate
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.commands import RecordPresence, SaveMeeting
from secretariat.features.meetings.minutes.commands import CorrectVote
from secretariat.features.meetings.planning.commands import CallSecondMeeting
from secretariat.features.meetings.rules.states import AttendanceStatus, MeetingState
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.voting.commands import GroupTally, SaveResolution
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.service.service_base import NoQuorumError
from secretariat.features.members.rules.members import Channel
from secretariat.features.projects.commands import ScheduleProjectReview
from secretariat.features.projects.queries import load_examined_between
from secretariat.features.projects.rules import Opinion, ProjectStage
from secretariat.features.projects.service import ProjectsService
from secretariat.features.projects.stages import ProjectStageError
from secretariat.features.projects.text import format_project_state, parse_opinion_resolution
from secretariat.hookspecs.search import SearchGroup
from tests.helpers.meetings import generate_minutes
from tests.helpers.proofreading import extract_pdf_text, proofread_letter
from tests.helpers.services.projects_sample import CLOSES_ON, HELD_ON, CommitteeSample
from tests.helpers.tables import assert_undoable


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> CommitteeSample:
    return CommitteeSample.create(app, clock)


def collapse_spaces(text: str) -> str:
    return " ".join(text.split())


@pytest.fixture
def decided_ids(app: Application, committee: CommitteeSample) -> list[int]:
    """Return five projects decided at one closed meeting. The lead of Ibis sits on the committee, and is recused."""
    cases = (
        ("Hydra", "Joran", Opinion.LABELLED, ""),
        ("Ibis", "Cierzo", Opinion.RESERVES, "Le calendrier."),
        ("Jade", "Khamsin", Opinion.RESERVES, "Le budget."),
        ("Koala", "Levante", Opinion.ADJOURNED, "Un associé."),
        ("Lynx", "Mistral", Opinion.REFUSED, ""),
    )
    ids = [
        committee.write_opinion(committee.schedule(committee.add_reviewed_project(title, firm)), *opinion)
        for title, firm, *opinion in cases
    ]

    committee.open()
    for project, votes_for in zip(ids, (7, 6, 7, 7, 7), strict=True):
        committee.vote(project, votes_for)
    app.live_meeting.close_meeting(committee.current_opinion(ids[0]).meeting_id)
    return ids


def test_decided_projects_wait_to_be_notified_then_move_on_by_their_opinion(
    app: Application, committee: CommitteeSample, decided_ids: list[int]
) -> None:
    service = app.service(ProjectsService)
    meeting = committee.current_opinion(decided_ids[0]).meeting_id
    assert {project.stage for project in service.projects()} == {ProjectStage.TO_NOTIFY}

    assert service.issue_attestations(meeting) == ("LAB-2027-001", "LAB-2027-002", "LAB-2027-003")
    committee.send(service.build_notifications(meeting))

    stages = [service.project(project_id).stage for project_id in decided_ids]
    assert stages == [ProjectStage.FOLLOWED] * 3 + [ProjectStage.READY, ProjectStage.CLOSED]


def test_each_notification_gives_its_opinion_and_only_a_label_comes_with_an_attestation(
    app: Application, committee: CommitteeSample, decided_ids: list[int]
) -> None:
    service = app.service(ProjectsService)
    meeting = committee.current_opinion(decided_ids[0]).meeting_id
    service.issue_attestations(meeting)

    letters = service.build_notifications(meeting)
    texts = {
        addressee.detail: collapse_spaces(proofread_letter(letters, addressee)[1]) for addressee in letters.addressees
    }
    assert "Voici son avis : labellisé." in texts["Hydra"]
    assert all(phrase in texts["Ibis"] for phrase in ("avec réserves.", "Réserves : Le calendrier.", "LAB-2027-002"))
    assert all(phrase in texts["Koala"] for phrase in ("Voici son avis : ajourné.", "Points à améliorer : Un associé."))
    assert all(phrase in texts["Lynx"] for phrase in ("label refusé.", f"Motif {decided_ids[4]}."))
    assert "LAB-" not in texts["Koala"] + texts["Lynx"]

    messages = app.outbox.messages(committee.send(letters))
    enclosures = {row.name: app.outbox.message_content(row.id).files[1:] for row in messages}
    assert enclosures["Levante"] == enclosures["Mistral"] == ()
    (attestation,) = enclosures["Khamsin"]
    page = collapse_spaces(extract_pdf_text(attestation.content))
    for phrase in ("LAB-2027-003", "Jade", "Khamsin", "Innovation 2027", "4 juin 2027", "avec réserves", "1 sur 1"):
        assert phrase in page
    assert "3,60" not in page


def test_the_minutes_give_each_opinion_the_rapporteurs_and_the_recusal(
    app: Application, committee: CommitteeSample, decided_ids: list[int]
) -> None:
    minutes = collapse_spaces(generate_minutes(app, committee.current_opinion(decided_ids[0]).meeting_id))

    assert minutes.count("Rapporteurs : ") == 5
    assert minutes.count("labellise avec réserves le projet") == 2
    assert minutes.count("ni au débat ni au vote") == 1
    for phrase in (
        "labellise le projet « Hydra »",
        "ajourne le projet « Koala »",
        "refuse le label au projet « Lynx »",
        "lien avec Cierzo, porteur du projet",
        "6 présents ou représentés sur 8, pour 4 requis",
    ):
        assert phrase in minutes


@pytest.mark.usefixtures("decided_ids")
def test_projects_count_as_examined_on_the_day_of_the_meeting(app: Application) -> None:
    with app.store.read() as unit:
        examined = load_examined_between(unit.session, HELD_ON, HELD_ON)
        assert [opinion.is_label for opinion in examined] == [True, True, True, False, False]
        assert load_examined_between(unit.session, date(2027, 1, 1), HELD_ON - timedelta(days=1)) == ()


def test_recused_members_leave_the_quorum_of_that_item_only(app: Application, committee: CommitteeSample) -> None:
    project = committee.write_opinion(
        committee.schedule(committee.add_reviewed_project(carrier="Cierzo", partners=("duna",)))
    )
    other = committee.schedule(committee.add_reviewed_project("Ibis"))
    committee.open(7)

    figures = committee.vote(project, 3, 2)
    assert (figures.quorum.base, figures.quorum.threshold, figures.quorum.counted) == (7, 4, 5)
    assert figures.is_adopted
    assert committee.current_opinion(project).is_label

    quorum = committee.vote(other).quorum
    assert (quorum.base, quorum.threshold, quorum.counted) == (9, 5, 7)


def test_an_item_cannot_be_voted_when_recusals_break_the_quorum(app: Application, committee: CommitteeSample) -> None:
    project = committee.schedule(committee.add_reviewed_project(carrier="Cierzo", partners=("Duna",)))
    committee.open(5)
    with pytest.raises(NoQuorumError, match=r"\b3\b.*\b4\b"):
        committee.vote(project, 3)


def test_the_resolution_follows_changes_to_the_project_and_to_the_opinion(
    app: Application, committee: CommitteeSample
) -> None:
    project = committee.add_reviewed_project(marks=((3,) * 6, (3,) * 6))
    assert_undoable(app, lambda: committee.schedule(project))
    assert "labellise avec réserves" in committee.current_opinion(project).voted_text

    assert_undoable(app, lambda: committee.write_opinion(project, Opinion.ADJOURNED))
    app.service(ProjectsService).save_project(committee.build_command("Hydre", partners=("Eurus",), project_id=project))
    current = committee.current_opinion(project)
    assert "ajourne le projet « Hydre »" in collapse_spaces(current.voted_text)
    assert current.recused == (("Édith Marchand", "lien avec Eurus, partenaire du projet"),)
    assert [collapse_spaces(item.title) for item in app.meetings.detail(current.meeting_id).agenda] == [
        "Projet « Hydre »"
    ]


def test_after_a_rejection_another_opinion_keeps_the_recusals(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()))
    committee.open()
    app.voting.recuse(committee.current_opinion(project).resolution_id, committee.people["Foehn"], "Concurrent")
    notices: list[str] = []
    app.changes.subscribe(lambda changes: notices.extend(changes.notices))

    committee.vote(project, 2, 4)
    assert "Avant de lever la séance" in notices[-1]
    assert service.project(project).stage is ProjectStage.SCHEDULED
    with pytest.raises(ProjectStageError, match="autre avis"):
        service.unschedule(project)

    committee.write_opinion(project, Opinion.REFUSED)
    assert [voter.name for voter in committee.vote(project, 6).recused] == ["Fabrice Nollet"]
    assert [opinion.is_given for opinion in service.project(project).opinions] == [False, True]
    with pytest.raises(ProjectStageError, match="aucune attestation"):
        service.issue_attestations(committee.current_opinion(project).meeting_id)


def test_a_resolution_amended_in_the_meeting_gives_no_label_until_the_opinion_is_confirmed(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()))
    committee.open()
    opinion_to_vote = committee.current_opinion(project)
    app.voting.save_resolution(
        SaveResolution(
            meeting_id=opinion_to_vote.meeting_id,
            resolution_id=opinion_to_vote.resolution_id,
            title="Hydra",
            text="Le comité ajourne le projet.",
        )
    )

    committee.vote(project)
    assert service.project(project).label is None
    assert [
        addressee.may_be_included for addressee in service.build_notifications(opinion_to_vote.meeting_id).addressees
    ] == [False]

    committee.write_opinion(project, Opinion.ADJOURNED)
    confirmed = committee.current_opinion(project)
    assert confirmed.is_complete
    assert confirmed.voted_text == "Le comité ajourne le projet."


def test_a_voted_opinion_cannot_change_and_needs_reasons_before_it_is_attested_and_sent(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.schedule(committee.add_reviewed_project())
    committee.open()

    # The opinion cannot be written while the vote is open.
    app.voting.open_vote(committee.current_opinion(project).resolution_id)
    with pytest.raises(ProjectStageError, match="est en cours"):
        committee.write_opinion(project)
    app.undo()

    # Once voted, it cannot be attested without reasons, nor replaced by another opinion.
    committee.vote(project)
    meeting = committee.current_opinion(project).meeting_id
    with pytest.raises(ProjectStageError):
        service.issue_attestations(meeting)
    with pytest.raises(ValidationError, match="Seul un nouveau vote"):
        committee.write_opinion(project, Opinion.REFUSED)

    # With its reasons, it still cannot be sent before the attestation is issued.
    committee.write_opinion(project)
    assert [addressee.may_be_included for addressee in service.build_notifications(meeting).addressees] == [False]
    with pytest.raises(ProjectStageError, match="pas d’attestation"):
        service.print_attestation(project, io.BytesIO())

    # The number of an undone attestation is not used again.
    assert service.issue_attestations(meeting) == ("LAB-2027-001",)
    app.undo()
    assert service.issue_attestations(meeting) == ("LAB-2027-002",)

    # Once sent, it is final.
    committee.send(service.build_notifications(meeting))
    with pytest.raises(ProjectStageError, match="a été envoyé"):
        committee.write_opinion(project)
    with pytest.raises(ProjectStageError, match="a déjà rendu son avis"):
        committee.schedule(project)


def test_a_lead_of_two_projects_is_notified_of_each_and_gets_the_attestation_on_paper_too(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    ids = [
        committee.write_opinion(committee.schedule(committee.add_reviewed_project(title)))
        for title in ("Hydra", "Ibis")
    ]
    committee.open()
    for project in ids:
        committee.vote(project)
    meeting = committee.current_opinion(ids[0]).meeting_id
    service.issue_attestations(meeting)

    committee.send(service.build_notifications(meeting, ids[1]))
    assert [service.project(project_id).stage for project_id in ids] == [ProjectStage.TO_NOTIFY, ProjectStage.FOLLOWED]

    letters = service.build_notifications(meeting)
    pages = io.BytesIO()
    (reader,) = letters.addressees
    assert (reader.detail, reader.exclusion_reason) == ("Hydra", None)
    letters.write_pages(
        pages, [replace(reader, channel=Channel.PAPER)], [enclosure.key for enclosure in letters.enclosures]
    )
    assert "Attestation de labellisation" in extract_pdf_text(pages.getvalue())


def test_a_project_is_unscheduled_from_the_project_or_from_the_agenda(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    first, second, third = (
        committee.schedule(committee.add_reviewed_project(title)) for title in ("Hydra", "Ibis", "Jade")
    )
    meeting = committee.current_opinion(first).meeting_id
    with pytest.raises(ProjectStageError, match="Retirez-le d’abord"):
        committee.schedule(first)

    assert_undoable(app, lambda: service.unschedule(first))
    with pytest.raises(ProjectStageError, match="ordre du jour d’aucune réunion"):
        committee.write_opinion(first)

    assert_undoable(app, lambda: app.meetings.remove_agenda_item(app.meetings.detail(meeting).agenda[0].id))
    assert [service.project(project_id).stage for project_id in (first, second)] == [ProjectStage.READY] * 2

    committee.schedule(second)
    committee.open()
    committee.vote(third)
    service.unschedule(second)
    assert app.voting.resolutions(meeting)[-1].state is ResolutionState.WITHDRAWN
    assert service.project(second).stage is ProjectStage.READY


def test_a_second_meeting_keeps_the_opinion_drafted_for_the_first(app: Application, committee: CommitteeSample) -> None:
    project = committee.write_opinion(
        committee.schedule(committee.add_reviewed_project(closes_on=date(2027, 7, 30))), Opinion.REFUSED
    )
    first = committee.current_opinion(project).meeting_id

    committee.clock.instant = committee.clock.instant + timedelta(days=4)
    app.meetings.end_meeting(first, MeetingState.QUORUM_FAILED)
    assert app.service(ProjectsService).project(project).stage is ProjectStage.READY

    committee.meeting = app.planning.call_second_meeting(CallSecondMeeting(meeting_id=first, held_on=date(2027, 6, 25)))
    committee.schedule(project)
    (vote,) = app.voting.resolutions(committee.meeting)
    current = committee.current_opinion(project)
    assert current.resolution_id == vote.id
    assert current.opinion == Opinion.REFUSED


def test_a_review_cannot_be_scheduled_after_the_call_closes(app: Application, committee: CommitteeSample) -> None:
    project = committee.add_reviewed_project()
    with pytest.raises(ValidationError, match="se termine le 15"):
        app.service(ProjectsService).schedule(
            ScheduleProjectReview(project_id=project, held_on=CLOSES_ON + timedelta(days=1), starts=time(10))
        )


def test_a_review_needs_a_meeting_or_a_day(committee: CommitteeSample) -> None:
    project = committee.add_reviewed_project()
    with pytest.raises(ValidationError):
        ScheduleProjectReview(project_id=project)


def test_a_review_cannot_be_scheduled_at_a_board_meeting(app: Application, committee: CommitteeSample) -> None:
    project = committee.add_reviewed_project()
    board = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=HELD_ON, starts=time(10)))
    with pytest.raises(ProjectStageError, match="commission ou d’un comité"):
        app.service(ProjectsService).schedule(ScheduleProjectReview(project_id=project, meeting_id=board))


def test_scheduling_a_review_on_a_day_creates_a_committee_meeting_with_its_undertaking(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.add_reviewed_project()

    meeting = service.schedule(ScheduleProjectReview(project_id=project, held_on=date(2027, 6, 2), starts=time(10)))
    assert app.meetings.detail(meeting).body_id == service.last_committee() == committee.body
    assert service.project(project).days.review_on == date(2027, 5, 26)

    pages = io.BytesIO()
    service.print_undertaking(meeting, pages)
    assert all(phrase in extract_pdf_text(pages.getvalue()) for phrase in ("Hydra", "Inès Carlier"))


def test_a_committee_does_not_sit_twice_at_the_same_hour(committee: CommitteeSample) -> None:
    committee.schedule(committee.add_reviewed_project())
    committee.meeting = None
    with pytest.raises(ValidationError, match="a déjà lieu"):
        committee.schedule(committee.add_reviewed_project("Ibis"))


def test_the_search_shows_the_adopted_opinion(app: Application, committee: CommitteeSample) -> None:
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()), Opinion.REFUSED)
    committee.open()
    committee.vote(project)
    (answer,) = app.search.find("hydra", group=SearchGroup.DECISIONS).results
    assert "refusé" in answer.entry.detail.lower()


def test_the_reasons_and_reserves_of_an_amended_text_are_those_that_were_voted(committee: CommitteeSample) -> None:
    project = committee.write_opinion(
        committee.schedule(committee.add_reviewed_project()), Opinion.RESERVES, "Revoir le RGPD."
    )
    amended = committee.current_opinion(project).voted_text + "\nUn client pilote : à trouver."
    assert parse_opinion_resolution(amended) == {
        "reasons": f"Motif {project}.",
        "advice": "Revoir le RGPD.\nUn client pilote : à trouver.",
    }
    assert parse_opinion_resolution("Le comité ajourne le projet.") == {"reasons": "", "advice": ""}


def test_a_member_appointed_after_a_project_was_scheduled_is_recused_too(
    app: Application, committee: CommitteeSample
) -> None:
    project = committee.schedule(committee.add_reviewed_project(partners=("Duna",)))
    app.voting.unrecuse(committee.current_opinion(project).resolution_id, committee.people["Duna"])
    mandate = SaveMandate(body_id=committee.body, person_id=committee.people["Joran"], starts_on=date(2027, 6, 1))
    assert_undoable(app, lambda: app.committees.save_mandate(mandate))
    assert [reason for _name, reason in committee.current_opinion(project).recused] == [
        "lien avec Joran, porteur du projet"
    ]


def test_an_opinion_is_notified_once_its_letter_has_left(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()), Opinion.REFUSED)
    committee.open()
    committee.vote(project)

    letters = service.build_notifications(committee.current_opinion(project).meeting_id)
    mailing = queue_mailing(app, letters, {committee.firms["Joran"]: (Channel.EMAIL,)}, enclosures=(), held_s=0)
    row = service.project(project)
    assert (row.stage, format_project_state(row)) == (ProjectStage.TO_NOTIFY, "Avis en cours d’envoi")

    app.outbox.mark_sent(mailing)
    assert service.project(project).stage is ProjectStage.CLOSED


def test_a_member_marked_present_beforehand_who_never_checks_in_is_absent(
    app: Application, committee: CommitteeSample
) -> None:
    meeting = committee.current_opinion(committee.schedule(committee.add_reviewed_project())).meeting_id
    noted = [committee.people[firm] for firm in ("Alizé", "Inverna")]
    app.meetings.record_presences(
        noted, RecordPresence(meeting_id=meeting, party_id=1, presence=AttendanceStatus.PRESENT)
    )
    assert [entry[0] for entry in app.live_meeting.detail(meeting).premarked] == noted

    committee.open(7)
    app.live_meeting.close_meeting(meeting)
    presences = {row.party_id: row.presence for row in app.meetings.attendance(meeting)}
    assert [presences[party_id] for party_id in noted] == [AttendanceStatus.PRESENT, AttendanceStatus.ABSENT]


def test_what_the_committee_voted_on_cannot_be_edited_afterwards(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    project = committee.write_opinion(
        committee.schedule(committee.add_reviewed_project()), Opinion.RESERVES, "Le budget."
    )
    committee.open()
    committee.vote(project)

    with pytest.raises(ValidationError, match="a voté") as refused:
        service.save_project(
            committee.build_command("Ibis", "Duna", call_title="France 2030", partners=("Eurus",), project_id=project)
        )
    assert set(refused.value.errors) == {"title", "carrier_id", "call_title", "partners"}

    with pytest.raises(ValidationError, match="a voté") as refused:
        committee.write_opinion(project, Opinion.RESERVES, "Le calendrier.")
    assert set(refused.value.errors) == {"advice"}

    assert service.save_project(committee.build_command(closes_on=date(2027, 7, 1), summary="Eau", project_id=project))


def test_an_adjourned_project_ends_when_it_is_presented_again(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()), Opinion.ADJOURNED)
    again = committee.build_command(call_title="France 2030", follows_id=project)
    service.save_project(again)
    assert service.project(project).stop is None

    committee.open()
    committee.vote(project)
    committee.send(service.build_notifications(committee.current_opinion(project).meeting_id))

    assert_undoable(app, lambda: service.save_project(again))
    old = service.project(project)
    assert (old.stage, format_project_state(old)) == (ProjectStage.CLOSED, "Présenté à nouveau")


def test_a_vote_corrected_to_a_rejection_sends_the_project_to_another_meeting(
    app: Application, committee: CommitteeSample
) -> None:
    project = committee.write_opinion(committee.schedule(committee.add_reviewed_project()))
    committee.open()
    committee.vote(project)
    current = committee.current_opinion(project)
    voted_at = committee.clock.now()
    notices = list[str]()
    app.live_meeting.close_meeting(current.meeting_id)
    app.changes.subscribe(lambda changes: notices.extend(changes.notices))

    app.minutes.correct_vote(
        CorrectVote(
            meeting_id=current.meeting_id,
            resolution_id=current.resolution_id,
            at=voted_at,
            counts=(GroupTally(tally=VoteTally(against_count=7)),),
        )
    )
    assert ["une autre réunion" in notice for notice in notices if "sur ce projet est annulé" in notice] == [True]
    assert app.service(ProjectsService).project(project).stage is ProjectStage.READY
