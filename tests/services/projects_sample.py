"""A committee of nine, quorum one half at least, that sits on Friday 4 June 2027 for a call closing on the 15th."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.application import Application
from secretariat.association.commands import CreateAssociation
from secretariat.association.rules import MeetingKind
from secretariat.base.clock import FixedClock
from secretariat.bodies.commands import SaveBody, SaveMandate
from secretariat.bodies.rules import BodyKind
from secretariat.mailing.printing import Correspondence
from secretariat.meetings.sitting.commands import CheckIn, OpenSitting
from secretariat.meetings.voting.commands import RecordCounts
from secretariat.meetings.voting.rules.figures import Counted, Figures
from secretariat.meetings.voting.rules.majority import Tally
from secretariat.members.commands import SaveCategory
from secretariat.projects.commands import GiveMarks, NameRapporteurs, SaveProject, Schedule, WriteOpinion
from secretariat.projects.rows import OpinionRow
from secretariat.projects.rules import Opinion
from tests.helpers.remembered import remembered
from tests.helpers.statutes import record_usual
from tests.services.board_sample import NAMES, PARIS, WOMEN
from tests.services.meetings_sample import add_company
from tests.services.voting_sample import set_rule

HELD_ON, CLOSES_ON = date(2027, 6, 4), date(2027, 6, 15)
FIRMS = (
    "Alizé",
    "Borée",
    "Cierzo",
    "Duna",
    "Eurus",
    "Foehn",
    "Galerne",
    "Harmattan",
    "Inverna",
    "Joran",
    "Khamsin",
    "Levante",
    "Mistral",
    "Noroît",
)
"""The first nine have a seat."""
GOOD = ((4, 3, 4, 3, 5, 2), (3, 3, 5, 4, 4, 3))


@remembered
def _founded(app: Application) -> tuple[int, dict[str, int], dict[str, int]]:
    app.association.create_association(
        CreateAssociation(name="Arvenne Numérique", street="8, place des Ateliers", postcode="63000", city="Riom")
    )
    record_usual(app)
    set_rule(app, "quorum", "1/2", MeetingKind.COMMISSION)
    category, firms = app.members.save_category(SaveCategory(name="Entreprises")), {}
    for firm, name in zip(FIRMS, NAMES, strict=False):
        first, last = name.split()
        person = ("Madame" if first in WOMEN else "Monsieur", first, last)
        firms[firm] = add_company(app, firm, person, category_id=category, email=f"{len(firms)}@example.org")
    people = {each.organisation: each.person_id for each in app.bodies.person_choices()}
    body = app.bodies.save_body(SaveBody(name="Comité de labellisation", kind=BodyKind.COMMITTEE))
    for firm in FIRMS[:9]:
        app.bodies.save_mandate(
            SaveMandate(body_id=body, person_id=people[firm], organisation_id=firms[firm], starts_on=date(2026, 1, 1))
        )
    return body, firms, people


@dataclass
class Committee:
    """``firms`` and ``people`` are ids by the name of the firm."""

    app: Application
    clock: FixedClock
    body: int
    firms: dict[str, int]
    people: dict[str, int]
    meeting: int | None = None

    @classmethod
    def of(cls, app: Application, clock: FixedClock) -> Committee:
        return cls(app, clock, *_founded(app))

    def command(self, title: str = "Hydra", carrier: str = "Joran", **changes: Any) -> SaveProject:
        values = {"carrier_id": self.firms[carrier], "call_title": "Innovation 2027", "closes_on": CLOSES_ON}
        return SaveProject(title=title, **values | changes)

    def read(self, title: str = "Hydra", carrier: str = "Joran", marks: Any = GOOD, **changes: Any) -> int:
        """A project that two rapporteurs have marked."""
        service = self.app.projects
        project = service.save_project(self.command(title, carrier, **changes))
        service.admit(project)
        service.name_rapporteurs(
            NameRapporteurs(project_id=project, first_id=self.people["Alizé"], second_id=self.people["Borée"])
        )
        for review, sheet in zip(service.project(project).reviews, marks, strict=False):
            service.give_marks(GiveMarks(review_id=review.id, marks=sheet))
        return project

    def schedule(self, project: int) -> int:
        self.meeting = self.app.projects.schedule(
            Schedule(project_id=project, meeting_id=self.meeting, body_id=self.body, held_on=HELD_ON, starts=time(10))
        )
        return project

    def write(self, project: int, opinion: Opinion = Opinion.LABELLED, advice: str = "") -> int:
        command = WriteOpinion(project_id=project, opinion=opinion, reasons=f"Motif {project}.", advice=advice)
        self.app.projects.write_opinion(command)
        return project

    def open(self, count: int = 7) -> None:
        assert self.meeting is not None
        self.clock.instant = datetime.combine(HELD_ON, time(10), PARIS)
        for firm in FIRMS[:count]:
            self.app.sitting.check_in(CheckIn(meeting_id=self.meeting, party_id=self.people[firm]))
        self.app.sitting.open_sitting(
            OpenSitting(
                meeting_id=self.meeting,
                chair_id=self.people["Alizé"],
                chaired_by=NAMES[0],
                secretary="Camille Morel",
            )
        )

    def current(self, project: int) -> OpinionRow:
        found = self.app.projects.project(project).current
        assert found is not None
        return found

    def vote(self, project: int, yes: int = 7, no: int = 0) -> Figures:
        resolution, voting = self.current(project).resolution_id, self.app.voting
        self.clock.instant += timedelta(minutes=10)
        voting.open_vote(resolution)
        counts = (Counted(tally=Tally(for_count=yes, against_count=no)),)
        voting.record_counts(RecordCounts(resolution_id=resolution, counts=counts))
        return voting.proclaim(resolution)

    def send(self, letters: Correspondence) -> int:
        """As the desk does; the id of the mailing."""
        chosen = {each.party_id: (each.channel,) for each in letters.addressees if each.aside is None}
        keys = [each.key for each in letters.enclosures]
        mailing: int = self.app.write_out(letters, chosen, enclosures=keys, held_s=0)
        self.app.outbox.record_left(mailing)
        return mailing

    def labelled(self, **changes: Any) -> int:
        """A project whose label was notified."""
        project = self.write(self.schedule(self.read(**changes)))
        self.open()
        self.vote(project)
        assert self.meeting is not None
        self.app.projects.issue(self.meeting)
        self.send(self.app.projects.notifications(self.meeting))
        return project
