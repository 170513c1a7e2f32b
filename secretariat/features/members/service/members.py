"""Provide the members service: one method per user action, and the queries of the member screens."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import N_, _
from secretariat.core.locale_formatting import format_short_date
from secretariat.db.change_journal import counter
from secretariat.db.unit_of_work import ReadUnit, WriteUnit
from secretariat.features.association.base_service import query_method, today_query_method
from secretariat.features.association.queries import load_statutes_on
from secretariat.features.association.rules import MeetingKind
from secretariat.features.members.commands import (
    AddMember,
    AdmitMembers,
    BulkChange,
    ChangeState,
    CorrectDeparture,
    EditMember,
    NewMemberData,
    Readmit,
    SetHeadcount,
)
from secretariat.features.members.hookspecs import ADD_TASKS, ENROL_NEW_MEMBER
from secretariat.features.members.models import Membership, MembershipState, Party
from secretariat.features.members.mutations import membership_states
from secretariat.features.members.mutations.bulk_insert import (
    ADDED_BY_HAND,
    PROSPECT_ADDED,
    insert_members,
    make_person_member,
)
from secretariat.features.members.mutations.change_dates import ask_change_dates
from secretariat.features.members.mutations.edit_member import (
    edit_parties,
    load_latest_membership,
    set_size,
    toggle_party_kind,
)
from secretariat.features.members.mutations.family_ties import link_relatives
from secretariat.features.members.mutations.guardians import find_joining_guardian
from secretariat.features.members.mutations.household_moves import load_home, move_household
from secretariat.features.members.mutations.party_names import tidy_person_name
from secretariat.features.members.queries.addressees import load_addressees
from secretariat.features.members.queries.categories import load_categories, load_colleges, load_domains
from secretariat.features.members.queries.company_groups import (
    load_group_names,
    load_outside_groups,
)
from secretariat.features.members.queries.dues_options import (
    load_class_names,
    load_current_discounts,
)
from secretariat.features.members.queries.duplicates import find_duplicate_members, load_non_duplicate_pairs
from secretariat.features.members.queries.member_detail import load_member_detail
from secretariat.features.members.queries.member_numbers import compute_next_member_number, load_latest_numbers
from secretariat.features.members.queries.members import load_current_memberships
from secretariat.features.members.queries.membership_history_completeness import load_member_coverage
from secretariat.features.members.queries.merges import load_merge_survivors
from secretariat.features.members.queries.payers import load_payer_rows
from secretariat.features.members.queries.proper_names import load_proper_names
from secretariat.features.members.queries.readers import load_active_reader_ids
from secretariat.features.members.queries.season_members import load_members_on
from secretariat.features.members.queries.similar_members import find_similar_members
from secretariat.features.members.rows import AdmissionSummary, BulkSummary, MemberAddressee, MemberDetail, SimilarRow
from secretariat.features.members.rules.company_groups import GroupNameIndex
from secretariat.features.members.rules.errors import NotAdmittedError, WrongStateError
from secretariat.features.members.rules.members import (
    AWAITING_ADMISSION,
    ENDED,
    NUMBER_SERIES,
    PartyKind,
    State,
    compute_number_width,
    format_party_name,
)
from secretariat.features.members.rules.membership_history_completeness import MembershipHistoryCoverage
from secretariat.features.members.service import admissions, bulk_changes
from secretariat.features.members.service.categories import CategoryAndCollegeActions
from secretariat.features.members.service.contacts import ContactActions
from secretariat.features.members.service.custom_fields import CustomFieldActions
from secretariat.features.members.service.deletion import remove_parties
from secretariat.features.members.service.households import HouseholdActions
from secretariat.features.members.service.saved_lists import SavedListActions

Tasks = Sequence[tuple[str, date | None]]
"""Tasks as ``(text, due date or None)``."""

# Journal messages, as (for one member, for several).
_ARCHIVED = (N_("Member {name} archived"), N_("{count} members archived"))
_RESTORED = (N_("Member {name} unarchived"), N_("{count} members unarchived"))
_DELETED = (N_("Member {name} deleted"), N_("{count} members deleted"))


class MembersService(ContactActions, HouseholdActions, CategoryAndCollegeActions, SavedListActions, CustomFieldActions):
    """Add, edit and end members, their contacts, categories, colleges and domains of competence."""

    current_memberships = query_method(load_current_memberships)
    categories = query_method(load_categories)
    colleges = query_method(load_colleges)
    outside_groups = query_method(load_outside_groups)
    domains = query_method(load_domains)
    class_names = query_method(load_class_names)
    picker_rows = today_query_method(load_payer_rows)
    active_ids = today_query_method(load_active_reader_ids)
    survivors = query_method(load_merge_survivors)
    proper_names = query_method(load_proper_names)
    duplicates = query_method(find_duplicate_members)

    def member(self, party_id: int, on: date | None = None) -> MemberDetail:
        """Return a member's full record, with contact roles as of ``on`` (default: today). Raises ``NotFoundError``."""
        with self._store.read() as unit:
            return load_member_detail(unit.session, party_id, on or self._today(unit))

    def addressees(self, party_ids: Sequence[int]) -> dict[int, MemberAddressee]:
        """Return the name and addresses to which each of these members' mail goes today, by party id."""
        with self._store.read() as unit:
            return load_addressees(unit.session, self._today(unit), party_ids=party_ids, with_non_members=True)

    def taken_activities(self) -> dict[int, str]:
        """Return the names by id of the classes that somebody takes today, or would renew with."""
        with self._store.read() as unit:
            names = load_class_names(unit.session)
            members = load_members_on(unit.session, self._today(unit)) if names else {}
        taken_ids = {id_ for member in members.values() for id_ in member.activity_ids}
        return {id_: name for id_, name in names.items() if id_ in taken_ids}

    def has_discounts(self) -> bool:
        """Return whether any member has a discount that is not over."""
        with self._store.read() as unit:
            return bool(load_current_discounts(unit.session, self._today(unit)))

    def coverage(self) -> MembershipHistoryCoverage:
        """Return the periods for which the list of members is complete."""
        with self._store.read() as unit:
            return load_member_coverage(unit.session, self._store.clock.now())

    def next_number(self) -> str:
        """Return the number that the next member would get, without reserving it."""
        with self._store.read() as unit:
            row = unit.session.query(counter.c.next).filter(counter.c.series == NUMBER_SERIES).first()
            number = compute_next_member_number(unit.session, row.next if row else 1)
            return str(number).zfill(compute_number_width(load_latest_numbers(unit.session)))

    def find_similar(
        self, name: str, postcode: str = "", siret: str = "", email: str = "", except_id: int | None = None
    ) -> tuple[SimilarRow, ...]:
        """Return existing members that may duplicate the one being entered, best match first. Advisory only."""
        with self._store.read() as unit:
            matches = find_similar_members(
                unit.session, name=name, postcode=postcode, siret=siret, email=email, except_id=except_id
            )
            distinct_pairs = load_non_duplicate_pairs(unit.session) if matches and except_id else set()
            return tuple(match for match in matches if {match.party_id, except_id} not in distinct_pairs)

    def group_names(self) -> GroupNameIndex:
        """Return the index that recognises a typed parent company or group."""
        with self._store.read() as unit:
            index, _ids = load_group_names(unit.session)
            return index

    def add_member(self, command: NewMemberData, tasks: Tasks = ()) -> int:
        """Add a member with its contacts and return the party id.

        Raises ``NumberTakenError``, ``NoCategoryError``, ``NotAdmittedError`` or ``TwoRepresentativesError``.
        """
        name = format_party_name(command.kind, command.name, command.first_name, command.last_name)
        with self._store.write(PROSPECT_ADDED if command.state is State.PROSPECT else ADDED_BY_HAND, name=name) as unit:
            if command.state is State.ACTIVE:
                self._check_admission_decided(unit, bool(command.admitted_by and command.admitted_on))

            party_id = _insert_member(unit, command, self._today(unit))
            if isinstance(command, AddMember):
                link_relatives(unit, party_id, command)
            _add_tasks(unit, party_id, tasks)

            if isinstance(command, AddMember) and command.season_year is not None:
                for enrol in ENROL_NEW_MEMBER.all():
                    enrol(unit, party_id, command.season_year, command.amount)
            return party_id

    def add_members_in_bulk(self, members: Sequence[NewMemberData]) -> list[int]:
        """Add already validated members in one step, and return their party ids in the same order.

        Raises ``NumberTakenError``, ``NoCategoryError`` or ``TwoRepresentativesError``.
        """
        with self._store.write(N_("{count} members added"), count=len(members)) as unit:
            return insert_members(unit, members, self._today(unit))

    def edit_member(self, command: EditMember, sizes: Sequence[SetHeadcount] = (), tasks: Tasks = ()) -> None:
        """Change the given fields of a member, and optionally its headcount and turnover, in one step.

        Raises ``NumberTakenError``, or ``UserError`` if the record changed meanwhile.
        """
        with self._store.write(N_("Member {name} changed"), name="") as unit:
            old_home = load_home(unit, command.party_id, self._today(unit))
            (party,) = edit_parties(unit, [command])

            link_relatives(unit, party.id, command)
            if party.kind is PartyKind.PERSON:
                move_household(unit, party, old_home, self._today(unit))

            for size in sizes:
                set_size(unit, party.id, size.measure, size.count, size.counted_on)
            _add_tasks(unit, party.id, tasks)
            dates = ask_change_dates(unit, party, self._today(unit))
            unit.label(N_("Member {name} changed"), name=party.name, **dates)

    def toggle_member_kind(self, party_id: int, version: int | None = None) -> None:
        """Convert an organisation to a person or the reverse, since imported lists often get this wrong.

        Raises ``InUseError``, or ``UserError`` if the record changed meanwhile.
        """
        with self._store.write(N_("Member {name} changed"), name="") as unit:
            party = unit.edit(Party, party_id, version)
            toggle_party_kind(unit, party)
            if party.kind is PartyKind.PERSON:
                unit.label(N_("“{name}” is now a person"), name=party.name)
            else:
                unit.label(N_("“{name}” is now an organisation"), name=party.name)

    def set_headcount(self, command: SetHeadcount) -> None:
        """Record an organisation's headcount or turnover on a date."""
        with self._store.write(N_("Headcount of {name} recorded"), name="") as unit:
            party = unit.get(Party, command.party_id)
            message = command.measure.pick(N_("Headcount of {name} recorded"), N_("Turnover of {name} recorded"))
            unit.label(message, name=party.name)
            set_size(unit, party.id, command.measure, command.count, command.counted_on)

    def change_state(self, *commands: ChangeState) -> None:
        """Move the current memberships of one or several parties to another state, in one step.

        Raises ``WrongStateError``, ``NotAdmittedError``, or ``UserError`` if a record changed meanwhile.
        """
        with self._store.write(N_("State changed")) as unit:
            for command in commands:
                self._change_state(unit, command)
            if len(commands) > 1 and all(command.state in ENDED for command in commands):
                unit.label(N_("Departure of {count} members recorded"), count=len(commands))
            elif len(commands) > 1:
                unit.label(N_("{count} members changed"), count=len(commands))

    def _change_state(self, unit: WriteUnit, command: ChangeState) -> None:
        party = unit.get(Party, command.party_id)
        membership = load_latest_membership(unit, command.party_id)
        unit.load(Membership, membership.id, command.version)
        unit.label(N_("{name}: state “{state}”"), name=party.name, state=_(command.state.label))

        if command.state is State.ACTIVE and membership.state in AWAITING_ADMISSION:
            is_decided = bool(command.decided_by or membership.admitted_by or membership.admitted_on)
            self._check_admission_decided(unit, is_decided)

        today = self._today(unit)
        if command.since > today:
            unit.label(
                N_("{name} will have the status “{state}” from {day}"),
                name=party.name,
                state=_(command.state.label),
                day=format_short_date(command.since),
            )
        membership_states.change_membership_state(
            unit, membership, command.state, command.since, command.decided_by, command.reason, today=today
        )

    def apply_scheduled_states(self) -> int:
        """Apply the scheduled membership state changes whose date has come, and return their number."""
        return membership_states.apply_scheduled_states(self._store)

    def correct_departure(self, command: CorrectDeparture) -> None:
        """Move or remove a departure that was recorded by mistake. Raises ``WrongStateError``."""
        with self._store.write(N_("Departure of {name} corrected"), name="") as unit:
            party = unit.get(Party, command.party_id)
            unit.label(N_("Departure of {name} corrected"), name=party.name)

            membership = load_latest_membership(unit, party.id)
            membership_states.correct_departure(unit, membership, command.left_on, today=self._today(unit))
            if membership.state not in ENDED:
                party.is_archived = False

    def readmit(self, command: Readmit) -> int:
        """Open a new membership for a member who left, and return its id.

        Raises ``WrongStateError`` or ``NotAdmittedError``.
        """
        with self._store.write(N_("Member readmitted")) as unit:
            party = unit.get(Party, command.party_id)
            unit.label(N_("{name} readmitted"), name=party.name)
            if command.state is State.ACTIVE:
                self._check_admission_decided(unit, bool(command.admitted_by or command.admitted_on))

            last = load_latest_membership(unit, command.party_id)
            if last.state not in ENDED:
                raise WrongStateError(
                    N_("“{name}” is still a member. Use “Departure or change of status” instead."), name=party.name
                )
            if last.left_on is not None and command.joined_on < last.left_on:
                raise WrongStateError(N_("The return date must be after the leaving date."))

            party.is_archived = False
            admitted_on = command.admitted_on
            if admitted_on is None and command.admitted_by:
                admitted_on = command.joined_on
            membership = unit.save(
                Membership, None, command, number=last.number, admitted_on=admitted_on, state_since=command.joined_on
            )
            unit.add(
                MembershipState(
                    membership_id=membership.id,
                    state=command.state,
                    since=command.joined_on,
                    decided_by=command.admitted_by,
                )
            )
            return membership.id

    def archive_members(self, party_ids: Sequence[int], *, archived: bool = True) -> None:
        """Archive members without deleting anything, or restore them if ``archived`` is false."""
        with self._store.write() as unit:
            rows = [unit.load(Party, party_id) for party_id in party_ids]
            _set_journal_label(unit, rows, _ARCHIVED if archived else _RESTORED)
            today = self._today(unit)
            for row in rows:
                if archived and not row.is_archived:
                    row.archived_on = today
                row.is_archived = archived

    def tidy_names(self, party_ids: Sequence[int]) -> None:
        """Correct, in one step, the names of persons that are written in capitals or in lower case."""
        with self._store.write(N_("Capitals of names tidied")) as unit:
            for party_id in party_ids:
                tidy_person_name(unit, unit.load(Party, party_id))

    def delete_members(self, party_ids: Sequence[int]) -> None:
        """Delete members and the persons who were only their contacts.

        Raises ``InUseError`` if dues or meetings reference one of them.
        """
        with self._store.write() as unit:
            rows = [unit.load(Party, party_id) for party_id in party_ids]
            _set_journal_label(unit, rows, _DELETED)
            remove_parties(unit, rows)

    def preview_bulk_change(self, command: BulkChange) -> BulkSummary:
        """Summarize, field by field, the effect of a bulk change without applying it."""
        with self._store.read() as unit:
            return bulk_changes.summarize_bulk_change(unit, command)

    def bulk_change(self, command: BulkChange) -> int:
        """Change many members in one step and return how many actually changed."""
        with self._store.write(N_("{count} members changed"), count=len(command.party_ids)) as unit:
            changed = bulk_changes.apply_bulk_change(unit, command)

            if len(command.party_ids) == 1:
                unit.label(N_("Member {name} changed"), name=unit.get(Party, command.party_ids[0]).name)
            else:
                unit.label(N_("{count} members changed"), count=changed)
            return changed

    def preview_admission(self, command: AdmitMembers) -> AdmissionSummary:
        """Summarize the effect of admitting several members without applying it."""
        with self._store.read() as unit:
            return admissions.summarize_admission(unit, command)

    def admit_members(self, command: AdmitMembers) -> int:
        """Admit several members by one decision and return how many changed. Raises ``WrongStateError``."""
        with self._store.write() as unit:
            assert command.admitted_on is not None  # the command requires it
            self._check_not_future(unit, command.admitted_on)
            changed = admissions.apply_admission(unit, command, self._today(unit))
            if len(command.party_ids) == 1:
                unit.label(N_("{name} admitted"), name=unit.get(Party, command.party_ids[0]).name)
            else:
                unit.label(N_("{count} members admitted"), count=changed)
            return changed

    def _check_admission_decided(self, unit: ReadUnit, is_decided: bool) -> None:
        """Raise ``NotAdmittedError`` if the statutes require a board decision and there is none."""
        statutes = load_statutes_on(unit.session, MeetingKind.ORDINARY, self._today(unit))
        if statutes.admissions_by_board and not is_decided:
            raise NotAdmittedError(
                N_(
                    "Under your statutes, the board approves admissions. Fill in “Admitted by” and “Admitted on”,"
                    " or choose the status “Candidate”."
                )
            )

    def _check_not_future(self, unit: ReadUnit, since: date) -> None:
        if since > self._today(unit):
            raise WrongStateError(N_("This date is in the future. Record the admission once it is decided."))


def _insert_member(unit: WriteUnit, member: NewMemberData, today: date) -> int:
    """Insert a member and return the party id. A parent who joins keeps the record that she had as a guardian."""
    if isinstance(member, AddMember):
        guardian = find_joining_guardian(unit, member, today)  # may ask the user
        if guardian is not None:
            return make_person_member(unit, guardian, member, today)
    return insert_members(unit, [member], today)[0]


def _add_tasks(unit: WriteUnit, party_id: int, tasks: Tasks) -> None:
    if tasks:
        for add_tasks in ADD_TASKS.all():
            add_tasks(unit, party_id, tasks)


def _set_journal_label(unit: WriteUnit, rows: Sequence[Party], messages: tuple[str, str]) -> None:
    singular, plural = messages
    if len(rows) == 1:
        unit.label(singular, name=rows[0].name)
    else:
        unit.label(plural, count=len(rows))
