"""A labelling committee sits: its quorum and its votes are those of any meeting, and the papers say what it decided."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, time, timedelta

import pytest

from secretariat.application import Application
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.errors import Invalid
from secretariat.bodies.commands import SaveMandate
from secretariat.meetings.commands import RecordPresence, SaveMeeting
from secretariat.meetings.preparing.commands import CallSecond
from secretariat.meetings.rules import MeetingState, Presence
from secretariat.meetings.voting.commands import Counted, SaveResolution
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.voting.service.base import NoQuorum
from secretariat.meetings.writing.commands import CorrectVote
from secretariat.members.rules import Channel
from secretariat.projects.commands import Schedule
from secretariat.projects.phrases import state_text, voted_parts
from secretariat.projects.reads import opinions_between
from secretariat.projects.rules import Opinion, Stage
from secretariat.projects.service.base import ProjectStep
from secretariat.search.rules import Group
from tests.helpers.meetings import generate_minutes
from tests.helpers.reading import pages_of, said
from tests.helpers.tables import assert_undoable
from tests.services.projects_sample import CLOSES_ON, HELD_ON, Committee


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> Committee:
    return Committee.of(app, clock)


def plain(text: str) -> str:
    return " ".join(text.split())


def test_five_projects_a_recusal_and_the_papers_that_say_so(app: Application, committee: Committee) -> None:
    told = (
        ("Hydra", "Joran", Opinion.LABELLED, ""),
        ("Ibis", "Cierzo", Opinion.RESERVES, "Le calendrier."),
        ("Jade", "Khamsin", Opinion.RESERVES, "Le budget."),
        ("Koala", "Levante", Opinion.ADJOURNED, "Un associé."),
        ("Lynx", "Mistral", Opinion.REFUSED, ""),
    )
    ids = [committee.write(committee.schedule(committee.read(title, firm)), *opinion) for title, firm, *opinion in told]
    committee.open()
    for project, yes in zip(ids, (7, 6, 7, 7, 7), strict=True):
        committee.vote(project, yes)
    meeting = committee.current(ids[0]).meeting_id
    app.sitting.close_sitting(meeting)
    assert {each.stage for each in app.projects.projects()} == {Stage.TO_NOTIFY}
    assert app.projects.issue(meeting) == ("LAB-2027-001", "LAB-2027-002", "LAB-2027-003")

    letters = app.projects.notifications(meeting)
    texts = {each.detail: plain(said(letters, each)[1]) for each in letters.addressees}
    assert "Son avis : labellisé." in texts["Hydra"]
    assert all(each in texts["Ibis"] for each in ("avec réserves.", "Réserves : Le calendrier.", "LAB-2027-002"))
    assert all(each in texts["Koala"] for each in ("Son avis : ajourné.", "Points à améliorer : Un associé."))
    assert all(each in texts["Lynx"] for each in ("label refusé.", f"Motif {ids[4]}."))
    assert "LAB-" not in texts["Koala"] + texts["Lynx"]
    sent = {row.name: app.outbox.content(row.id).files[1:] for row in app.outbox.messages(committee.send(letters))}
    assert sent["Levante"] == sent["Mistral"] == ()
    (attestation,) = sent["Khamsin"]
    page = plain(pages_of(attestation.content))
    for each in ("LAB-2027-003", "Jade", "Khamsin", "Innovation 2027", "4 juin 2027", "avec réserves", "1 sur 1"):
        assert each in page
    assert "3,60" not in page

    minutes = plain(generate_minutes(app, meeting))
    assert minutes.count("Rapporteurs : ") == 5
    assert (minutes.count("labellise avec réserves le projet"), minutes.count("se déporte")) == (2, 1)
    for each in (
        "labellise le projet « Hydra »",
        "ajourne le projet « Koala »",
        "refuse le label au projet « Lynx »",
        "lien avec Cierzo, porteur du projet",
        "6 présents ou représentés sur 8, pour 4 requis",
    ):
        assert each in minutes
    assert [app.projects.project(each).stage for each in ids] == [*[Stage.FOLLOWED] * 3, Stage.READY, Stage.CLOSED]
    with app.store.read() as unit:
        assert [each.is_label for each in opinions_between(unit.session, HELD_ON, HELD_ON)] == [True] * 3 + [False] * 2
        assert opinions_between(unit.session, date(2027, 1, 1), HELD_ON - timedelta(days=1)) == ()


def test_two_who_step_aside_leave_the_quorum_of_that_item(app: Application, committee: Committee) -> None:
    """TV-NET-08"""
    project = committee.write(committee.schedule(committee.read(carrier="Cierzo", partners=("duna",))))
    other = committee.schedule(committee.read("Ibis"))
    committee.open(7)
    figures = committee.vote(project, 3, 2)
    assert (figures.quorum.base, figures.quorum.threshold, figures.quorum.counted) == (7, 4, 5)
    assert (figures.is_adopted, committee.current(project).is_label) == (True, True)
    quorum = committee.vote(other).quorum
    assert (quorum.base, quorum.threshold, quorum.counted) == (9, 5, 7)


def test_an_item_is_not_voted_when_too_few_are_left(app: Application, committee: Committee) -> None:
    project = committee.schedule(committee.read(carrier="Cierzo", partners=("Duna",)))
    committee.open(5)
    with pytest.raises(NoQuorum, match=r"\b3\b.*\b4\b"):
        committee.vote(project, 3)


def test_the_resolution_follows_the_file_until_reasons_are_written(app: Application, committee: Committee) -> None:
    project = committee.read(marks=((3,) * 6, (3,) * 6))
    assert_undoable(app, lambda: committee.schedule(project))
    assert "labellise avec réserves" in committee.current(project).voted_text
    assert_undoable(app, lambda: committee.write(project, Opinion.ADJOURNED))
    app.projects.save_project(committee.command("Hydre", partners=("Eurus",), project_id=project))
    current = committee.current(project)
    assert "ajourne le projet « Hydre »" in plain(current.voted_text)
    assert current.recused == (("Édith Marchand", "lien avec Eurus, partenaire du projet"),)
    assert [plain(each.title) for each in app.meetings.sheet(current.meeting_id).agenda] == ["Projet « Hydre »"]


def test_after_a_rejection_another_opinion_keeps_the_recusals(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()))
    committee.open()
    app.voting.recuse(committee.current(project).resolution_id, committee.people["Foehn"], "Concurrent")
    told: list[str] = []
    app.changes.subscribe(lambda changes: told.extend(changes.entailed))
    committee.vote(project, 2, 4)
    assert "avant de lever la séance" in told[-1]
    assert app.projects.project(project).stage is Stage.SCHEDULED
    with pytest.raises(ProjectStep, match="autre avis"):
        app.projects.unschedule(project)
    committee.write(project, Opinion.REFUSED)
    assert [each.name for each in committee.vote(project, 6).recused] == ["Fabrice Nollet"]
    assert [each.is_given for each in app.projects.project(project).opinions] == [False, True]
    with pytest.raises(ProjectStep, match="Aucun projet"):
        app.projects.issue(committee.current(project).meeting_id)


def test_a_text_amended_in_the_sitting_gives_no_label_unasked(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()))
    committee.open()
    put = committee.current(project)
    app.voting.save_resolution(
        SaveResolution(
            meeting_id=put.meeting_id,
            resolution_id=put.resolution_id,
            title="Hydra",
            text="Le comité ajourne le projet.",
        )
    )
    committee.vote(project)
    assert app.projects.project(project).label is None
    assert [each.may_be_included for each in app.projects.notifications(put.meeting_id).addressees] == [False]
    committee.write(project, Opinion.ADJOURNED)
    assert (committee.current(project).is_complete, committee.current(project).voted_text) == (
        True,
        "Le comité ajourne le projet.",
    )


def test_what_was_voted_gets_its_reasons_but_no_other_opinion(app: Application, committee: Committee) -> None:
    project = committee.schedule(committee.read())
    committee.open()
    app.voting.open_vote(committee.current(project).resolution_id)
    with pytest.raises(ProjectStep, match="est ouvert"):
        committee.write(project)
    app.undo()
    committee.vote(project)
    meeting = committee.current(project).meeting_id
    with pytest.raises(ProjectStep):
        app.projects.issue(meeting)
    with pytest.raises(Invalid, match="seul un autre vote"):
        committee.write(project, Opinion.REFUSED)
    committee.write(project)
    assert [each.may_be_included for each in app.projects.notifications(meeting).addressees] == [False]
    with pytest.raises(ProjectStep, match="pas d’attestation"):
        app.projects.print_attestation(project, io.BytesIO())
    assert app.projects.issue(meeting) == ("LAB-2027-001",)
    app.undo()
    assert app.projects.issue(meeting) == ("LAB-2027-002",)
    committee.send(app.projects.notifications(meeting))
    with pytest.raises(ProjectStep, match="notifié"):
        committee.write(project)
    with pytest.raises(ProjectStep, match="a rendu son avis"):
        committee.schedule(project)


def test_a_carrier_of_two_projects_hears_of_each_and_on_paper_too(app: Application, committee: Committee) -> None:
    ids = [committee.write(committee.schedule(committee.read(title))) for title in ("Hydra", "Ibis")]
    committee.open()
    for project in ids:
        committee.vote(project)
    meeting = committee.current(ids[0]).meeting_id
    app.projects.issue(meeting)
    committee.send(app.projects.notifications(meeting, ids[1]))
    assert [app.projects.project(each).stage for each in ids] == [Stage.TO_NOTIFY, Stage.FOLLOWED]
    letters, pages = app.projects.notifications(meeting), io.BytesIO()
    (reader,) = letters.addressees
    assert (reader.detail, reader.aside) == ("Hydra", None)
    letters.write_pages(pages, [replace(reader, channel=Channel.PAPER)], [each.key for each in letters.enclosures])
    assert "Attestation de labellisation" in pages_of(pages.getvalue())


def test_a_project_leaves_an_agenda_from_either_side(app: Application, committee: Committee) -> None:
    first, second, third = (committee.schedule(committee.read(title)) for title in ("Hydra", "Ibis", "Jade"))
    meeting = committee.current(first).meeting_id
    with pytest.raises(ProjectStep, match="retirez-le d’abord"):
        committee.schedule(first)
    assert_undoable(app, lambda: app.projects.unschedule(first))
    with pytest.raises(ProjectStep, match="aucun ordre du jour"):
        committee.write(first)
    assert_undoable(app, lambda: app.meetings.remove_agenda_item(app.meetings.sheet(meeting).agenda[0].id))
    assert [app.projects.project(each).stage for each in (first, second)] == [Stage.READY] * 2
    committee.schedule(second)
    committee.open()
    committee.vote(third)
    app.projects.unschedule(second)
    assert app.voting.resolutions(meeting)[-1].state is ResolutionState.WITHDRAWN
    assert app.projects.project(second).stage is Stage.READY


def test_a_second_meeting_takes_the_project_up_where_the_first_left_it(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read(closes_on=date(2027, 7, 30))), Opinion.REFUSED)
    first, committee.clock.instant = committee.current(project).meeting_id, committee.clock.instant + timedelta(days=4)
    app.meetings.end_meeting(first, MeetingState.QUORUM_FAILED)
    assert app.projects.project(project).stage is Stage.READY
    committee.meeting = app.preparing.call_second(CallSecond(meeting_id=first, held_on=date(2027, 6, 25)))
    committee.schedule(project)
    (vote,) = app.voting.resolutions(committee.meeting)
    assert (vote.id, Opinion.REFUSED) == (committee.current(project).resolution_id, committee.current(project).opinion)


def test_a_meeting_is_one_of_a_committee_before_the_closing(app: Application, committee: Committee) -> None:
    project = committee.read()
    with pytest.raises(Invalid, match="clos le 15"):
        app.projects.schedule(Schedule(project_id=project, held_on=CLOSES_ON + timedelta(days=1), starts=time(10)))
    with pytest.raises(Invalid):
        Schedule(project_id=project)
    board = app.meetings.save_meeting(SaveMeeting(kind=MeetingKind.BOARD, held_on=HELD_ON, starts=time(10)))
    with pytest.raises(ProjectStep, match="commission ou un comité"):
        app.projects.schedule(Schedule(project_id=project, meeting_id=board))
    meeting = app.projects.schedule(Schedule(project_id=project, held_on=date(2027, 6, 2), starts=time(10)))
    assert app.meetings.sheet(meeting).body_id == app.projects.last_committee() == committee.body
    assert app.projects.project(project).days.review_on == date(2027, 5, 26)
    pages = io.BytesIO()
    app.projects.print_undertaking(meeting, pages)
    assert all(each in pages_of(pages.getvalue()) for each in ("Hydra", "Inès Carlier"))


def test_a_committee_does_not_sit_twice_at_the_same_hour(committee: Committee) -> None:
    committee.schedule(committee.read())
    committee.meeting = None
    with pytest.raises(Invalid, match="siège déjà"):
        committee.schedule(committee.read("Ibis"))


def test_the_search_tells_the_opinion_that_was_adopted(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()), Opinion.REFUSED)
    committee.open()
    committee.vote(project)
    (found,) = app.search.find("hydra", group=Group.DECISIONS).answers
    assert "refusé" in found.passage.detail.lower()


def test_the_reasons_and_reserves_of_an_amended_text_are_those_that_were_voted(committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()), Opinion.RESERVES, "Revoir le RGPD.")
    amended = committee.current(project).voted_text + "\nUn client pilote : à trouver."
    assert voted_parts(amended) == {
        "reasons": f"Motif {project}.",
        "advice": "Revoir le RGPD.\nUn client pilote : à trouver.",
    }
    assert voted_parts("Le comité ajourne le projet.") == {"reasons": "", "advice": ""}


def test_who_is_seated_after_a_project_was_put_steps_aside_too(app: Application, committee: Committee) -> None:
    project = committee.schedule(committee.read(partners=("Duna",)))
    app.voting.unrecuse(committee.current(project).resolution_id, committee.people["Duna"])
    seat = SaveMandate(body_id=committee.body, person_id=committee.people["Joran"], starts_on=date(2027, 6, 1))
    assert_undoable(app, lambda: app.bodies.save_mandate(seat))
    assert [reason for _name, reason in committee.current(project).recused] == ["lien avec Joran, porteur du projet"]


def test_an_opinion_is_notified_once_its_letter_has_left(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()), Opinion.REFUSED)
    committee.open()
    committee.vote(project)
    letters = app.projects.notifications(committee.current(project).meeting_id)
    mailing = app.write_out(letters, {committee.firms["Joran"]: (Channel.EMAIL,)}, enclosures=(), held_s=0)
    row = app.projects.project(project)
    assert (row.stage, state_text(row)) == (Stage.TO_NOTIFY, "Avis en partance")
    app.outbox.record_left(mailing)
    assert app.projects.project(project).stage is Stage.CLOSED


def test_who_was_noted_present_and_never_came_is_absent_as_in_minutes(app: Application, committee: Committee) -> None:
    meeting = committee.current(committee.schedule(committee.read())).meeting_id
    noted = [committee.people[each] for each in ("Alizé", "Inverna")]
    app.meetings.record_presences(noted, RecordPresence(meeting_id=meeting, party_id=1, presence=Presence.PRESENT))
    assert [each[0] for each in app.sitting.sheet(meeting).noted] == noted
    committee.open(7)
    app.sitting.close_sitting(meeting)
    found = {each.party_id: each.presence for each in app.meetings.attendance(meeting)}
    assert [found[each] for each in noted] == [Presence.PRESENT, Presence.ABSENT]


def test_the_letter_cannot_depart_from_what_was_voted(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()), Opinion.RESERVES, "Le budget.")
    committee.open()
    committee.vote(project)
    with pytest.raises(Invalid, match="a voté") as refused:
        app.projects.save_project(
            committee.command("Ibis", "Duna", call_title="France 2030", partners=("Eurus",), project_id=project)
        )
    assert set(refused.value.errors) == {"title", "carrier_id", "call_title", "partners"}
    with pytest.raises(Invalid, match="a voté") as refused:
        committee.write(project, Opinion.RESERVES, "Le calendrier.")
    assert set(refused.value.errors) == {"advice"}
    assert app.projects.save_project(committee.command(closes_on=date(2027, 7, 1), summary="Eau", project_id=project))


def test_an_adjourned_project_ends_when_it_is_presented_again(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()), Opinion.ADJOURNED)
    again = committee.command(call_title="France 2030", follows_id=project)
    app.projects.save_project(again)
    assert app.projects.project(project).stop is None
    committee.open()
    committee.vote(project)
    committee.send(app.projects.notifications(committee.current(project).meeting_id))
    assert_undoable(app, lambda: app.projects.save_project(again))
    old = app.projects.project(project)
    assert (old.stage, state_text(old)) == (Stage.CLOSED, "Présenté à nouveau")


def test_a_label_rejected_in_the_minutes_is_sent_to_another_sitting(app: Application, committee: Committee) -> None:
    project = committee.write(committee.schedule(committee.read()))
    committee.open()
    committee.vote(project)
    current, at, told = committee.current(project), committee.clock.now(), list[str]()
    app.sitting.close_sitting(current.meeting_id)
    app.changes.subscribe(lambda changes: told.extend(changes.entailed))
    app.writing.correct_vote(
        CorrectVote(
            meeting_id=current.meeting_id,
            resolution_id=current.resolution_id,
            at=at,
            counts=(Counted(tally=Tally(against_count=7)),),
        )
    )
    assert ["une autre séance" in each for each in told if "sans avis" in each] == [True]
    assert app.projects.project(project).stage is Stage.READY
