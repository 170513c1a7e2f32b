"""Define the commit hooks for projects that await a committee vote."""

from __future__ import annotations

from collections.abc import Iterator

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.committees.models import Mandate
from secretariat.features.meetings.models.meetings import Meeting, Roll
from secretariat.features.meetings.models.voting import Resolution
from secretariat.features.meetings.rules.states import ENDED_MEETING_STATES
from secretariat.features.meetings.rules.vote_enums import ResolutionState
from secretariat.features.members.models import Contact, Party
from secretariat.features.projects import FEATURE
from secretariat.features.projects.models import Examination


def update_project_recusals(unit: WriteUnit) -> None:
    """Recuse from pending project votes the people whose new seat, job or group of companies creates a conflict.

    All members are rechecked when the meeting date changes or the roll is frozen, however their seats were entered.
    """
    changed_mandates = unit.find_changed_rows(Mandate, *Mandate.__table__.columns.keys())
    changed_contacts = unit.find_changed_rows(Contact, *Contact.__table__.columns.keys())
    frozen_ids = (after["meeting_id"] for _before, after in unit.find_changed_rows(Roll, "meeting_id").values())
    changed_meeting_ids = {*unit.find_changed_rows(Meeting, "held_on"), *frozen_ids}
    parents = unit.find_changed_rows(Party, "parent_id")
    regrouped_ids = [party_id for party_id, (_before, after) in parents.items() if after["parent_id"]]
    if unit.kind != "do" or not (changed_mandates or changed_contacts or changed_meeting_ids or regrouped_ids):
        return

    session = unit.session
    query = select(Examination.project_id, Resolution).join(Resolution, Resolution.id == Examination.resolution_id)
    query = query.join(Meeting, Meeting.id == Resolution.meeting_id).where(Meeting.state.not_in(ENDED_MEETING_STATES))
    if pending_votes := session.execute(query.where(Resolution.state == ResolutionState.PENDING)).all():
        from secretariat.features.members.queries.company_groups import load_company_groups
        from secretariat.features.projects.conflicts import load_company_people
        from secretariat.features.projects.resolutions import recuse_conflicted_members

        rows = (
            *(session.get(Mandate, mandate_id) for mandate_id in changed_mandates),
            *(session.get(Contact, contact_id) for contact_id in changed_contacts),
        )
        people = {row.person_id for row in rows if row is not None}
        groups = load_company_groups(session)
        changed_groups = {groups.get(party_id) for party_id in regrouped_ids}
        company_ids = {party_id for party_id, group in groups.items() if group in changed_groups}

        for project_id, vote in pending_votes:
            checked_ids = people | load_company_people(session, company_ids, unit.get(Meeting, vote.meeting_id).held_on)
            only = None if vote.meeting_id in changed_meeting_ids else checked_ids
            recuse_conflicted_members(unit, project_id, vote, only)


def build_opinion_notices(unit: WriteUnit) -> Iterator[str]:
    """Yield a notice when a project's opinion is voted down.

    That is not yet a refusal of the label: the committee must vote another opinion, now or at a later meeting.
    """
    votes = (
        unit.session.get(Resolution, resolution_id) for resolution_id in unit.find_changed_rows(Resolution, "state")
    )
    rejected = {vote.id: vote.meeting_id for vote in votes if vote and vote.state is ResolutionState.REJECTED}
    if not rejected or FEATURE.name not in load_enabled_features(unit.session):
        return

    examined = select(Examination.resolution_id).where(Examination.resolution_id.in_(rejected))
    if (vote_id := unit.session.scalar(examined.limit(1))) is None:
        return

    if unit.get(Meeting, rejected[vote_id]).state in ENDED_MEETING_STATES:
        yield _("The project no longer has an opinion. Add it to another meeting in “Labelled projects”.")
    else:
        yield _(
            "The project has no opinion yet. Before closing the meeting, write a refusal or a postponement in "
            "“Labelled projects” and put it to the vote."
        )
