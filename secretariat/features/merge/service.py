"""Preview and perform merges, unmerges, changes of employer and the recording of deaths."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.core.errors import OperationCancelledError
from secretariat.core.i18n import N_, _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.base_service import BaseService, query_method
from secretariat.features.dues.models import Due
from secretariat.features.dues.service.cancelled_due_merging import end_dues_cancelled_on_other_record
from secretariat.features.dues.service.due_merging import merge_dues
from secretariat.features.dues.service.enrolment_merging import combine_activities
from secretariat.features.dues.service.record_following import follow_merge
from secretariat.features.ledger.models import Invoice
from secretariat.features.members.models import NonDuplicatePair, Party, PartyMerge
from secretariat.features.members.mutations.edit_member import load_latest_membership
from secretariat.features.members.mutations.membership_states import change_membership_state
from secretariat.features.members.queries.member_detail import load_member_detail
from secretariat.features.members.rules.members import PartyKind, State
from secretariat.features.merge import queries
from secretariat.features.merge.commands import BecomeContact, ChangeFirm, MergeRecords, RecordDeath
from secretariat.features.merge.departure_queries import (
    find_namesake_contacts,
    load_death_impact,
    load_departure_impact,
)
from secretariat.features.merge.departures import add_person_as_contact, change_firm, record_death
from secretariat.features.merge.field_comparison_queries import compare_fields
from secretariat.features.merge.merge_preview_queries import build_merge_preview
from secretariat.features.merge.mutations import apply_merge
from secretariat.features.merge.queries import find_duplicate_dues, find_merge_obstacle
from secretariat.features.merge.rows import DepartureImpact, MergePreview, Namesake
from secretariat.features.merge.rules import CannotMergeError, ContactChangeError
from secretariat.features.merge.unmerge_queries import build_unmerge_preview
from secretariat.features.merge.unmerging import unmerge_records

SEPARATION = "separation"
"""The counter-entry that undoes a merge which issued a credit note."""

_SIREN_LENGTH = 9
_RID_LENGTH = 7


class MergeService(BaseService):
    """Merge records and handle the life events of contacts."""

    merges = query_method(queries.load_merges)
    find_id_by_member_number = query_method(queries.find_id_by_member_number)
    preview_unmerge = query_method(build_unmerge_preview)

    def compare(self, one_id: int, other_id: int, *, kept_id: int | None = None) -> MergePreview:
        """Preview the merge of two records; the older membership is kept unless ``kept_id`` is given.

        Raises ``CannotMergeError``, ``PartyKindMismatchError`` or ``NotFoundError``.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            both = queries.load_mergeable_pair(unit.session, one_id, other_id, today)
            kept, absorbed = sorted(
                both,
                key=lambda record: (not record.memberships, record.id != kept_id, queries.seniority_sort_key(record)),
            )
            return build_merge_preview(unit.session, kept, absorbed, today, self._store.clock.now())

    def merge(self, command: MergeRecords) -> int:
        """Merge two records with their dues, contacts and other rows; return the merge's id.

        Raises ``CannotMergeError``, ``PartyKindMismatchError``, ``NotFoundError``, or a ``UserError`` for a stale
        record.
        """
        with self._store.write(N_("Records merged")) as unit:
            session = unit.session
            today = self._today(unit)
            ids = (command.kept_id, command.absorbed_id)

            session.execute(select(Party.id).where(Party.id.in_(ids)).order_by(Party.id).with_for_update())
            kept, absorbed = queries.load_mergeable_pair(session, *ids, today)
            for id_, version in zip(ids, command.versions, strict=True):
                unit.load(Party, id_, version)
            if absorbed.memberships and not kept.memberships:
                raise CannotMergeError(N_("Only “{name}” is a member: keep that record."), name=absorbed.name)

            people = queries.find_shared_contacts(session, kept, absorbed, today)
            shared = [(one.person_id, other.person_id) for one, other in people]
            shared_person_ids = [person_id for pair in shared for person_id in pair]
            if error := find_merge_obstacle(session, [*ids, *shared_person_ids]):
                raise error

            _confirm_same_company(*(unit.get(Party, id_) for id_ in ids))
            differing, _same = compare_fields(session, today, kept, absorbed)
            merge = unit.add(PartyMerge(kept_id=kept.id, absorbed_id=absorbed.id, merged_on=today))
            _merge_duplicate_dues(unit, command)
            _merge_shared_contacts(unit, merge, shared)
            sources = {field.key: command.sources.get(field.key, field.source) for field in differing}
            apply_merge(unit, merge, [key for key, source in sources.items() if source == absorbed.id])
            follow_merge(unit, kept.id)

            unit.label(N_("Two records of {name} merged"), name=unit.get(Party, kept.id).name)
            has_credit_note = any(
                change.table == Invoice.__tablename__ and change.operation == "insert" for change in unit.row_changes
            )
            if has_credit_note:
                unit.is_undoable = True
                unit.set_undo_handler(SEPARATION, merge_id=merge.id)
            return merge.id

    def unmerge(self, merge_id: int) -> None:
        """Undo a merge, restoring the absorbed record. Raises ``CannotUnmergeError`` or ``NotFoundError``."""
        with self._store.write(N_("Records separated")) as unit:
            name, kept = unmerge_records(unit, merge_id)
            unit.label(N_("{name} separated from {kept}"), name=name, kept=kept)

    def mark_not_duplicates(self, one_id: int, other_id: int) -> None:
        """Record that two similar records are distinct, so that they are never proposed for merging.

        Raises ``CannotMergeError`` if both ids are the same.
        """
        with self._store.write() as unit:
            first, second = (unit.get(Party, party_id) for party_id in sorted((one_id, other_id)))
            if first is second:
                raise CannotMergeError(N_("You chose the same record twice. Choose another one."))

            unit.label(N_("“{name}” and “{other}” are not duplicates"), name=first.name, other=second.name)
            if unit.session.query(NonDuplicatePair).filter_by(one_id=first.id, other_id=second.id).first() is None:
                unit.add(NonDuplicatePair(one_id=first.id, other_id=second.id))

    def preview_departure(
        self, contact_id: int, on: date | None = None, joins_id: int | None = None
    ) -> DepartureImpact:
        """List the roles affected if a contact leaves on ``on`` (default: today). Raises ``NotFoundError``."""
        with self._store.read() as unit:
            today = self._today(unit)
            return load_departure_impact(unit.session, contact_id, on or today, today, joins_id)

    def find_namesakes(self, name: str, excluded_id: int) -> tuple[Namesake, ...]:
        """Return the contacts with this name in organisations other than ``excluded_id``."""
        with self._store.read() as unit:
            return find_namesake_contacts(unit.session, name, excluded_id, self._today(unit))

    def change_firm(self, command: ChangeFirm) -> None:
        """Move a contact to another organisation.

        Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` for a stale record.
        """
        with self._store.write(N_("Changed organisation")) as unit:
            change_firm(unit, command, self._today(unit))

    def preview_death(self, contact_id: int, on: date | None = None) -> DepartureImpact:
        """List the roles that a contact's death on ``on`` (default: today) ends. Raises ``NotFoundError``."""
        with self._store.read() as unit:
            today = self._today(unit)
            return load_death_impact(unit.session, contact_id, on or today, today)

    def record_death(self, command: RecordDeath) -> None:
        """Record a contact's death and end all the roles that ``preview_death`` lists.

        Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` for a stale record.
        """
        with self._store.write() as unit:
            record_death(unit, command, self._today(unit))

    def become_contact(self, command: BecomeContact) -> None:
        """Make an existing person a contact of an organisation, optionally ending their membership.

        Raises ``ValidationError``, ``ContactChangeError``, or a ``UserError`` if they cannot resign.
        """
        with self._store.write() as unit:
            person = unit.get(Party, command.person_id)
            if person.kind is not PartyKind.PERSON:
                raise ContactChangeError(
                    N_("“{name}” is an organisation: only a person is a contact."), name=person.name
                )

            firm = add_person_as_contact(unit, person, command)
            unit.label(N_("{person} added to {name}"), person=person.name, name=firm.name)

            if command.resigns:
                membership = load_latest_membership(unit, person.id)
                reason = _("Contact of {name}", name=firm.name)
                today = self._today(unit)
                change_membership_state(
                    unit, membership, State.RESIGNED, command.since, decided_by="", reason=reason, today=today
                )


def _merge_duplicate_dues(unit: WriteUnit, command: MergeRecords) -> None:
    """Combine the activities of the two records, and keep one due for each season in which both have one."""
    ids = (command.kept_id, command.absorbed_id)
    end_dues_cancelled_on_other_record(unit, *ids)
    choices = [duplicate.pick_due_to_keep(command.staying) for duplicate in find_duplicate_dues(unit.session, *ids)]
    combine_activities(unit, *ids, [staying.id for staying, _other in choices])

    for staying, other in choices:
        merge_dues(unit, unit.get(Due, staying.id), unit.get(Due, other.id))
        unit.session.flush()


def _merge_shared_contacts(unit: WriteUnit, merge: PartyMerge, person_pairs: Sequence[tuple[int, int]]) -> None:
    """Merge each (kept, absorbed) pair of persons as part of ``merge``, filling only the fields that are empty."""
    on = merge.merged_on
    for kept_id, absorbed_id in person_pairs:
        if kept_id == absorbed_id:
            continue

        kept = load_member_detail(unit.session, kept_id, on)
        absorbed = load_member_detail(unit.session, absorbed_id, on)
        differing, _same = compare_fields(unit.session, on, kept, absorbed)
        contact_merge = PartyMerge(kept_id=kept_id, absorbed_id=absorbed_id, merged_on=on, within_id=merge.id)
        apply_merge(unit, unit.add(contact_merge), [field.key for field in differing if not field.kept.text])


def undo_merge(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """Undo a merge that issued a credit note by unmerging, because a credit note is never deleted."""
    unmerge_records(unit, values["merge_id"])


def _confirm_same_company(kept: Party, absorbed: Party) -> None:
    """Ask before merging two registered companies, since a takeover would lose the dues of one of them.

    Raises ``OperationCancelledError`` on a refusal.
    """
    numbers = {party.siret[:_SIREN_LENGTH] or party.ridet[:_RID_LENGTH] for party in (kept, absorbed)}
    if len(numbers - {""}) < 2:
        return

    question = ActionQuestion(
        title=_("Are “{name}” and “{other}” the same company?", name=kept.name, other=absorbed.name),
        text=_(
            "They have different registration numbers. If one took over the other, do not merge them: record the "
            "departure of the one that was taken over."
        ),
        proposed=_("Merge"),
        alternative=_("Do not merge"),
        highlights_alternative=True,
        needs_consent=True,
    )
    if chooses_alternative(question):
        raise OperationCancelledError
