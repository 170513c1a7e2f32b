"""Appoint a project's reviewers, and check that they have no conflict of interest."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.members.models import Party
from secretariat.features.projects.conflicts import ProjectConflict
from secretariat.features.projects.models import Project, Review
from secretariat.features.projects.rows import ProjectRow
from secretariat.features.projects.rules import UNJUDGED_STAGES


def check_new_reviewers(
    unit: WriteUnit, reviewer_ids: Mapping[str, int], conflicts: Mapping[int, ProjectConflict]
) -> None:
    """Raise ``ValidationError`` if a reviewer, given by form field, has a conflict of interest."""
    errors = {}
    for key, person_id in reviewer_ids.items():
        if person_id in conflicts:
            errors[key] = UserError(
                N_("{name} is linked to {firm}, which takes part in the project. Choose somebody else."),
                name=unit.get(Party, person_id).name,
                firm=conflicts[person_id].party_name,
            )
    if errors:
        raise ValidationError(errors)


def replace_reviews(unit: WriteUnit, project: Project, row: ProjectRow, person_ids: Collection[int]) -> None:
    """Give a project one review for each person. Those who already have one keep it."""
    kept_reviews = {review.person_id: review for review in row.reviews if review.person_id in person_ids}
    for review in row.reviews:
        if review not in kept_reviews.values():
            unit.delete(unit.get(Review, review.id))
    for person_id in person_ids:
        if person_id not in kept_reviews:
            unit.add(Review(project_id=project.id, person_id=unit.get(Party, person_id).id))

    # Without marks, the project follows the association's current grid again.
    if not any(review.marks for review in kept_reviews.values()):
        project.grid = None


def check_reviewer_conflicts(before: ProjectRow, conflicts: Mapping[int, ProjectConflict]) -> None:
    """Raise ``ValidationError`` if a reviewer's organisation joins a project that is still to be judged."""
    if before.stage not in UNJUDGED_STAGES:
        return

    for review in before.reviews:
        conflict = conflicts.get(review.person_id)
        if conflict is not None and conflict.party_name not in (before.carrier, *before.partners):
            message = N_("{name} is a rapporteur and is linked to {firm}. Appoint another rapporteur first.")
            error = UserError(message, name=review.name, firm=conflict.party_name)
            raise ValidationError({"carrier_id" if conflict.is_carrier else "partners": error})
