"""Provide the service for labelled projects, from application to yearly follow-up."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _, document_language
from secretariat.core.locale_formatting import format_date
from secretariat.core.text_normalization import collapse_spaces
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.db.version_conflicts import check_value_unchanged
from secretariat.features.association.base_service import query_method
from secretariat.features.association.queries import load_stationery
from secretariat.features.mail.addressees import build_addressee
from secretariat.features.mail.rows import Enclosure
from secretariat.features.mail.service.common_letter_data import LetterServiceBase
from secretariat.features.mail.text.template_types import TemplateType
from secretariat.features.meetings.models.meetings import Meeting, MeetingAgendaItem
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.planning.agenda_numbering import renumber_agenda_items
from secretariat.features.meetings.queries.meetings import load_agenda_records, load_resolutions
from secretariat.features.meetings.queries.members_to_convene import load_meeting_mandates
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.meetings.service_base import check_meeting_editable
from secretariat.features.meetings.voting.service.resolution_records import delete_votes
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.members.rules.members import State
from secretariat.features.projects import documents, queries
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.applications import (
    check_granted_label,
    check_project_amounts,
    check_settled_fields,
    save_project_record,
    sync_partners,
)
from secretariat.features.projects.attestation import build_label_attestation, write_attestation
from secretariat.features.projects.commands import (
    NameRapporteurs,
    SaveFollowUp,
    SaveLabelRules,
    SaveProject,
    SaveReviewScores,
    ScheduleProjectReview,
    StopProject,
    WriteOpinion,
)
from secretariat.features.projects.conflicts import load_conflicted_people
from secretariat.features.projects.letter_eligibility import (
    LetterEligibility,
    assess_news_request,
    assess_notification,
    is_decided_at,
)
from secretariat.features.projects.letter_templates import NEWS, NOTIFICATION
from secretariat.features.projects.letters import ATTESTATION, ProjectLeadLetters
from secretariat.features.projects.models import Examination, FollowUp, LabelRules, Project, ProjectPartner, Review
from secretariat.features.projects.queries import find_last_committee_id, load_open_committee_meetings, load_projects
from secretariat.features.projects.resolutions import sync_project_resolution
from secretariat.features.projects.reviewers import check_new_reviewers, check_reviewer_conflicts, replace_reviews
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import ProjectStage, ProjectStopReason, ScoringGrid, format_label_number
from secretariat.features.projects.scheduling import (
    add_examination,
    copy_recusals,
    get_or_create_review_meeting,
    seat_members,
)
from secretariat.features.projects.stages import (
    ProjectStageError,
    check_project_admitted,
    check_project_undecided,
    load_project,
    lock_active_project,
    require_awaited_opinion,
)
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.sectioned_summary import write_summary

_NEWS_REQUEST_LEAD = timedelta(days=30)


class ProjectLeadNotMemberError(UserError):
    """Raised when the rules require the carrier to be an active member and it is not (NET-32)."""


class ProjectsService(LetterServiceBase):
    """Record applications, put them to the committee, notify its opinions and follow the projects up."""

    projects = query_method(queries.load_projects)
    rules = query_method(queries.load_label_rules)

    def project(self, project_id: int) -> ProjectRow:
        """Return one project. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_project(unit, project_id)

    def save_rules(self, command: SaveLabelRules) -> None:
        """Save the scoring grid and lead times; projects that already have marks keep their grid."""
        with self._store.write(N_("Label rules changed")) as unit:
            existing = queries.load_label_rules_record(unit.session)
            floors = (command.labelled_from, command.reserves_from, command.adjourned_from)
            grid = ScoringGrid(
                criteria=tuple((collapse_spaces(name), weight) for name, weight in command.criteria if weight),
                floors=tuple(int((threshold or 0) * 100) for threshold in floors),
            )
            unit.save(LabelRules, existing.id if existing else None, command, grid=grid.to_json())

    def save_project(self, command: SaveProject) -> int:
        """Add or update a project and return its id; a new one is received today by default.

        Raises ``ValidationError`` if an amount or the label's date is invalid, if a change contradicts the vote or the
        certificate, or if it creates a conflict of interest for a rapporteur.
        """
        message = N_("Project “{title}” changed") if command.project_id else N_("Project “{title}” recorded")
        with self._store.write(message, title=command.title) as unit:
            assert command.carrier_id is not None
            unit.get(Party, command.carrier_id)
            check_project_amounts(unit, {"budget": command.budget, "asked": command.asked})
            before = load_project(unit, command.project_id) if command.project_id else None
            is_settled = before is not None and before.is_settled
            if before is not None and is_settled:
                check_settled_fields(before, command)
            check_granted_label(before, command, self._today(unit))

            received_on = command.received_on or (before.received_on if before else self._today(unit))
            project = save_project_record(unit, command, received_on)
            sync_partners(unit, project, command.partners, is_settled=is_settled)
            conflicts = load_conflicted_people(unit.session, project, self._today(unit))
            if before is not None:
                check_reviewer_conflicts(before, conflicts)

            if command.follows_id is not None and load_project(unit, command.follows_id).adjournment:
                old = unit.get(Project, command.follows_id)
                old.stop = ProjectStopReason.SUPERSEDED
                old.stopped_on = self._today(unit)
                old.stop_reason = command.call_title

            sync_project_resolution(unit, project.id)
            return project.id

    def admit(self, project_id: int) -> None:
        """Mark a project's application as admissible today.

        Raises ``ProjectStageError`` if the project is stopped or already admitted, and ``ProjectLeadNotMemberError`` if
        the rules require its carrier to be an active member.
        """
        with self._store.write() as unit:
            project, row = lock_active_project(unit, project_id, N_("Project “{title}” is admissible"))
            if row.admitted_on is not None:
                raise ProjectStageError(N_("“{title}” has already been declared admissible."), title=row.title)

            state = unit.session.scalar(
                select_current_memberships(Membership.state).where(Membership.party_id == project.carrier_id)
            )
            if state is not State.ACTIVE and queries.load_label_rules(unit.session).members_only:
                raise ProjectLeadNotMemberError(
                    N_("{name} is not an active member. Admit them first, or change the label rules."),
                    name=row.carrier,
                )

            project.admitted_on = self._today(unit)

    def name_rapporteurs(self, command: NameRapporteurs) -> None:
        """Appoint the two reviewers.

        Raises ``ValidationError`` for anybody linked to the carrier or a partner (NET-35), and ``ProjectStageError`` if
        the project is stopped, decided or not yet admitted.
        """
        with self._store.write() as unit:
            project, row = lock_active_project(unit, command.project_id, N_("Rapporteurs appointed for “{title}”"))
            check_project_undecided(row)
            check_project_admitted(row)
            check_value_unchanged(command.over, frozenset(review.person_id for review in row.reviews))

            chosen = {"first_id": command.first_id, "second_id": command.second_id}
            reviewer_ids = {key: person_id for key, person_id in chosen.items() if person_id is not None}
            check_new_reviewers(unit, reviewer_ids, load_conflicted_people(unit.session, project, self._today(unit)))

            replace_reviews(unit, project, row, reviewer_ids.values())
            sync_project_resolution(unit, project.id)

    def give_marks(self, command: SaveReviewScores) -> None:
        """Record one reviewer's marks; the first marks freeze the project's scoring grid.

        Raises ``ProjectStageError`` if the project is stopped or decided or the marks do not fit the grid, and
        ``UserError`` if the reviewer has a conflict of interest.
        """
        with self._store.write() as unit:
            review = unit.get(Review, command.review_id)
            project_id = review.project_id
            project, row = lock_active_project(unit, project_id, N_("Scores for “{title}” saved"))
            check_project_undecided(row)

            # The link may have been recorded after the rapporteur was appointed.
            conflicts = load_conflicted_people(unit.session, project, self._today(unit))
            if review.person_id in conflicts:
                raise UserError(
                    N_("{name} is a rapporteur and is linked to {firm}. Appoint another rapporteur first."),
                    name=unit.get(Party, review.person_id).name,
                    firm=conflicts[review.person_id].party_name,
                )

            if len(command.marks) != len(row.grid.criteria):
                raise ProjectStageError(
                    N_("The grid has {count} criteria. Enter a score for each."), count=len(row.grid.criteria)
                )

            project.grid = row.grid.to_json()
            unit.save(Review, command.review_id, command, marks=list(command.marks))
            sync_project_resolution(unit, project_id)

    def save_follow_up(self, command: SaveFollowUp) -> int:
        """Add or correct a labelled project's progress report and funding; return the report's id.

        Raises ``ProjectStageError`` if the project is stopped or not labelled, and ``ValidationError`` for an invalid
        amount or a date that is not between the label and today.
        """
        with self._store.write() as unit:
            project, row = lock_active_project(unit, command.project_id, N_("Update on “{title}” saved"))
            if row.labelled_on is None:
                raise ProjectStageError(
                    N_("“{title}” is not labelled: there is nothing to follow up."), title=row.title
                )

            check_project_amounts(unit, {"aid": command.aid})
            if command.aid is not None and project.budget is not None and command.aid > project.budget:
                raise ValidationError(
                    {"aid": UserError(N_("The aid exceeds the project’s budget. Check both amounts."))}
                )
            _check_follow_up_dates(command, row.labelled_on, self._today(unit))

            check_value_unchanged(command.over, (project.aid, project.aid_on))
            project.aid = command.aid
            project.aid_on = command.aid_on
            return unit.save(FollowUp, command.follow_up_id, command).id

    def remove_follow_up(self, follow_up_id: int, version: int | None = None) -> None:
        """Delete a progress report; deleting the only one also clears the project's funding.

        Raises ``ProjectStageError`` if the project is stopped.
        """
        with self._store.write() as unit:
            follow_up = unit.load(FollowUp, follow_up_id, version)
            project, row = lock_active_project(unit, follow_up.project_id, N_("Update on “{title}” deleted"))
            if len(row.follow_ups) == 1:
                project.aid = None
                project.aid_on = None
            unit.delete(follow_up)

    def stop(self, command: StopProject) -> None:
        """End a project as inadmissible, withdrawn by its carrier, or stripped of its label.

        Raises ``ProjectStageError`` if it is already stopped, on an agenda, or decided without a label, and
        ``ValidationError`` if the reason does not suit it.
        """
        with self._store.write() as unit:
            project, row = lock_active_project(unit, command.project_id, N_("Project “{title}” stopped"))

            if row.stage is ProjectStage.SCHEDULED:
                raise ProjectStageError(
                    N_("“{title}” is on a meeting’s agenda. Remove it from the agenda first."), title=row.title
                )
            if row.labelled_on is None:
                check_project_undecided(row)
            if (command.stop is ProjectStopReason.WITHDRAWN) != (row.labelled_on is not None):
                error = UserError(
                    N_("Choose “Label withdrawn” for a labelled project, and another reason for any other project.")
                )
                raise ValidationError({"stop": error})

            project.stop = command.stop
            project.stop_reason = command.reason.strip()
            project.stopped_on = command.on or self._today(unit)

    def resume(self, project_id: int) -> None:
        """Reopen a project that was stopped. Raises ``ProjectStageError`` for any other."""
        with self._store.write() as unit:
            project = unit.get(Project, project_id)
            unit.label(N_("Project “{title}” resumed"), title=project.title)
            if project.stop is None:
                raise ProjectStageError(N_("“{title}” has not been stopped."), title=project.title)
            project.stop = None
            project.stopped_on = None
            project.stop_reason = ""

    def remove(self, project_id: int, version: int | None = None) -> None:
        """Delete a project entered by mistake. Raises ``ProjectStageError`` if it was put on an agenda."""
        with self._store.write() as unit:
            project = unit.load(Project, project_id, version)
            unit.label(N_("Project “{title}” removed"), title=project.title)
            if load_project(unit, project_id).opinions:
                raise ProjectStageError(
                    N_(
                        "“{title}” was submitted to a committee and cannot be deleted. Remove it from the agenda,"
                        " or stop it."
                    ),
                    title=project.title,
                )

            for kind in (ProjectPartner, Review, Examination, FollowUp):
                for record in load_records_by(unit.session, kind.project_id, project_id):
                    unit.delete(record)
            unit.delete(project)

    # Committee

    open_meetings = query_method(load_open_committee_meetings)
    last_committee = query_method(find_last_committee_id)

    def schedule(self, command: ScheduleProjectReview) -> int:
        """Put a project and its resolution on an agenda, with recusals; return the meeting id.

        A new meeting without ``body_id`` belongs to the labelling committee, which is created if missing.

        Raises ``ProjectStageError`` if the project is stopped, decided, not yet admitted or already on an agenda, or if
        the meeting is not a commission's or a committee's. Raises ``ValidationError`` if the meeting is after the call
        closes, or would duplicate another.
        """
        with self._store.write() as unit:
            _project, row = lock_active_project(unit, command.project_id, N_("Project “{title}” put on the agenda"))
            check_project_undecided(row)
            check_project_admitted(row)
            if row.current_opinion is not None and row.current_opinion.is_awaited:
                raise ProjectStageError(
                    N_("“{title}” is on a meeting’s agenda. Remove it from the agenda first."), title=row.title
                )

            meeting = get_or_create_review_meeting(unit, command)
            if row.closes_on is not None and meeting.held_on > row.closes_on:
                error = UserError(
                    N_(
                        "The call closes on {date}, before this meeting. Choose an earlier meeting, or correct the "
                        "closing date."
                    ),
                    date=format_date(row.closes_on),
                )
                raise ValidationError({"meeting_id" if command.meeting_id else "held_on": error})

            seat_members(unit, meeting, command.members, min(self._today(unit), meeting.held_on))
            add_examination(unit, row, meeting)
            sync_project_resolution(unit, row.id)
            return meeting.id

    def unschedule(self, project_id: int) -> None:
        """Take a project off its agenda; once voting has begun, its resolution stays as withdrawn.

        Raises ``ProjectStageError`` if the project is stopped or on no agenda, or if its own vote has begun.
        """
        with self._store.write() as unit:
            _project, row = lock_active_project(unit, project_id, N_("Project “{title}” taken off the agenda"))
            opinion = require_awaited_opinion(row)
            if opinion.state is not ResolutionState.PENDING:
                raise ProjectStageError(
                    N_("The committee has already voted on “{title}”. Submit another opinion."), title=row.title
                )

            meeting = unit.get(Meeting, opinion.meeting_id)
            vote = unit.get(Resolution, opinion.resolution_id)
            check_meeting_editable(meeting)
            unvoted_states = (ResolutionState.PENDING, ResolutionState.WITHDRAWN)
            is_begun = any(
                resolution.state not in unvoted_states for resolution in load_resolutions(unit.session, meeting.id)
            )
            if is_begun or vote.agenda_item_id is None or meeting.first_meeting_id is not None:
                vote.state = ResolutionState.WITHDRAWN
                return

            item = unit.get(MeetingAgendaItem, vote.agenda_item_id)
            unit.delete(unit.get(Examination, opinion.id))
            delete_votes(unit, meeting.id, item.id)
            unit.delete(item)
            renumber_agenda_items(load_agenda_records(unit.session, meeting.id))

    def write_opinion(self, command: WriteOpinion) -> None:
        """Write the opinion to put to the vote, or a new one after a rejection.

        Until it is notified, an adopted opinion can get its missing reasons or advice; its verdict can be set only if
        the resolution leaves it unclear.

        Raises ``ProjectStageError`` if the project is stopped or on no agenda, its vote is in progress or its opinion
        was sent, and ``ValidationError`` if the command contradicts what was voted.
        """
        with self._store.write() as unit:
            _project, row = lock_active_project(unit, command.project_id, N_("Opinion on “{title}” written"))
            opinion = row.current_opinion
            if opinion is None or not opinion.is_voted:
                opinion = require_awaited_opinion(row)

            reasons = command.reasons.strip()
            advice = command.advice.strip()
            examination = unit.load(Examination, opinion.id, command.version)
            if opinion.is_voted:
                _check_matches_vote(opinion, command)
                examination.text = opinion.voted_text
            else:
                meeting = unit.get(Meeting, opinion.meeting_id)
                check_meeting_editable(meeting)
                if opinion.state is ResolutionState.REJECTED:
                    examination = add_examination(unit, row, meeting)
                    copy_recusals(unit, opinion.resolution_id, examination.resolution_id)
                text = projects_text.format_opinion_resolution(row, command.opinion, reasons, advice)
                unit.get(Resolution, examination.resolution_id).text = text
                examination.text = text

            examination.opinion = command.opinion
            examination.reasons = reasons
            examination.advice = advice
            sync_project_resolution(unit, row.id)

    def issue_attestations(self, meeting_id: int) -> tuple[str, ...]:
        """Assign numbers to the certificates of the labels that a meeting awarded, in voting order.

        Returns the numbers, which are never reused, even after undo (NET-36). Raises ``ProjectStageError`` if there is
        none to issue.
        """
        with self._store.write() as unit:
            unit.session.execute(select(Meeting.id).where(Meeting.id == meeting_id).with_for_update())
            projects = load_projects(unit.session)
            unnumbered = [project.label for project in projects if project.label and project.awaits_number(meeting_id)]
            if not unnumbered:
                raise ProjectStageError(N_("No project of this meeting needs a certificate."))

            today = self._today(unit)
            numbers = []
            for opinion in sorted(unnumbered, key=lambda label: unit.get(Resolution, label.resolution_id).number):
                numbers.append(_assign_label_number(unit, opinion, today))

            if len(numbers) == 1:
                unit.label(N_("Certificate {number} issued"), number=numbers[0])
            else:
                unit.label(N_("Certificates {first} to {last} issued"), first=numbers[0], last=numbers[-1])
            return tuple(numbers)

    # Letters and papers

    @document_language()
    def build_notifications(self, meeting_id: int, project_id: int | None = None) -> ProjectLeadLetters:
        """Build the letters notifying carriers of a meeting's opinions, with label certificates.

        A carrier of several projects gets one letter at a time: for ``project_id``, else for one not yet notified.
        """
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            projects = [project for project in load_projects(unit.session) if is_decided_at(project, meeting_id)]
            letters = self._build_letters(unit, NOTIFICATION, projects, assess_notification, project_id)

            has_label = any(project.label for project in projects)
            attestations = (Enclosure(key=ATTESTATION, label=_("Label certificate")),) if has_label else ()
            subtitle = _("{meeting} of {date}", meeting=meeting.title, date=format_date(meeting.held_on))
            return replace(
                letters,
                subtitle=subtitle,
                outbox_title=f"{letters.title} · {subtitle}",
                enclosures=(*letters.enclosures, *attestations),
            )

    @document_language()
    def build_news_requests(self, project_id: int | None = None) -> ProjectLeadLetters:
        """Build the yearly requests for progress reports due within a month, or for one project."""
        with self._store.read() as unit:
            today = self._today(unit)
            projects = [
                project
                for project in load_projects(unit.session, project_id)
                if project.follow_up_on is not None
                and (project_id or project.follow_up_on <= today + _NEWS_REQUEST_LEAD)
            ]
            return self._build_letters(unit, NEWS, projects, assess_news_request, project_id)

    @document_language()
    def print_attestation(self, project_id: int, target: Target) -> None:
        """Write the one-page certificate of a project's label as a PDF.

        Raises ``ProjectStageError`` unless the label is numbered and still valid.
        """
        with self._store.read() as unit:
            row = load_project(unit, project_id)
            if row.label is None or not row.label.number or row.stop is not None:
                raise ProjectStageError(
                    N_("“{title}” has no certificate. It is issued when a favourable opinion is sent."), title=row.title
                )
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
        write_attestation(target, build_label_attestation(letter_stationery, row))

    @document_language()
    def print_grid(self, project_id: int, target: Target) -> int:
        """Write the committee's score sheet as a PDF, missing marks blank; return the page count."""
        with self._store.read() as unit:
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
            row = load_project(unit, project_id)
        return write_summary(target, documents.build_score_document(letter_stationery, row))

    @document_language()
    def print_undertaking(self, meeting_id: int, target: Target) -> int:
        """Write the confidentiality form that a committee signs (NET-35); return the page count."""
        with self._store.read() as unit:
            meeting = unit.get(Meeting, meeting_id)
            letter_stationery = load_stationery(unit.session, self._today(unit), self._store.person)
            all_projects = load_projects(unit.session)
            seats = load_meeting_mandates(unit.session, meeting)
            projects = [
                project
                for project in all_projects
                if meeting_id in (opinion.meeting_id for opinion in project.opinions)
            ]
            document = documents.build_confidentiality_undertaking(
                letter_stationery, meeting.title, meeting.held_on, projects, seats
            )
        return write_summary(target, document)

    def _build_letters(
        self,
        unit: ReadUnit,
        kind: TemplateType,
        projects: Sequence[ProjectRow],
        assess: Callable[[ProjectRow], LetterEligibility],
        first_id: int | None,
    ) -> ProjectLeadLetters:
        # The last project of a carrier wins: ``first_id`` if it is one, otherwise one whose letter is not skipped.
        order = sorted(projects, key=lambda project: (project.id == first_id, assess(project).skip_reason is None))
        by_carrier = {project.carrier_id: project for project in order}
        recipients = load_addressees(unit.session, self._today(unit), party_ids=by_carrier)

        letter_addressees = []
        for party_id, reader in recipients.items():
            reference, skip_reason, is_possible = assess(by_carrier[party_id])
            recipient = build_addressee(reader, detail=by_carrier[party_id].title, exclusion_reason=skip_reason)
            letter_addressees.append(
                replace(recipient, document_number=reference, may_be_included=recipient.may_be_included and is_possible)
            )

        return ProjectLeadLetters(
            **self._load_letter_fields(unit, kind, recipients.values(), attach_letter=kind is NOTIFICATION),
            title=_(kind.label),
            outbox_title=_(kind.label),
            about_table=Project.__tablename__,
            detail_title=_("Project"),
            projects=by_carrier,
            addressees=tuple(sorted(letter_addressees, key=lambda entry: entry.sort_key)),
        )


def _check_follow_up_dates(command: SaveFollowUp, labelled_on: date, today: date) -> None:
    error = UserError(N_("Enter a date between the opinion ({date}) and today."), date=format_date(labelled_on))
    days = {"noted_on": command.noted_on, "aid_on": command.aid_on}
    if errors := {key: error for key, day in days.items() if day and not labelled_on <= day <= today}:
        raise ValidationError(errors)


def _assign_label_number(unit: WriteUnit, opinion: OpinionRow, today: date) -> str:
    examination = unit.get(Examination, opinion.id)
    year = opinion.given_on.year
    number = format_label_number(year, unit.take_number(f"label-{year}"))
    examination.number = number
    examination.issued_on = today
    return number


def _check_matches_vote(adopted: OpinionRow, command: WriteOpinion) -> None:
    if adopted.is_given and adopted.is_written:
        raise ProjectStageError(
            N_("The opinion on “{title}” was sent and can no longer be changed."), title=adopted.title
        )
    if adopted.is_given and command.opinion is not adopted.opinion:
        error = UserError(
            N_("The committee voted “{opinion}”. Only a new vote can change this opinion."),
            opinion=_(adopted.opinion.label) if adopted.opinion else "",
        )
        raise ValidationError({"opinion": error})

    voted = projects_text.get_adopted_parts(adopted)
    typed = {"reasons": command.reasons, "advice": command.advice}
    if changed_keys := [key for key, text in voted.items() if typed[key].split() != text.split()]:
        error = UserError(N_("The committee voted on this text, so it can no longer be changed."))
        raise ValidationError(dict.fromkeys(changed_keys, error))
