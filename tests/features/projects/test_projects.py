"""Test a project: its lead, rapporteurs, scoring grid, follow-ups and end."""

from __future__ import annotations

import io
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.errors import ValidationError
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.mail.models import Mailing
from secretariat.features.mail.queries.pending_messages import PendingMessage
from secretariat.features.mail.rules.message_states import StaleReason
from secretariat.features.mail.stale_mail import find_stale_reason
from secretariat.features.members.rules.members import State
from secretariat.features.projects.commands import (
    NameRapporteurs,
    SaveFollowUp,
    SaveLabelRules,
    SaveReviewScores,
    StopProject,
    WriteOpinion,
)
from secretariat.features.projects.queries import load_aids_between
from secretariat.features.projects.rules import Opinion, ProjectProgress, ProjectStage, ProjectStopReason
from secretariat.features.projects.service import ProjectLeadNotMemberError, ProjectsService
from secretariat.features.projects.stages import ProjectStageError
from tests.helpers.proofreading import extract_pdf_text, proofread_letter
from tests.helpers.services.meetings_sample import add_company
from tests.helpers.services.projects_sample import GOOD_MARKS, CommitteeSample
from tests.helpers.tables import assert_undoable

pytestmark = pytest.mark.both_databases

RULES = SaveLabelRules(
    criteria=(("Idée", 3), ("", None), ("Équipe", 1)),
    labelled_from=Decimal(4),
    reserves_from=Decimal("3.25"),
    adjourned_from=Decimal(1),
    committee_days=14,
    review_days=7,
    file_days=21,
    members_only=False,
)
NEWS = SaveFollowUp(project_id=1, noted_on=date(2028, 6, 1), advance=ProjectProgress.RUNNING)


@pytest.fixture
def committee(app: Application, clock: FixedClock) -> CommitteeSample:
    return CommitteeSample.create(app, clock)


def test_a_project_is_admitted_assigned_and_scored_in_undoable_steps(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    people = committee.people
    command = committee.build_command(partners=("cierzo", "Joran", "Un laboratoire", "un laboratoire"))
    project = assert_undoable(app, lambda: service.save_project(command))
    row = service.project(project)
    assert (row.stage, row.partners, row.due_on) == (
        ProjectStage.RECEIVED,
        ("Cierzo", "un laboratoire"),
        date(2027, 5, 14),
    )

    # A project that is not yet admitted can be neither assigned nor scheduled.
    named = NameRapporteurs(project_id=project, first_id=people["Alizé"], second_id=people["Borée"])
    for early in (lambda: service.name_rapporteurs(named), lambda: committee.schedule(project)):
        with pytest.raises(ProjectStageError, match="recevable"):
            early()

    assert_undoable(app, lambda: service.admit(project))
    with pytest.raises(ProjectStageError, match="déjà"):
        service.admit(project)

    assert_undoable(app, lambda: service.name_rapporteurs(named))

    # The project has no score until both rapporteurs have marked every criterion.
    first, second = service.project(project).reviews
    assert_undoable(app, lambda: service.give_marks(SaveReviewScores(review_id=first.id, marks=GOOD_MARKS[0])))
    assert (service.project(project).stage, service.project(project).note) == (ProjectStage.REVIEW, None)
    with pytest.raises(ProjectStageError, match="6 critères"):
        service.give_marks(SaveReviewScores(review_id=second.id, marks=(1, 2)))
    service.give_marks(SaveReviewScores(review_id=second.id, marks=(1, 3, 5, 4, 4, 3), comment="Déjà vu."))

    # The printed grid gives each rapporteur's score, their mean and the comment.
    pages = io.BytesIO()
    service.print_grid(project, pages)
    assert all(
        phrase in extract_pdf_text(pages.getvalue()) for phrase in ("3,55", "3,15", "3,35", "À discuter", "Déjà vu.")
    )

    # Replacing one rapporteur keeps the marks of the other.
    service.name_rapporteurs(replace(named, first_id=people["Duna"]))
    assert [review.marks for review in service.project(project).reviews] == [(1, 3, 5, 4, 4, 3), ()]

    assert_undoable(app, lambda: service.remove(project))


def test_a_rapporteur_cannot_belong_to_the_lead_or_a_partner_of_the_project(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.add_reviewed_project(partners=("Cierzo",))
    people = committee.people
    with pytest.raises(ValidationError) as refused:
        service.name_rapporteurs(
            NameRapporteurs(project_id=project, first_id=people["Joran"], second_id=people["Cierzo"])
        )
    assert set(refused.value.errors) == {"first_id", "second_id"}

    # Nor can a rapporteur's company become a partner afterwards.
    with pytest.raises(ValidationError, match="Alix Renard est rapporteur"):
        service.save_project(committee.build_command(partners=("Alizé",), project_id=project))
    assert service.project(project).partners == ("Cierzo",)

    # Another spelling of a member's name is recognised, and an outsider's name is kept as typed.
    for outsider in ("Belle Rive", "Belle-Rive"):
        service.save_project(committee.build_command(partners=("Du-Na", outsider), project_id=project))
        assert set(service.project(project).partners) == {"Duna", outsider}


def test_new_rules_apply_only_to_projects_without_marks(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    marked = committee.add_reviewed_project()
    candidate = add_company(app, "Zéphyr", ("Madame", "Zoé", "Roy"), state=State.CANDIDATE)
    project = service.save_project(committee.build_command("Ibis", carrier_id=candidate))

    # The default rules admit only a project led by a member.
    with pytest.raises(ProjectLeadNotMemberError):
        service.admit(project)

    assert_undoable(app, lambda: service.save_rules(RULES))
    service.admit(project)
    row = service.project(project)
    assert (row.grid.criteria, row.grid.floors) == ((("Idée", 3), ("Équipe", 1)), (400, 325, 100))
    assert row.days.committee_on == date(2027, 6, 1)
    assert service.project(marked).proposal is Opinion.LABELLED


def test_a_queued_notification_is_stale_once_its_label_is_withdrawn(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    withdrawn = committee.write_opinion(committee.schedule(committee.add_reviewed_project("Hydra", "Joran")))
    other = committee.write_opinion(committee.schedule(committee.add_reviewed_project("Lyra", "Khamsin")))

    committee.open()
    committee.vote(withdrawn)
    committee.vote(other)
    assert committee.meeting is not None
    service.issue_attestations(committee.meeting)

    letters = service.build_notifications(committee.meeting)
    mailing = queue_mailing(
        app, letters, {addressee.party_id: (addressee.channel,) for addressee in letters.addressees}, enclosures=()
    )

    service.stop(StopProject(project_id=withdrawn, stop=ProjectStopReason.WITHDRAWN, reason="Porteur en liquidation"))
    with app.store.read() as unit:
        written = unit.get(Mailing, mailing)
        stale_reasons = [
            find_stale_reason(PendingMessage(unit.session, written, [committee.firms[name]], "", committee.clock.now()))
            for name in ("Joran", "Khamsin")
        ]
    assert stale_reasons == [StaleReason.PROJECT, None]


def test_aid_cannot_exceed_the_cost_of_the_project(app: Application, committee: CommitteeSample) -> None:
    service = app.service(ProjectsService)
    committee.add_labelled_project(budget=Decimal(120_000))
    news = replace(NEWS, noted_on=app.today, aid=Decimal(540_000), aid_on=app.today)
    with pytest.raises(ValidationError, match="dépasse le coût"):
        service.save_follow_up(news)
    service.save_follow_up(replace(news, aid=Decimal(120_000)))


def test_a_follow_up_is_requested_each_year_until_the_project_is_finished(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.add_labelled_project()
    assert service.project(project).follow_up_on == date(2028, 6, 4)
    assert service.build_news_requests().addressees == ()

    # A year after the label, the lead is asked for news, and only once.
    committee.clock.instant += timedelta(days=363)
    letters = service.build_news_requests()
    assert "Hydra" in proofread_letter(letters, letters.addressees[0])[0]
    committee.send(letters)
    assert service.build_news_requests().addressees[0].exclusion_reason is not None

    with pytest.raises(ValidationError, match="entre l’avis"):
        service.save_follow_up(replace(NEWS, noted_on=date(2027, 6, 3)))

    # A follow-up puts the next request off by a year.
    news = replace(NEWS, aid=Decimal(90_000), aid_on=date(2027, 11, 3))
    assert_undoable(app, lambda: service.save_follow_up(news))
    row = service.project(project)
    assert (row.follow_up_on, row.has_news_request) == (date(2029, 6, 1), False)

    last = service.save_follow_up(replace(news, advance=ProjectProgress.FINISHED))
    assert service.project(project).stage is ProjectStage.CLOSED

    # The aid, repeated in both follow-ups, counts once, in the year when it was granted.
    with app.store.read() as unit:
        years = [load_aids_between(unit.session, date(year, 1, 1), date(year, 12, 31)) for year in (2027, 2028)]
    assert [[row.aid for row in rows] for rows in years] == [[90_000], []]

    assert_undoable(app, lambda: service.remove_follow_up(last))


def test_a_labelled_project_keeps_its_attested_facts_and_can_only_have_its_label_withdrawn(
    app: Application, committee: CommitteeSample
) -> None:
    project = committee.add_labelled_project()
    service = app.service(ProjectsService)

    with pytest.raises(ValidationError, match="LAB-2027-001") as refused:
        service.save_project(
            committee.build_command(call_title="Un autre appel", partners=("Duna",), project_id=project)
        )
    assert set(refused.value.errors) == {"call_title", "partners"}

    with pytest.raises(ProjectStageError, match="a déjà rendu son avis"):
        service.give_marks(SaveReviewScores(review_id=service.project(project).reviews[0].id, marks=GOOD_MARKS[1]))
    with pytest.raises(ProjectStageError, match="ne peut pas être supprimé"):
        service.remove(project)

    with pytest.raises(ValidationError, match="Label retiré"):
        service.stop(StopProject(project_id=project, stop=ProjectStopReason.INADMISSIBLE, reason="Non"))

    assert_undoable(
        app, lambda: service.stop(StopProject(project_id=project, stop=ProjectStopReason.WITHDRAWN, reason="Fraude"))
    )
    with pytest.raises(ProjectStageError, match="pas d’attestation"):
        service.print_attestation(project, io.BytesIO())

    assert_undoable(app, lambda: service.resume(project))
    with pytest.raises(ProjectStageError, match="pas été arrêté"):
        service.resume(project)


def test_a_project_must_leave_the_agenda_to_be_stopped_and_then_cannot_be_scheduled(
    app: Application, committee: CommitteeSample
) -> None:
    service = app.service(ProjectsService)
    project = committee.schedule(committee.add_reviewed_project())
    ending = StopProject(project_id=project, stop=ProjectStopReason.GIVEN_UP, reason="Partenaire parti")

    with pytest.raises(ProjectStageError, match="Retirez-le"):
        service.stop(ending)

    service.unschedule(project)
    service.stop(ending)
    with pytest.raises(ProjectStageError, match="Reprenez-le"):
        committee.schedule(project)


def test_a_project_without_a_label_cannot_be_followed_up(app: Application, committee: CommitteeSample) -> None:
    committee.schedule(committee.add_reviewed_project())
    with pytest.raises(ProjectStageError, match="pas labellisé"):
        app.service(ProjectsService).save_follow_up(NEWS)


@pytest.mark.parametrize(
    ("field", "changes"),
    [
        ("title", {"title": " "}),
        ("carrier_id", {"carrier_id": None}),
        ("budget", {"budget": Decimal(-1)}),
        ("asked", {"budget": Decimal(10), "asked": Decimal(11)}),
    ],
)
def test_an_invalid_project_is_rejected_on_the_right_field(field: str, changes: dict[str, Any]) -> None:
    with pytest.raises(ValidationError) as refused:
        CommitteeSample(None, None, 0, {"Joran": 1}, {}).build_command(**changes)  # type: ignore[arg-type]
    assert set(refused.value.errors) == {field}


@pytest.mark.parametrize(
    ("field", "make"),
    [
        ("second_id", lambda: NameRapporteurs(project_id=1, first_id=2, second_id=2)),
        ("first_id", lambda: NameRapporteurs(project_id=1, first_id=None, second_id=2)),
        ("mark_1", lambda: SaveReviewScores(review_id=1, marks=(0, 6))),
        ("reasons", lambda: WriteOpinion(project_id=1, opinion=Opinion.REFUSED, reasons="")),
        ("advice", lambda: WriteOpinion(project_id=1, opinion=Opinion.RESERVES, reasons="Oui")),
        ("reason", lambda: StopProject(project_id=1, stop=ProjectStopReason.GIVEN_UP, reason="")),
        ("aid_on", lambda: replace(NEWS, aid=Decimal(1))),
        ("aid", lambda: replace(NEWS, aid_on=NEWS.noted_on)),
        ("weight_0", lambda: replace(RULES, criteria=(("Idée", None),))),
        ("name_0", lambda: replace(RULES, criteria=())),
        ("name_1", lambda: replace(RULES, criteria=(("Idée", 1), ("idee", 2)))),
        ("name_1", lambda: replace(RULES, criteria=(("Idée", 1), ("", 2)))),
        ("reserves_from", lambda: replace(RULES, reserves_from=Decimal("4.5"))),
    ],
)
def test_an_invalid_command_is_rejected_on_the_right_field(field: str, make: Any) -> None:
    with pytest.raises(ValidationError) as refused:
        make()
    assert set(refused.value.errors) == {field}
