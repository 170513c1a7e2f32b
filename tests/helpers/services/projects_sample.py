"""Provide a sample labelling committee of nine with a quorum of one half.

It meets on Friday 4 June 2027 about a call for projects that closes on the 15th.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from typing import Any

from secretariat.application import Application
from secretariat.core.clock import FixedClock
from secretariat.features.association.commands import CreateAssociation
from secretariat.features.association.rules import MeetingKind
from secretariat.features.committees.commands import SaveCommittee, SaveMandate
from secretariat.features.committees.rules import CommitteeKind
from secretariat.features.mail.correspondence import Correspondence
from secretariat.features.mail.mail_merge import queue_mailing
from secretariat.features.meetings.live_meeting.commands import MeetingCheckIn, OpenLiveMeeting
from secretariat.features.meetings.voting.commands import RecordCounts
from secretariat.features.meetings.voting.rules.for_against_majority import VoteTally
from secretariat.features.meetings.voting.rules.result_snapshots import GroupTally, VoteFigures
from secretariat.features.members.commands import SaveCategory
from secretariat.features.projects.commands import (
    NameRapporteurs,
    SaveProject,
    SaveReviewScores,
    ScheduleProjectReview,
    WriteOpinion,
)
from secretariat.features.projects.rows import OpinionRow
from secretariat.features.projects.rules import Opinion
from secretariat.features.projects.service import ProjectsService
from tests.helpers.services.board_sample import NAMES, PARIS, WOMEN
from tests.helpers.services.meetings_sample import add_company
from tests.helpers.services.voting_sample import set_rule
from tests.helpers.setup_cache import cached_setup
from tests.helpers.statutes import record_usual_statutes

HELD_ON = date(2027, 6, 4)
CLOSES_ON = date(2027, 6, 15)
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
"""The first nine firms have a seat on the committee."""
GOOD_MARKS = ((4, 3, 4, 3, 5, 2), (3, 3, 5, 4, 4, 3))


@cached_setup
def _create_committee(app: Application) -> tuple[int, dict[str, int], dict[str, int]]:
    app.association.create_association(
        CreateAssociation(name="Arvenne Numérique", street="8, place des Ateliers", postcode="63000", city="Riom")
    )
    record_usual_statutes(app)
    set_rule(app, "quorum", "1/2", MeetingKind.COMMISSION)

    category = app.members.save_category(SaveCategory(name="Entreprises"))
    firms = {}
    for firm, name in zip(FIRMS, NAMES, strict=False):
        first, last = name.split()
        person = ("Madame" if first in WOMEN else "Monsieur", first, last)
        firms[firm] = add_company(app, firm, person, category_id=category, email=f"{len(firms)}@example.org")

    people = {choice.organisation: choice.person_id for choice in app.committees.person_choices()}
    body = app.committees.save_committee(SaveCommittee(name="Comité de labellisation", kind=CommitteeKind.COMMITTEE))
    for firm in FIRMS[:9]:
        app.committees.save_mandate(
            SaveMandate(body_id=body, person_id=people[firm], organisation_id=firms[firm], starts_on=date(2026, 1, 1))
        )
    return body, firms, people


@dataclass
class CommitteeSample:
    """Drive the labelling committee; ``firms`` and ``people`` hold party ids by firm name."""

    app: Application
    clock: FixedClock
    body: int
    firms: dict[str, int]
    people: dict[str, int]
    meeting: int | None = None

    @classmethod
    def create(cls, app: Application, clock: FixedClock) -> CommitteeSample:
        return cls(app, clock, *_create_committee(app))

    def build_command(self, title: str = "Hydra", carrier: str = "Joran", **changes: Any) -> SaveProject:
        values = {"carrier_id": self.firms[carrier], "call_title": "Innovation 2027", "closes_on": CLOSES_ON}
        return SaveProject(title=title, **values | changes)

    def add_reviewed_project(
        self, title: str = "Hydra", carrier: str = "Joran", marks: Any = GOOD_MARKS, **changes: Any
    ) -> int:
        """Add a project marked by two rapporteurs and return its id."""
        service = self.app.service(ProjectsService)
        project = service.save_project(self.build_command(title, carrier, **changes))
        service.admit(project)
        service.name_rapporteurs(
            NameRapporteurs(project_id=project, first_id=self.people["Alizé"], second_id=self.people["Borée"])
        )
        for review, review_marks in zip(service.project(project).reviews, marks, strict=False):
            service.give_marks(SaveReviewScores(review_id=review.id, marks=review_marks))
        return project

    def schedule(self, project: int) -> int:
        self.meeting = self.app.service(ProjectsService).schedule(
            ScheduleProjectReview(
                project_id=project, meeting_id=self.meeting, body_id=self.body, held_on=HELD_ON, starts=time(10)
            )
        )
        return project

    def write_opinion(self, project: int, opinion: Opinion = Opinion.LABELLED, advice: str = "") -> int:
        command = WriteOpinion(project_id=project, opinion=opinion, reasons=f"Motif {project}.", advice=advice)
        self.app.service(ProjectsService).write_opinion(command)
        return project

    def open(self, count: int = 7) -> None:
        """Check in the first ``count`` members of the committee, and open its meeting."""
        assert self.meeting is not None
        self.clock.instant = datetime.combine(HELD_ON, time(10), PARIS)
        for firm in FIRMS[:count]:
            self.app.live_meeting.check_in(MeetingCheckIn(meeting_id=self.meeting, party_id=self.people[firm]))
        self.app.live_meeting.open_meeting(
            OpenLiveMeeting(
                meeting_id=self.meeting,
                chair_id=self.people["Alizé"],
                chaired_by=NAMES[0],
                secretary="Camille Morel",
            )
        )

    def current_opinion(self, project: int) -> OpinionRow:
        opinion = self.app.service(ProjectsService).project(project).current_opinion
        assert opinion is not None
        return opinion

    def vote(self, project: int, yes: int = 7, no: int = 0) -> VoteFigures:
        resolution = self.current_opinion(project).resolution_id
        voting = self.app.voting
        self.clock.instant += timedelta(minutes=10)
        voting.open_vote(resolution)
        counts = (GroupTally(tally=VoteTally(for_count=yes, against_count=no)),)
        voting.record_counts(RecordCounts(resolution_id=resolution, counts=counts))
        return voting.proclaim(resolution)

    def send(self, letters: Correspondence) -> int:
        """Queue the letters as the composer does, mark them as sent and return the mailing id."""
        channels = {
            addressee.party_id: (addressee.channel,)
            for addressee in letters.addressees
            if addressee.exclusion_reason is None
        }
        keys = [enclosure.key for enclosure in letters.enclosures]
        mailing: int = queue_mailing(self.app, letters, channels, enclosures=keys, held_s=0)
        self.app.outbox.mark_sent(mailing)
        return mailing

    def add_labelled_project(self, **changes: Any) -> int:
        """Add a project whose label was voted and notified, and return its id."""
        project = self.write_opinion(self.schedule(self.add_reviewed_project(**changes)))
        self.open()
        self.vote(project)
        assert self.meeting is not None
        self.app.service(ProjectsService).issue_attestations(self.meeting)
        self.send(self.app.service(ProjectsService).build_notifications(self.meeting))
        return project
