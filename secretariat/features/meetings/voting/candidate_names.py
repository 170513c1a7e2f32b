"""Settle the name of a candidate whose record was renamed after the meeting stored it."""

from __future__ import annotations

import re
from functools import partial

from sqlalchemy import select

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.meetings.models.meetings import Meeting
from secretariat.features.meetings.models.voting import Candidate, Election
from secretariat.features.meetings.queries.meetings import load_attendance_records, load_minutes_record
from secretariat.features.meetings.queries.person_names import load_stored_names
from secretariat.features.members.models import Party


def settle_candidate_name(unit: WriteUnit, meeting: Meeting, person: Party) -> str:
    """Return the name that a meeting gives to a candidate. Her record's name replaces it only to correct a typo."""
    former = load_stored_names(unit.session, meeting.id, (person.id,)).get(person.id, person.name)
    if former == person.name or person.is_archived:  # The minutes keep the name of someone erased since.
        return former

    question = ActionQuestion(
        title=_("A name has changed"),
        text=_(
            "This meeting has “{former}”. The record now says “{current}”. Was it a typo?",
            former=former,
            current=person.name,
        ),
        proposed=_("No, keep the text of the time"),
        alternative=_("Yes, correct the typo"),
    )
    if meeting.held_on < unit.now.date() and not chooses_alternative(question):
        return former

    candidacies = select(Candidate).join(Election).where(Election.meeting_id == meeting.id)
    for candidate in unit.session.scalars(candidacies.where(Candidate.person_id == person.id)):
        candidate.name = person.name
    # These hold a name without an id.
    for row in load_attendance_records(unit.session, meeting.id):
        if row.organisation == former:
            row.organisation = person.name
    if minutes := load_minutes_record(unit.session, meeting.id):
        rename = partial(re.compile(rf"\b{re.escape(former)}\b").sub, lambda _match: person.name)
        minutes.chaired_by = rename(minutes.chaired_by)
        minutes.secretary = rename(minutes.secretary)
        minutes.scrutineers = rename(minutes.scrutineers)
    return person.name
