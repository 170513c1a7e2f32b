"""Edit a project's application: admissibility, reviewers, marks, follow-ups and ending."""

from __future__ import annotations

from collections import defaultdict

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.locale_formatting import format_date
from secretariat.core.money import check_amount, get_currency
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.association.queries import load_association_detail
from secretariat.features.meetings.voting.rules.enums import ResolutionState
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries import select_current_memberships
from secretariat.features.members.rules import State
from secretariat.features.projects import queries
from secretariat.features.projects.commands import (
    NameRapporteurs,
    SaveFollowUp,
    SaveLabelRules,
    SaveProject,
    SaveReviewScores,
    StopProject,
)
from secretariat.features.projects.models import Examination, FollowUp, LabelRules, Project, ProjectPartner, Review
from secretariat.features.projects.queries.interest_conflicts_and_meetings import load_conflicted_people
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import Opinion, ProjectStage, ProjectStopReason
from secretariat.features.projects.rules.scoring_grid import ScoringGrid
from secretariat.features.projects.service.loading_and_resolution_sync import (
    ProjectStageError,
    check_project_undecided,
    load_project,
    lock_active_project,
    sync_project_resolution,
)

_UNJUDGED = (ProjectStage.REVIEW, ProjectStage.READY, ProjectStage.SCHEDULED)


class ProjectLeadNotMemberError(UserError):
    """Raised when the rules require the carrier to be an active member and it is not (NET-32)."""


class ProjectApplicationActions(BaseService):
    """Provide the actions on a project that do not involve its committee."""

    projects = query_method(queries.load_projects)
    rules = query_method(queries.load_label_rules)

    def project(self, project_id: int) -> ProjectRow:
        """Return one project. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_project(unit, project_id)

    def save_rules(self, command: SaveLabelRules) -> None:
        """Save the scoring grid and lead times; projects that already have marks keep their grid."""
        with self._store.write(N_("Rules of the label changed")) as unit:
            existing = queries.load_label_rules_record(unit.session)
            floors = (command.labelled_from, command.reserves_from, command.adjourned_from)
            grid = ScoringGrid(
                criteria=tuple((collapse_spaces(name), weight) for name, weight in command.criteria if weight),
                floors=tuple(int((threshold or 0) * 100) for threshold in floors),
            )
            unit.save(LabelRules, existing.id if existing else None, command, grid=grid.to_json())

    def save_project(self, command: SaveProject) -> int:
        """Add or update a project and return its id; a new one is received today by default.

        Raises ``ValidationError`` if a change contradicts the vote or the certificate.
        """
        message = N_("Project “{title}” changed") if command.project_id else N_("Project “{title}” recorded")
        with self._store.write(message, title=command.title) as unit:
            assert command.carrier_id is not None
            unit.get(Party, command.carrier_id)
            _check_amounts(unit, command, "budget", "asked")
            before = load_project(unit, command.project_id) if command.project_id else None
            is_settled = before is not None and _check_settled_fields(before, command)
            received_on = command.received_on or (before.received_on if before else self._today(unit))
            project = unit.save(Project, command.project_id, command, received_on=received_on)
            _sync_partners(unit, project, command.partners, is_settled=is_settled)
            conflicts = load_conflicted_people(unit.session, project, self._today(unit))
            if before is not None:
                _check_reviewer_conflicts(before, conflicts)
            if command.follows_id is not None and load_project(unit, command.follows_id).adjournment:
                old = unit.get(Project, command.follows_id)
                old.stop, old.stopped_on, old.stop_reason = (
                    ProjectStopReason.SUPERSEDED,
                    self._today(unit),
                    command.call_title,
                )
            sync_project_resolution(unit, project.id)
            return project.id

    def admit(self, project_id: int) -> None:
        """Mark a project's application as admissible today. Raises ``ProjectLeadNotMemberError``."""
        with self._store.write("") as unit:
            project, row = lock_active_project(unit, project_id, N_("Project “{title}” is admissible"))
            if row.admitted_on is not None:
                raise ProjectStageError(N_("“{title}” was found admissible already."), title=row.title)
            state = unit.session.scalar(
                select_current_memberships(Membership.state).where(Membership.party_id == project.carrier_id)
            )
            if state is not State.ACTIVE and queries.load_label_rules(unit.session).members_only:
                raise ProjectLeadNotMemberError(
                    N_("{name} is not an active member: admit it first, or change the rules of the label."),
                    name=row.carrier,
                )
            project.admitted_on = self._today(unit)

    def name_rapporteurs(self, command: NameRapporteurs) -> None:
        """Appoint the two reviewers, rejecting anybody linked to the carrier or a partner (NET-35)."""
        with self._store.write("") as unit:
            project, row = lock_active_project(unit, command.project_id, N_("Rapporteurs of “{title}” named"))
            check_project_undecided(row)
            if row.admitted_on is None:
                raise ProjectStageError(N_("Say first whether the file of “{title}” is admissible."), title=row.title)
            check_value_unchanged(command.over, frozenset(review.person_id for review in row.reviews))
            reviewer_ids = {"first_id": command.first_id or 0, "second_id": command.second_id or 0}
            conflicts = load_conflicted_people(unit.session, project, self._today(unit))
            errors = {
                key: UserError(
                    N_("{name} belongs to {firm}, which is in the project: choose somebody else."),
                    name=unit.get(Party, person_id).name,
                    firm=conflicts[person_id][0],
                )
                for key, person_id in reviewer_ids.items()
                if person_id in conflicts
            }
            if errors:
                raise ValidationError(errors)
            kept_reviews = {
                review.person_id: review.id for review in row.reviews if review.person_id in reviewer_ids.values()
            }
            for review in row.reviews:
                if review.id not in kept_reviews.values():
                    unit.delete(unit.get(Review, review.id))
            for person_id in reviewer_ids.values():
                if person_id not in kept_reviews:
                    unit.add(Review(project_id=project.id, person_id=unit.get(Party, person_id).id))
            if not any(review.marks for review in row.reviews if review.id in kept_reviews.values()):
                project.grid = None
            sync_project_resolution(unit, project.id)

    def give_marks(self, command: SaveReviewScores) -> None:
        """Record one reviewer's marks; the first marks freeze the project's scoring grid."""
        with self._store.write("") as unit:
            project_id = unit.get(Review, command.review_id).project_id
            project, row = lock_active_project(unit, project_id, N_("Marks of “{title}” recorded"))
            check_project_undecided(row)
            if len(command.marks) != len(row.grid.criteria):
                raise ProjectStageError(
                    N_("The grid has {count} criteria: give one mark for each."), count=len(row.grid.criteria)
                )
            project.grid = row.grid.to_json()
            unit.save(Review, command.review_id, command, marks=list(command.marks))
            sync_project_resolution(unit, project_id)

    def save_follow_up(self, command: SaveFollowUp) -> int:
        """Add or correct a labelled project's progress report and funding; return the report's id."""
        with self._store.write("") as unit:
            project, row = lock_active_project(unit, command.project_id, N_("News of “{title}” recorded"))
            if row.label is None:
                raise ProjectStageError(
                    N_("“{title}” is not labelled: there is nothing to follow up."), title=row.title
                )
            _check_amounts(unit, command, "aid")
            if command.aid is not None and project.budget is not None and command.aid > project.budget:
                raise ValidationError(
                    {"aid": UserError(N_("The aid is more than the project costs: check the two amounts."))}
                )
            error = UserError(
                N_("Give a day between the opinion of {date} and today."), date=format_date(row.label.given_on)
            )
            days, today = {"noted_on": command.noted_on, "aid_on": command.aid_on}, self._today(unit)
            if errors := {key: error for key, day in days.items() if day and not row.label.given_on <= day <= today}:
                raise ValidationError(errors)
            check_value_unchanged(command.over, (project.aid, project.aid_on))
            project.aid, project.aid_on = command.aid, command.aid_on
            return unit.save(FollowUp, command.follow_up_id, command).id

    def remove_follow_up(self, follow_up_id: int, version: int | None = None) -> None:
        """Delete a progress report; deleting the only one also clears the project's funding."""
        with self._store.write("") as unit:
            follow_up = unit.load(FollowUp, follow_up_id, version)
            project, row = lock_active_project(unit, follow_up.project_id, N_("News of “{title}” removed"))
            if len(row.follow_ups) == 1:
                project.aid = project.aid_on = None
            unit.delete(follow_up)

    def stop(self, command: StopProject) -> None:
        """End a project as inadmissible, withdrawn by its carrier, or stripped of its label."""
        with self._store.write("") as unit:
            project, row = lock_active_project(unit, command.project_id, N_("Project “{title}” ended"))
            if row.stage is ProjectStage.SCHEDULED:
                raise ProjectStageError(N_("“{title}” is on an agenda: take it off first."), title=row.title)
            if row.label is None:
                check_project_undecided(row)
            if (command.stop is ProjectStopReason.WITHDRAWN) != (row.label is not None):
                error = UserError(N_("A label is withdrawn from a labelled project, and from no other: choose again."))
                raise ValidationError({"stop": error})
            project.stop, project.stop_reason = command.stop, command.reason.strip()
            project.stopped_on = command.on or self._today(unit)

    def resume(self, project_id: int) -> None:
        """Reopen a project that was ended."""
        with self._store.write("") as unit:
            project = unit.get(Project, project_id)
            unit.label(N_("Project “{title}” taken up again"), title=project.title)
            if project.stop is None:
                raise ProjectStageError(N_("“{title}” was not ended."), title=project.title)
            project.stop, project.stopped_on, project.stop_reason = None, None, ""

    def remove(self, project_id: int, version: int | None = None) -> None:
        """Delete a project entered by mistake. Raises ``ProjectStageError`` if it was put on an agenda."""
        with self._store.write("") as unit:
            project = unit.load(Project, project_id, version)
            unit.label(N_("Project “{title}” removed"), title=project.title)
            if load_project(unit, project_id).opinions:
                raise ProjectStageError(
                    N_("“{title}” was put to a committee: it is kept. Take it off the agenda, or end it."),
                    title=project.title,
                )
            for kind in (ProjectPartner, Review, Examination, FollowUp):
                for record in load_records_by(unit.session, kind.project_id, project_id):
                    unit.delete(record)
            unit.delete(project)


def _check_settled_fields(before: ProjectRow, command: SaveProject) -> bool:
    """Reject changes to voted or certified fields, and return whether the project is settled.

    The letter and certificate must match the minutes. A project may be reworked once its adjournment is notified.
    """
    current = before.current_opinion
    if current is None or current.state not in (ResolutionState.OPEN, ResolutionState.ADOPTED):
        return False
    changed = {key for key in Project.list_announced_columns() if getattr(before, key) != getattr(command, key)}
    if set(map(name_key, before.partners)) != set(map(name_key, command.partners)):
        changed.add("partners")
    if current.is_label and current.number:
        error = UserError(
            N_("Attestation {number} says this: it no longer changes. For another call, present the project again."),
            number=current.number,
        )
    elif current.opinion is Opinion.ADJOURNED and current.is_written:
        return False
    else:
        error = UserError(N_("The committee voted on this: to change it, present the project again."))
        amended = (
            key for key in ("title", "call_title") if name_key(getattr(before, key)) not in name_key(current.voted_text)
        )
        changed -= {"closes_on", *amended}
    if changed:
        raise ValidationError(dict.fromkeys(sorted(changed), error))
    return True


def _check_reviewer_conflicts(before: ProjectRow, conflicts: dict[int, tuple[str, bool]]) -> None:
    """Check that no reviewer's organisation joins a project that is still to be judged."""
    for review in before.reviews if before.stage in _UNJUDGED else ():
        firm, carries = conflicts.get(review.person_id, (before.carrier, True))
        if firm not in (before.carrier, *before.partners):
            message = N_("{name} is a rapporteur and belongs to {firm}: name another one first.")
            raise ValidationError(
                {"carrier_id" if carries else "partners": UserError(message, name=review.name, firm=firm)}
            )


def _check_amounts(unit: WriteUnit, command: object, *names: str) -> None:
    money = get_currency(load_association_detail(unit.session).currency)
    for name in names:
        try:
            if (amount := getattr(command, name)) is not None:
                check_amount(amount, money)
        except UserError as error:
            raise ValidationError({name: error}) from error


def _sync_partners(unit: WriteUnit, project: Project, names: tuple[str, ...], *, is_settled: bool) -> None:
    """Save a project's partners, linking each name that matches exactly one member.

    Free-text names may be respelt until the project is settled.
    """
    typed = {name_key(name): collapse_spaces(name) for name in names if name.strip()}
    is_changed = False
    for partner in load_records_by(unit.session, ProjectPartner.project_id, project.id):
        name = unit.get(Party, partner.party_id).name if partner.party_id else partner.name
        if (spelt := typed.pop(name_key(name), None)) is None or partner.party_id == project.carrier_id:
            unit.delete(partner)
            is_changed = True
        elif spelt != name and not (partner.party_id or is_settled):
            partner.name, is_changed = spelt, True
    ids_by_name = defaultdict(list)
    query = select(Party.id, Party.name).where(Party.id.in_(select_current_memberships(Membership.party_id)))
    for party_id, name in unit.session.execute(query.where(Party.is_archived.is_(False))) if typed else ():
        ids_by_name[name_key(name)].append(party_id)
    for key, name in typed.items():
        matched_id = ids_by_name[key][0] if len(ids_by_name[key]) == 1 else None
        if matched_id != project.carrier_id:
            unit.add(ProjectPartner(project_id=project.id, party_id=matched_id, name="" if matched_id else name))
            is_changed = True
    if is_changed:
        unit.touch(project)
