"""Load the people, or the organisations, that the user chose by id."""

from __future__ import annotations

from collections.abc import Collection
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.errors import NotFoundError, UserError
from secretariat.core.i18n import N_
from secretariat.features.members.models import Erasure, Party, PartyMerge
from secretariat.features.members.queries.merges import load_merge_survivors
from secretariat.features.privacy.queries.data_subjects import load_data_subjects
from secretariat.features.privacy.rows import DataSubjectRow


def load_organisation_subject(session: Session, party_id: int) -> DataSubjectRow | None:
    """Load an organisation or anonymised party as a subject that can be exported but not erased.

    Returns None if the party does not exist.
    """
    party = session.get(Party, party_id)
    if party is None:
        return None

    absorbed_ids = session.scalars(select(PartyMerge.absorbed_id).where(PartyMerge.kept_id == party_id))
    if session.scalar(select(Erasure.id).where(Erasure.party_id == party_id)):
        message = N_("“{name}” is anonymous already.")
    else:
        message = N_("“{name}” is an organisation. Only its contacts can be anonymised, one at a time.")

    return DataSubjectRow(
        id=party.id,
        name=party.name,
        sort_key=party.sort_key,
        email=party.email,
        party_ids=frozenset((party.id, *absorbed_ids)),
        obstacles=((message, {"name": party.name}),),
    )


def load_subjects_by_id(session: Session, person_ids: Collection[int], today: date) -> dict[int, DataSubjectRow]:
    """Map ids to people or organisations, following merges. Raises ``NotFoundError`` if an id is unknown."""
    all_subjects = {subject.id: subject for subject in load_data_subjects(session, today)}
    kept_ids = load_merge_survivors(session)

    subjects = {}
    for requested_id in person_ids:
        current_id = kept_ids.get(requested_id, requested_id)
        subject = all_subjects.get(current_id) or load_organisation_subject(session, current_id)
        if subject is None:
            raise NotFoundError(N_("This person is no longer in the file."))
        subjects[requested_id] = subject
    return subjects


def load_selected_subjects(session: Session, person_ids: Collection[int], today: date) -> list[DataSubjectRow]:
    """Load the distinct people with these ids.

    Raises ``UserError`` if no id is given, and ``NotFoundError`` if one is unknown.
    """
    if not person_ids:
        raise UserError(N_("Choose at least one person."))
    subjects = load_subjects_by_id(session, person_ids, today).values()
    return list({subject.id: subject for subject in subjects}.values())
