"""The fictional projects: a committee of last year, one of last month, and one to come."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from typing import Any, NamedTuple

from secretariat.association.commands import SetStatute
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.base.dates import next_working_day, previous_working_day
from secretariat.bodies.rules import BodyKind
from secretariat.demo.bodies import RAPPORTEURS, Board
from secretariat.demo.sittings import SECRETARY, Sitting
from secretariat.meetings.sitting.commands import OpenSitting
from secretariat.members.rules import State
from secretariat.projects.commands import GiveMarks, NameRapporteurs, SaveFollowUp, SaveProject, Schedule, WriteOpinion
from secretariat.projects.rules import Advance, Opinion

_FRANCS = 120  # about so many to a euro


class _Told(NamedTuple):
    title: str
    summary: str
    thousands: int
    marks: tuple[str, ...] = ()
    reasons: str = ""
    advice: str = ""


_FORMER = (
    _Told(
        "Capteurs pour l’eau potable",
        "Repérer les fuites des réseaux ruraux.",
        420,
        ("444454", "454344"),
        "Un besoin avéré et deux collectivités prêtes à l’essayer.",
    ),
    _Told(
        "Dossier de soins à domicile",
        "Un carnet partagé entre soignants et familles.",
        310,
        ("444343", "344453"),
        "Un consortium complet, jusqu’à la mise sur le marché.",
    ),
)
_LAST = (
    _Told(
        "Jumeau numérique du port",
        "Simuler les escales pour réduire l’attente à quai.",
        680,
        ("434352", "335443"),
        "Un projet innovant, bien ancré dans le territoire.",
        "Préciser le calendrier de mise sur le marché.",
    ),
    _Told(
        "Traçabilité des circuits courts",
        "Suivre un produit de la ferme à la cantine.",
        240,
        ("333443", "343342"),
        "Un marché réel et des partenaires engagés.",
        "Joindre les lettres d’engagement des cantines.",
    ),
    _Told(
        "Cyberveille des petites communes",
        "Une surveillance mutualisée des réseaux.",
        350,
        ("343342", "433332"),
        "Une réponse utile à un risque croissant.",
        "Revoir le budget de la deuxième année.",
    ),
    _Told(
        "Musée en réalité augmentée",
        "Des visites guidées sur téléphone.",
        190,
        ("322232", "421232"),
        "Le partenariat et le budget ne sont pas arrêtés.",
        "Trouver un second partenaire parmi les adhérents.",
    ),
    _Told(
        "Place de marché du bâtiment",
        "Mettre en relation artisans et particuliers.",
        150,
        ("121221", "122211"),
        "Des offres semblables existent, et le projet ne s’en distingue pas.",
    ),
)
_COMING = (
    _Told(
        "Réemploi des serveurs", "Remettre en service le matériel des centres de données.", 280, ("434445", "452435")
    ),
    _Told("Assistant vocal pour l’atelier", "Dicter les rapports d’intervention.", 330, ("443332",)),
)
_NEW = _Told("Données ouvertes des transports", "Publier les horaires de tous les réseaux.", 120)


@dataclass(frozen=True, slots=True, kw_only=True)
class _Committee:
    services: Any
    body_id: int
    readers: Sequence[Any]
    firms: Iterator[Any]
    rate: int

    @contextmanager
    def on(self, day: date, hour: int = 17) -> Iterator[None]:
        """What is recorded meanwhile is of that day."""
        store = self.services.store
        present, store.clock = store.clock, FixedClock(datetime.combine(day, time(hour), self.services.zone))
        try:
            yield
        finally:
            store.clock = present

    def receive(self, told: _Told, call: str, closes_on: date, partner: str = "") -> int:
        budget = Decimal(told.thousands * 1000 * self.rate)
        found: int = self.services.projects.save_project(
            SaveProject(
                title=told.title,
                summary=told.summary,
                carrier_id=next(self.firms).id,
                call_title=call,
                closes_on=closes_on,
                partners=(partner or next(self.firms).name, "Laboratoire de l’université"),
                budget=budget,
                asked=budget * 45 / 100,
            )
        )
        return found

    def prepare(self, projects: Sequence[_Told], call: str, held_on: date, closes_on: date, partner: str = "") -> int:
        """Files read and put on the agenda of one meeting; its id. The ``partner`` is in the second project."""
        service, meeting_id = self.services.projects, None
        for rank, told in enumerate(projects):
            project_id = self.receive(told, call, closes_on, partner if rank == 1 else "")
            service.admit(project_id)
            first, second = (self.readers[(rank + step) % len(self.readers)].person_id for step in (0, 1))
            service.name_rapporteurs(NameRapporteurs(project_id=project_id, first_id=first, second_id=second))
            for review, marks in zip(service.project(project_id).reviews, told.marks, strict=False):
                service.give_marks(GiveMarks(review_id=review.id, marks=tuple(map(int, marks))))
            meeting_id = service.schedule(
                Schedule(
                    project_id=project_id,
                    meeting_id=meeting_id,
                    body_id=self.body_id,
                    held_on=held_on,
                    starts=time(10),
                )
            )
            if told.reasons:
                opinion: Opinion = service.project(project_id).proposal
                service.write_opinion(
                    WriteOpinion(project_id=project_id, opinion=opinion, reasons=told.reasons, advice=told.advice)
                )
        assert meeting_id is not None
        return meeting_id

    def hold(self, projects: Sequence[_Told], call: str, held_on: date, closes_on: date, partner: str = "") -> int:
        """Voted and written up; the id of the meeting."""
        services, chair = self.services, self.readers[0]
        with self.on(previous_working_day(held_on - timedelta(days=22))):
            meeting_id = self.prepare(projects, call, held_on, closes_on, partner)
        services.meetings.convene(meeting_id, on=held_on - timedelta(days=10))
        sitting = Sitting(services=services, meeting_id=meeting_id, held_on=held_on, zone=services.zone)
        seats = [entry.party_id for entry in services.meetings.roll(meeting_id).entries]
        ours = {each.person_id for each in self.readers} | {
            each.party_id for vote in services.voting.resolutions(meeting_id) for each in vote.recused
        }
        sitting.come(sorted(seats, key=lambda each: each not in ours)[:7], sitting.at(9, 55))
        services.sitting.open_sitting(
            OpenSitting(
                meeting_id=meeting_id,
                chair_id=chair.person_id,
                chaired_by=chair.name,
                secretary=SECRETARY,
                at=sitting.at(10, 5),
            )
        )
        for rank, vote in enumerate(services.voting.resolutions(meeting_id)):
            sitting.vote(vote.id, sitting.at(10, 25) + timedelta(minutes=20 * rank), against=rank % 2)
        services.sitting.close_sitting(meeting_id, sitting.at(12, 0))
        sitting.write_up(chair.name)
        services.register.sign(meeting_id, held_on + timedelta(days=3))
        return meeting_id

    def notify(self, meeting_id: int, held_on: date) -> None:
        services = self.services
        with self.on(held_on):
            services.projects.issue(meeting_id)
            letters = services.projects.notifications(meeting_id)
            chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
            enclosures = [each.key for each in letters.enclosures]
            services.outbox.record_left(services.write_out(letters, chosen, enclosures=enclosures, held_s=0))


def _closing(held_on: date) -> date:
    return next_working_day(held_on + timedelta(days=10))


def save_projects(services: Any, board: Board, today: date, *, is_whole: bool) -> None:
    """The commission of the label gets a quorum, and sits.

    Only the whole demonstration has sent anything: in the others the opinions of last month wait to be notified.
    """
    association, body_id = services.association.sheet(), board.bodies[BodyKind.COMMISSION]
    since, seated = date(today.year - 3, 9, 1), [board.people[rank] for rank in RAPPORTEURS]
    services.association.set_statute(
        SetStatute(
            meeting_kind=MeetingKind.COMMISSION,
            name="quorum",
            value="1/2",
            article="art. 15",
            effective_on=since,
        )
    )
    tied = {each.organisation_id for each in board.people}
    rows = [each for each in services.directory.rows(today) if each.state is State.ACTIVE and each.id not in tied]
    reached = {
        each.party_id
        for each in services.member_letters.to([each.id for each in rows[:200]]).addressees
        if each.aside is None
    }
    firms = [each for each in rows if each.id in reached]
    step = max(1, len(firms) // 24)
    committee = _Committee(
        services=services,
        body_id=body_id,
        readers=seated[:-1],
        firms=iter(firms[::step] * 3),
        rate=1 if association.currency == "EUR" else _FRANCS,
    )

    def worked(days: int) -> date:
        return previous_working_day(today + timedelta(days=days), association.territory)

    former, last, coming = worked(-345), worked(-26), worked(33)
    if is_whole:
        held = committee.hold(_FORMER, f"Innovation collaborative {former.year}", former, _closing(former))
        committee.notify(held, former)
        funded = services.projects.projects()[0]
        services.projects.save_follow_up(
            SaveFollowUp(
                project_id=funded.id,
                noted_on=today - timedelta(days=8),
                advance=Advance.RUNNING,
                jobs=3,
                aid=funded.asked,
                aid_on=former + timedelta(days=120),
                text="Quarante capteurs posés dans deux communes.",
            )
        )
    closes_on = _closing(last if is_whole else today)
    held = committee.hold(_LAST, f"Territoires numériques {last.year}", last, closes_on, seated[-1].organisation)
    if is_whole:
        committee.notify(held, last)
    with committee.on(today - timedelta(days=6)):
        committee.prepare(_COMING, f"Transitions {coming.year}", coming, _closing(coming))
    committee.receive(_NEW, f"Transitions {coming.year}", _closing(coming))
