"""Create the demo projects and their label committee meetings: last year, last month and upcoming."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import NamedTuple

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.core.working_days import next_working_day, previous_working_day
from secretariat.demo.context import DemoContext
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.demo import RAPPORTEUR_SEATS
from secretariat.features.committees.demo_board import DemoBoard
from secretariat.features.committees.rows import CommitteePersonChoice
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.demo.simulator import SECRETARY, LiveMeetingSimulator
from secretariat.features.meetings.live_meeting.commands import OpenLiveMeeting
from secretariat.features.members.rules.members import State
from secretariat.features.members_tab.rows import MemberRow
from secretariat.features.projects import FEATURE
from secretariat.features.projects.commands import (
    NameRapporteurs,
    SaveFollowUp,
    SaveProject,
    SaveReviewScores,
    ScheduleProjectReview,
    WriteOpinion,
)
from secretariat.features.projects.rules import ProjectProgress
from secretariat.features.projects.service import ProjectsService
from secretariat.hookspecs.demo import DEMO_STEPS

_FRANCS_PER_EURO = 120  # approximate
_ASKED_PERCENT = 45  # of a project's budget
_ATTENDEE_COUNT = 7


class _SampleProject(NamedTuple):
    title: str
    summary: str
    budget_thousands: int
    marks: tuple[str, ...] = ()  # one text per rapporteur, with one digit per criterion
    reasons: str = ""
    advice: str = ""


_FORMER = (
    _SampleProject(
        "Capteurs pour l’eau potable",
        summary="Repérer les fuites des réseaux ruraux.",
        budget_thousands=420,
        marks=("444454", "454344"),
        reasons="Un besoin avéré et deux collectivités prêtes à l’essayer.",
    ),
    _SampleProject(
        "Dossier de soins à domicile",
        summary="Un carnet partagé entre soignants et familles.",
        budget_thousands=310,
        marks=("444343", "344453"),
        reasons="Un consortium complet, jusqu’à la mise sur le marché.",
    ),
)
_LAST = (
    _SampleProject(
        "Jumeau numérique du port",
        summary="Simuler les escales pour réduire l’attente à quai.",
        budget_thousands=680,
        marks=("434352", "335443"),
        reasons="Un projet innovant, bien ancré dans le territoire.",
        advice="Préciser le calendrier de mise sur le marché.",
    ),
    _SampleProject(
        "Traçabilité des circuits courts",
        summary="Suivre un produit de la ferme à la cantine.",
        budget_thousands=240,
        marks=("333443", "343342"),
        reasons="Un marché réel et des partenaires engagés.",
        advice="Joindre les lettres d’engagement des cantines.",
    ),
    _SampleProject(
        "Cyberveille des petites communes",
        summary="Une surveillance mutualisée des réseaux.",
        budget_thousands=350,
        marks=("343342", "433332"),
        reasons="Une réponse utile à un risque croissant.",
        advice="Revoir le budget de la deuxième année.",
    ),
    _SampleProject(
        "Musée en réalité augmentée",
        summary="Des visites guidées sur téléphone.",
        budget_thousands=190,
        marks=("322232", "421232"),
        reasons="Le partenariat et le budget ne sont pas arrêtés.",
        advice="Trouver un second partenaire parmi les adhérents.",
    ),
    _SampleProject(
        "Place de marché du bâtiment",
        summary="Mettre en relation artisans et particuliers.",
        budget_thousands=150,
        marks=("121221", "122211"),
        reasons="Des offres semblables existent, et le projet ne s’en distingue pas.",
    ),
)
_COMING = (
    _SampleProject(
        "Réemploi des serveurs",
        summary="Remettre en service le matériel des centres de données.",
        budget_thousands=280,
        marks=("434445", "452435"),
    ),
    _SampleProject(
        "Assistant vocal pour l’atelier",
        summary="Dicter les rapports d’intervention.",
        budget_thousands=330,
        marks=("443332",),
    ),
)
_NEW = _SampleProject(
    "Données ouvertes des transports", summary="Publier les horaires de tous les réseaux.", budget_thousands=120
)


@dataclass(frozen=True, slots=True, kw_only=True)
class _LabelCommitteeSimulator:
    app: Application
    body_id: int
    rapporteurs: Sequence[CommitteePersonChoice]
    firms: Iterator[MemberRow]
    rate: int  # units of the association's currency per euro

    @contextmanager
    def freeze_clock(self, day: date) -> Iterator[None]:
        """Set the store's clock to 17:00 on the given date within the block."""
        store = self.app.store
        original_clock = store.clock
        store.clock = FixedClock(datetime.combine(day, time(17), self.app.zone))
        try:
            yield
        finally:
            store.clock = original_clock

    def create_project(self, sample: _SampleProject, call: str, closes_on: date, partner: str = "") -> int:
        """Save a sample project's application and return its id."""
        budget = Decimal(sample.budget_thousands * 1000 * self.rate)
        project_id: int = self.app.service(ProjectsService).save_project(
            SaveProject(
                title=sample.title,
                summary=sample.summary,
                carrier_id=next(self.firms).id,
                call_title=call,
                closes_on=closes_on,
                partners=(partner or next(self.firms).name, "Laboratoire de l’université"),
                budget=budget,
                asked=budget * _ASKED_PERCENT / 100,
            )
        )
        return project_id

    def prepare_meeting(
        self, projects: Sequence[_SampleProject], call: str, held_on: date, closes_on: date, partner: str = ""
    ) -> int:
        """Create and review projects, put them on one meeting's agenda, and return the meeting's id.

        ``partner`` takes part in the second project.
        """
        service = self.app.service(ProjectsService)
        meeting_id = None
        for rank, sample in enumerate(projects):
            project_id = self.create_project(sample, call, closes_on, partner if rank == 1 else "")
            service.admit(project_id)
            self._review_project(project_id, sample, rank)
            meeting_id = service.schedule(
                ScheduleProjectReview(
                    project_id=project_id,
                    meeting_id=meeting_id,
                    body_id=self.body_id,
                    held_on=held_on,
                    starts=time(10),
                )
            )

            if sample.reasons:
                opinion = service.project(project_id).proposal
                assert opinion is not None
                service.write_opinion(
                    WriteOpinion(project_id=project_id, opinion=opinion, reasons=sample.reasons, advice=sample.advice)
                )

        assert meeting_id is not None
        return meeting_id

    def _review_project(self, project_id: int, sample: _SampleProject, rank: int) -> None:
        """Name two rapporteurs, who take turns by the project's ``rank``, and enter the marks that the sample has."""
        service = self.app.service(ProjectsService)
        first = self.rapporteurs[rank % len(self.rapporteurs)]
        second = self.rapporteurs[(rank + 1) % len(self.rapporteurs)]
        service.name_rapporteurs(
            NameRapporteurs(project_id=project_id, first_id=first.person_id, second_id=second.person_id)
        )

        for review, marks in zip(service.project(project_id).reviews, sample.marks, strict=False):
            service.give_marks(SaveReviewScores(review_id=review.id, marks=tuple(map(int, marks))))

    def hold_meeting(
        self, projects: Sequence[_SampleProject], call: str, held_on: date, closes_on: date, partner: str = ""
    ) -> int:
        """Simulate a meeting that votes on the projects, sign its minutes, and return its id."""
        app = self.app
        chair = self.rapporteurs[0]
        with self.freeze_clock(previous_working_day(held_on - timedelta(days=22))):
            meeting_id = self.prepare_meeting(projects, call, held_on, closes_on, partner)
        app.meetings.convene(meeting_id, on=held_on - timedelta(days=10))

        meeting = LiveMeetingSimulator(app=app, meeting_id=meeting_id, held_on=held_on, zone=app.zone)
        meeting.check_in(self._choose_attendees(meeting_id), meeting.time_at(9, 55))

        app.live_meeting.open_meeting(
            OpenLiveMeeting(
                meeting_id=meeting_id,
                chair_id=chair.person_id,
                chaired_by=chair.name,
                secretary=SECRETARY,
                at=meeting.time_at(10, 5),
            )
        )

        for rank, vote in enumerate(app.voting.resolutions(meeting_id)):
            meeting.vote(vote.id, meeting.time_at(10, 25) + timedelta(minutes=20 * rank), against=rank % 2)
        app.live_meeting.close_meeting(meeting_id, meeting.time_at(12, 0))

        meeting.write_minutes(chair.name)
        app.minute_book.finish(meeting_id, held_on + timedelta(days=3))
        return meeting_id

    def _choose_attendees(self, meeting_id: int) -> list[int]:
        """Return the ids of the members who attend: first the rapporteurs and those who must recuse themselves."""
        member_ids = [entry.party_id for entry in self.app.meetings.roll(meeting_id).entries]
        required_ids = {person.person_id for person in self.rapporteurs}
        for vote in self.app.voting.resolutions(meeting_id):
            required_ids.update(recusal.party_id for recusal in vote.recused)
        return sorted(member_ids, key=lambda member_id: member_id not in required_ids)[:_ATTENDEE_COUNT]

    def send_notifications(self, meeting_id: int, held_on: date) -> None:
        """Issue a meeting's attestations and record the letters to the applicants as sent."""
        app = self.app
        with self.freeze_clock(held_on):
            app.service(ProjectsService).issue_attestations(meeting_id)
            letters = app.service(ProjectsService).build_notifications(meeting_id)
            channels = {
                addressee.party_id: (addressee.channel,)
                for addressee in letters.addressees
                if addressee.exclusion_reason is None
            }
            enclosures = [enclosure.key for enclosure in letters.enclosures]
            app.outbox.mark_sent(queue_mailing(app, letters, channels, enclosures=enclosures, held_s=0))


def _compute_closing_date(held_on: date) -> date:
    return next_working_day(held_on + timedelta(days=10))


def _choose_firms(app: Application, board: DemoBoard, today: date) -> Iterator[MemberRow]:
    """Return active members who can be written to and are not on the board, spread over the list and repeated."""
    board_party_ids = {person.organisation_id for person in board.people}
    rows = [row for row in app.overview.rows(today) if row.state is State.ACTIVE and row.id not in board_party_ids]
    reachable_ids = {
        addressee.party_id
        for addressee in app.member_letters.build_letters([row.id for row in rows[:200]]).addressees
        if addressee.exclusion_reason is None
    }
    firms = [row for row in rows if row.id in reachable_ids]
    step = max(1, len(firms) // 24)
    return iter(firms[::step] * 3)


def create_demo_projects(app: Application, board: DemoBoard, today: date, *, is_full_demo: bool) -> None:
    """Give the label commission a quorum, and create its projects and meetings.

    Only the full demo sends notifications; otherwise last month's opinions remain to be notified.
    """
    association = app.association.detail()
    body_id = board.committees[CommitteeKind.COMMISSION]
    since = date(today.year - 3, 9, 1)
    rapporteurs = [board.people[rank] for rank in RAPPORTEUR_SEATS]

    app.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.COMMISSION,
            name="quorum",
            value="1/2",
            article="art. 15",
            effective_on=since,
        )
    )

    # The last rapporteur's firm is a partner in a project, so that person is recused and reviews nothing.
    committee = _LabelCommitteeSimulator(
        app=app,
        body_id=body_id,
        rapporteurs=rapporteurs[:-1],
        firms=_choose_firms(app, board, today),
        rate=1 if association.currency == "EUR" else _FRANCS_PER_EURO,
    )

    def find_working_date(days: int) -> date:
        return previous_working_day(today + timedelta(days=days), association.territory.value)

    former = find_working_date(-345)
    last = find_working_date(-26)
    coming = find_working_date(33)

    if is_full_demo:
        meeting_id = committee.hold_meeting(
            _FORMER, f"Innovation collaborative {former.year}", former, _compute_closing_date(former)
        )
        committee.send_notifications(meeting_id, former)
        funded = app.service(ProjectsService).projects()[0]
        app.service(ProjectsService).save_follow_up(
            SaveFollowUp(
                project_id=funded.id,
                noted_on=today - timedelta(days=8),
                advance=ProjectProgress.RUNNING,
                jobs=3,
                aid=funded.asked,
                aid_on=former + timedelta(days=120),
                text="Quarante capteurs posés dans deux communes.",
            )
        )

    closes_on = _compute_closing_date(last if is_full_demo else today)
    meeting_id = committee.hold_meeting(
        _LAST, f"Territoires numériques {last.year}", last, closes_on, rapporteurs[-1].organisation
    )
    if is_full_demo:
        committee.send_notifications(meeting_id, last)

    with committee.freeze_clock(today - timedelta(days=6)):
        committee.prepare_meeting(_COMING, f"Transitions {coming.year}", coming, _compute_closing_date(coming))
    committee.create_project(_NEW, f"Transitions {coming.year}", _compute_closing_date(coming))


@DEMO_STEPS.implement(FEATURE, order=83)
def _create_demo_projects(demo: DemoContext) -> None:
    create_demo_projects(demo.app, demo.board, demo.today, is_full_demo=demo.is_full)
