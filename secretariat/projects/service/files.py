"""The file of a project: what it is, whether it is admissible, its rapporteurs and their marks, its news, its end."""

from __future__ import annotations

from collections import defaultdict

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.association.reads import association_sheet
from secretariat.base.errors import Invalid, Refusal
from secretariat.base.formats import date_text
from secretariat.base.i18n import N_
from secretariat.base.money import check_amount, currency
from secretariat.base.text import bare, squeeze
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.members.reads import present_memberships
from secretariat.members.records import Membership, Party
from secretariat.members.rules import State
from secretariat.projects import reads
from secretariat.projects.commands import GiveMarks, NameRapporteurs, SaveFollowUp, SaveProject, SaveRules, StopProject
from secretariat.projects.reads.ties import tied_people
from secretariat.projects.records import Examination, FollowUp, LabelRules, Project, ProjectPartner, Review
from secretariat.projects.rows import ProjectRow
from secretariat.projects.rules import Opinion, Stage, Stop
from secretariat.projects.rules.grid import Grid
from secretariat.projects.service.base import ProjectStep, follow_file, in_hand, refuse_decided, row_of
from secretariat.store.following import refuse_overtaken
from secretariat.store.statements import records_with
from secretariat.store.units import WriteUnit

_UNJUDGED = (Stage.REVIEW, Stage.READY, Stage.SCHEDULED)


class NotAMember(Refusal):
    """The rules keep the label for projects that a member carries (NET-32)."""


class FileActions(Actions):
    """Actions on a project outside its committee."""

    projects = reading(reads.project_rows)
    rules = reading(reads.rules_row)

    def project(self, project_id: int) -> ProjectRow:
        """One project; raises ``NotFound``."""
        with self._store.read() as unit:
            return row_of(unit, project_id)

    def save_rules(self, command: SaveRules) -> None:
        """Change the grid and the delays; projects that have marks keep the grid that these were given on."""
        with self._store.write(N_("Rules of the label changed")) as unit:
            known = reads.rules_record(unit.session)
            floors = (command.labelled_from, command.reserves_from, command.adjourned_from)
            grid = Grid(
                criteria=tuple((squeeze(name), weight) for name, weight in command.criteria if weight),
                floors=tuple(int((each or 0) * 100) for each in floors),
            )
            unit.save(LabelRules, known.id if known else None, command, grid=grid.to_json())

    def save_project(self, command: SaveProject) -> int:
        """Add a project, received today unless told, or change one; its id. What was voted or attested stays."""
        message = N_("Project “{title}” changed") if command.project_id else N_("Project “{title}” recorded")
        with self._store.write(message, title=command.title) as unit:
            assert command.carrier_id is not None
            unit.get(Party, command.carrier_id)
            _refuse_amounts(unit, command, "budget", "asked")
            before = row_of(unit, command.project_id) if command.project_id else None
            is_settled = before is not None and _refuse_settled(before, command)
            received_on = command.received_on or (before.received_on if before else self._today(unit))
            project = unit.save(Project, command.project_id, command, received_on=received_on)
            _keep_partners(unit, project, command.partners, is_settled=is_settled)
            tied = tied_people(unit.session, project, self._today(unit))
            if before is not None:
                _refuse_tied(before, tied)
            if command.follows_id is not None and row_of(unit, command.follows_id).adjournment:
                old = unit.get(Project, command.follows_id)
                old.stop, old.stopped_on, old.stop_reason = Stop.SUPERSEDED, self._today(unit), command.call_title
            follow_file(unit, project.id)
            return project.id

    def admit(self, project_id: int) -> None:
        """Record that the file is complete and admissible, today. Raises :class:`NotAMember`."""
        with self._store.write("") as unit:
            project, row = in_hand(unit, project_id, N_("Project “{title}” is admissible"))
            if row.admitted_on is not None:
                raise ProjectStep(N_("“{title}” was found admissible already."), title=row.title)
            state = unit.session.scalar(
                present_memberships(Membership.state).where(Membership.party_id == project.carrier_id)
            )
            if state is not State.ACTIVE and reads.rules_row(unit.session).members_only:
                raise NotAMember(
                    N_("{name} is not an active member: admit it first, or change the rules of the label."),
                    name=row.carrier,
                )
            project.admitted_on = self._today(unit)

    def name_rapporteurs(self, command: NameRapporteurs) -> None:
        """Name the two; who belongs to the carrier or to a partner is refused (NET-35)."""
        with self._store.write("") as unit:
            project, row = in_hand(unit, command.project_id, N_("Rapporteurs of “{title}” named"))
            refuse_decided(row)
            if row.admitted_on is None:
                raise ProjectStep(N_("Say first whether the file of “{title}” is admissible."), title=row.title)
            refuse_overtaken(command.over, frozenset(each.person_id for each in row.reviews))
            wanted = {"first_id": command.first_id or 0, "second_id": command.second_id or 0}
            tied = tied_people(unit.session, project, self._today(unit))
            wrong = {
                key: Refusal(
                    N_("{name} belongs to {firm}, which is in the project: choose somebody else."),
                    name=unit.get(Party, person_id).name,
                    firm=tied[person_id][0],
                )
                for key, person_id in wanted.items()
                if person_id in tied
            }
            if wrong:
                raise Invalid(wrong)
            kept = {each.person_id: each.id for each in row.reviews if each.person_id in wanted.values()}
            for each in row.reviews:
                if each.id not in kept.values():
                    unit.delete(unit.get(Review, each.id))
            for person_id in wanted.values():
                if person_id not in kept:
                    unit.add(Review(project_id=project.id, person_id=unit.get(Party, person_id).id))
            if not any(each.marks for each in row.reviews if each.id in kept.values()):
                project.grid = None
            follow_file(unit, project.id)

    def give_marks(self, command: GiveMarks) -> None:
        """Record the marks of one rapporteur; the first ones fix the grid of the project."""
        with self._store.write("") as unit:
            project_id = unit.get(Review, command.review_id).project_id
            project, row = in_hand(unit, project_id, N_("Marks of “{title}” recorded"))
            refuse_decided(row)
            if len(command.marks) != len(row.grid.criteria):
                raise ProjectStep(
                    N_("The grid has {count} criteria: give one mark for each."), count=len(row.grid.criteria)
                )
            project.grid = row.grid.to_json()
            unit.save(Review, command.review_id, command, marks=list(command.marks))
            follow_file(unit, project_id)

    def save_follow_up(self, command: SaveFollowUp) -> int:
        """Record or correct the news of a labelled project, and the aid that it got; their id."""
        with self._store.write("") as unit:
            project, row = in_hand(unit, command.project_id, N_("News of “{title}” recorded"))
            if row.label is None:
                raise ProjectStep(N_("“{title}” is not labelled: there is nothing to follow up."), title=row.title)
            _refuse_amounts(unit, command, "aid")
            if command.aid is not None and project.budget is not None and command.aid > project.budget:
                raise Invalid({"aid": Refusal(N_("The aid is more than the project costs: check the two amounts."))})
            said = Refusal(
                N_("Give a day between the opinion of {date} and today."), date=date_text(row.label.given_on)
            )
            days, today = {"noted_on": command.noted_on, "aid_on": command.aid_on}, self._today(unit)
            if wrong := {key: said for key, day in days.items() if day and not row.label.given_on <= day <= today}:
                raise Invalid(wrong)
            refuse_overtaken(command.over, (project.aid, project.aid_on))
            project.aid, project.aid_on = command.aid, command.aid_on
            return unit.save(FollowUp, command.follow_up_id, command).id

    def remove_follow_up(self, follow_up_id: int, version: int | None = None) -> None:
        """Take away news that were written by mistake; the aid goes with the last of them."""
        with self._store.write("") as unit:
            news = unit.load(FollowUp, follow_up_id, version)
            project, row = in_hand(unit, news.project_id, N_("News of “{title}” removed"))
            if len(row.follow_ups) == 1:
                project.aid = project.aid_on = None
            unit.delete(news)

    def stop(self, command: StopProject) -> None:
        """End a project: not admissible, withdrawn by its carrier, or its label withdrawn."""
        with self._store.write("") as unit:
            project, row = in_hand(unit, command.project_id, N_("Project “{title}” ended"))
            if row.stage is Stage.SCHEDULED:
                raise ProjectStep(N_("“{title}” is on an agenda: take it off first."), title=row.title)
            if row.label is None:
                refuse_decided(row)
            if (command.stop is Stop.WITHDRAWN) != (row.label is not None):
                said = Refusal(N_("A label is withdrawn from a labelled project, and from no other: choose again."))
                raise Invalid({"stop": said})
            project.stop, project.stop_reason = command.stop, command.reason.strip()
            project.stopped_on = command.on or self._today(unit)

    def resume(self, project_id: int) -> None:
        """Take up a project that was ended."""
        with self._store.write("") as unit:
            project = unit.get(Project, project_id)
            unit.label(N_("Project “{title}” taken up again"), title=project.title)
            if project.stop is None:
                raise ProjectStep(N_("“{title}” was not ended."), title=project.title)
            project.stop, project.stopped_on, project.stop_reason = None, None, ""

    def remove(self, project_id: int, version: int | None = None) -> None:
        """Remove a project that was typed by mistake; refused once it stood on an agenda."""
        with self._store.write("") as unit:
            project = unit.load(Project, project_id, version)
            unit.label(N_("Project “{title}” removed"), title=project.title)
            if row_of(unit, project_id).opinions:
                raise ProjectStep(
                    N_("“{title}” was put to a committee: it is kept. Take it off the agenda, or end it."),
                    title=project.title,
                )
            for kind in (ProjectPartner, Review, Examination, FollowUp):
                for each in records_with(unit.session, kind.project_id, project_id):
                    unit.delete(each)
            unit.delete(project)


def _refuse_settled(before: ProjectRow, command: SaveProject) -> bool:
    """The letter and the attestation name what the minutes name. Told of its adjournment, a project may be reworked.

    Tells whether it is settled.
    """
    put = before.current
    if put is None or put.state not in (ResolutionState.OPEN, ResolutionState.ADOPTED):
        return False
    changed = {key for key in Project.announced() if getattr(before, key) != getattr(command, key)}
    if set(map(bare, before.partners)) != set(map(bare, command.partners)):
        changed.add("partners")
    if put.is_label and put.number:
        said = Refusal(
            N_("Attestation {number} says this: it no longer changes. For another call, present the project again."),
            number=put.number,
        )
    elif put.opinion is Opinion.ADJOURNED and put.is_written:
        return False
    else:
        said = Refusal(N_("The committee voted on this: to change it, present the project again."))
        amended = (key for key in ("title", "call_title") if bare(getattr(before, key)) not in bare(put.voted_text))
        changed -= {"closes_on", *amended}
    if changed:
        raise Invalid(dict.fromkeys(sorted(changed), said))
    return True


def _refuse_tied(before: ProjectRow, tied: dict[int, tuple[str, bool]]) -> None:
    """No firm of a rapporteur joins a project that is still to be judged."""
    for review in before.reviews if before.stage in _UNJUDGED else ():
        firm, carries = tied.get(review.person_id, (before.carrier, True))
        if firm not in (before.carrier, *before.partners):
            said = N_("{name} is a rapporteur and belongs to {firm}: name another one first.")
            raise Invalid({"carrier_id" if carries else "partners": Refusal(said, name=review.name, firm=firm)})


def _refuse_amounts(unit: WriteUnit, command: object, *names: str) -> None:
    money = currency(association_sheet(unit.session).currency)
    for name in names:
        try:
            if (amount := getattr(command, name)) is not None:
                check_amount(amount, money)
        except Refusal as refusal:
            raise Invalid({name: refusal}) from refusal


def _keep_partners(unit: WriteUnit, project: Project, names: tuple[str, ...], *, is_settled: bool) -> None:
    """A name that one record alone bears is that record; others may be spelt anew until the project is settled."""
    typed = {bare(name): squeeze(name) for name in names if name.strip()}
    is_changed = False
    for each in records_with(unit.session, ProjectPartner.project_id, project.id):
        name = unit.get(Party, each.party_id).name if each.party_id else each.name
        if (spelt := typed.pop(bare(name), None)) is None or each.party_id == project.carrier_id:
            unit.delete(each)
            is_changed = True
        elif spelt != name and not (each.party_id or is_settled):
            each.name, is_changed = spelt, True
    bearers = defaultdict(list)
    query = select(Party.id, Party.name).where(Party.id.in_(present_memberships(Membership.party_id)))
    for party_id, name in unit.session.execute(query.where(Party.is_archived.is_(False))) if typed else ():
        bearers[bare(name)].append(party_id)
    for key, name in typed.items():
        bearer = bearers[key][0] if len(bearers[key]) == 1 else None
        if bearer != project.carrier_id:
            unit.add(ProjectPartner(project_id=project.id, party_id=bearer, name="" if bearer else name))
            is_changed = True
    if is_changed:
        unit.touch(project)
