"""Members: one method per action, and what their screens read."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from datetime import date

from secretariat.association.actions import reading
from secretariat.association.reads import statutes_on
from secretariat.association.rules import MeetingKind
from secretariat.base.formats import short_date
from secretariat.base.i18n import N_, _
from secretariat.members import reads
from secretariat.members.changes import states
from secretariat.members.changes.editing import edit_party, present_membership, set_headcount
from secretariat.members.changes.insertion import ADDED_BY_HAND, PROSPECT_ADDED, insert_members
from secretariat.members.changes.names import turn_party
from secretariat.members.commands import (
    AddMember,
    AdmitMembers,
    BulkChange,
    ChangeState,
    EditMember,
    NewMember,
    Readmit,
    SetHeadcount,
)
from secretariat.members.reads.coverage import load_member_coverage
from secretariat.members.reads.twins import survivors, told_apart, twins
from secretariat.members.records import Membership, MembershipState, Party
from secretariat.members.rows import AdmissionSummary, BulkSummary, MemberDetail, SimilarRow
from secretariat.members.rules import ENDED, NUMBER_SERIES, PartyKind, State, number_width, party_name
from secretariat.members.rules.coverage import MemberCoverage
from secretariat.members.rules.refusals import NotAdmitted, WrongState
from secretariat.members.service import admission, bulk
from secretariat.members.service.contacts import ContactActions
from secretariat.members.service.groups import GroupActions
from secretariat.members.service.lists import ListActions
from secretariat.members.service.own_fields import OwnFieldActions
from secretariat.members.service.removal import remove_parties
from secretariat.store.journal import counter
from secretariat.store.store import Store
from secretariat.store.units import ReadUnit, WriteUnit

_ARCHIVED = (N_("Member {name} archived"), N_("{count} members archived"))
_RESTORED = (N_("Member {name} brought back"), N_("{count} members brought back"))
_PERSON, _ORGANISATION = N_("“{name}” is now a person"), N_("“{name}” is now an organisation")
Tasks = Sequence[tuple[str, date | None]]
"""What is to be done, each with its day if it has one."""
_DELETED = (N_("Member {name} deleted"), N_("{count} members deleted"))


class MembersService(ContactActions, GroupActions, ListActions, OwnFieldActions):
    """Adds, edits and ends members, their contacts, categories, colleges and tags.

    ``cancel_dues`` lets go of what a party owes, for a reason, on a day; ``add_tasks`` gives it what is to do.
    """

    categories = reading(reads.categories)
    colleges = reading(reads.colleges)
    domains = reading(reads.domains)
    survivors = reading(survivors)
    twins = reading(twins)

    def __init__(
        self,
        store: Store,
        *,
        cancel_dues: Callable[[WriteUnit, int, date, str], None] = lambda *_given: None,
        add_tasks: Callable[[WriteUnit, int, Tasks], None] = lambda *_given: None,
    ) -> None:
        super().__init__(store)
        self._cancel_dues, self._add_tasks = cancel_dues, add_tasks

    def member(self, party_id: int, on: date | None = None) -> MemberDetail:
        """Everything of one member, with the roles held on a day (today)."""
        with self._store.read() as unit:
            return reads.member(unit.session, party_id, on or self._today(unit))

    def coverage(self) -> MemberCoverage:
        """Return the periods for which the list of members is complete."""
        with self._store.read() as unit:
            return load_member_coverage(unit.session, self._store.clock.now())

    def next_number(self) -> str:
        """The number that the next member would be given; nothing is taken."""
        with self._store.read() as unit:
            row = unit.session.query(counter.c.next).filter(counter.c.series == NUMBER_SERIES).first()
            number = reads.following_number(unit.session, row.next if row else 1)
            return str(number).zfill(number_width(reads.latest_numbers(unit.session)))

    def similar(
        self, name: str, postcode: str = "", siret: str = "", email: str = "", except_id: int | None = None
    ) -> tuple[SimilarRow, ...]:
        """Members that may be the one being typed, best first; nothing is forbidden by it."""
        with self._store.read() as unit:
            found = reads.similar(
                unit.session, name=name, postcode=postcode, siret=siret, email=email, except_id=except_id
            )
            apart = told_apart(unit.session) if found and except_id else set()
            return tuple(each for each in found if {each.party_id, except_id} not in apart)

    def add_member(self, command: AddMember, tasks: Tasks = ()) -> int:
        """Add a member with its first contacts; the party's id. Raises ``NumberTaken``, ``NoCategory``."""
        name = party_name(command.kind, command.name, command.first_name, command.last_name)
        with self._store.write(PROSPECT_ADDED if command.state is State.PROSPECT else ADDED_BY_HAND, name=name) as unit:
            if command.state is State.ACTIVE:
                self._refuse_undecided(unit, command.admitted_by and command.admitted_on)
            party_id = insert_members(unit, [command], self._today(unit))[0]
            if tasks:
                self._add_tasks(unit, party_id, tasks)
            return party_id

    def add_members_in_bulk(self, members: Sequence[NewMember]) -> list[int]:
        """Add many members, whose fields have been checked, as one step; the parties' ids in the order given."""
        with self._store.write(N_("{count} members added"), count=len(members)) as unit:
            return insert_members(unit, members, self._today(unit))

    def edit_member(self, command: EditMember, headcount: SetHeadcount | None = None, tasks: Tasks = ()) -> None:
        """Change the given fields, and the headcount in the same act. Raises ``StaleRecord``, ``NumberTaken``."""
        with self._store.write(N_("Member {name} changed"), name="") as unit:
            party = edit_party(unit, command)
            if headcount is not None:
                set_headcount(unit, party.id, headcount.count, headcount.counted_on)
            if tasks:
                self._add_tasks(unit, party.id, tasks)
            unit.label(N_("Member {name} changed"), name=party.name)

    def turn_member(self, party_id: int, version: int | None = None) -> None:
        """Make a person of an organisation, or an organisation of a person: lists often tell it wrong.

        Raises ``InUse``, ``StaleRecord``.
        """
        with self._store.write(N_("Member {name} changed"), name="") as unit:
            party = unit.edit(Party, party_id, version)
            turn_party(unit, party)
            is_person = party.kind is PartyKind.PERSON
            unit.label(_PERSON if is_person else _ORGANISATION, name=party.name)

    def set_headcount(self, command: SetHeadcount) -> None:
        """Record how many jobs an organisation represented on a day."""
        with self._store.write(N_("Headcount of {name} recorded"), name="") as unit:
            party = unit.get(Party, command.party_id)
            unit.label(N_("Headcount of {name} recorded"), name=party.name)
            set_headcount(unit, party.id, command.count, command.counted_on)

    def change_state(self, command: ChangeState) -> None:
        """Move the present membership to another state. Raises ``WrongState``, ``StaleRecord``."""
        with self._store.write(N_("State changed")) as unit:
            party = unit.get(Party, command.party_id)
            membership = present_membership(unit, command.party_id)
            unit.load(Membership, membership.id, command.version)
            unit.label(N_("{name}: state “{state}”"), name=party.name, state=_(command.state.label))
            if command.state is State.ACTIVE and membership.state in (State.PROSPECT, State.CANDIDATE):
                decided = command.decided_by or membership.admitted_by or membership.admitted_on
                self._refuse_undecided(unit, decided)
            today = self._today(unit)
            if command.since > today:
                unit.label(
                    N_("{name}: “{state}” from {day}; the state stays until then"),
                    name=party.name,
                    state=_(command.state.label),
                    day=short_date(command.since),
                )
            states.move_state(
                unit, membership, command.state, command.since, command.decided_by, command.reason, today=today
            )
            if command.cancels_dues and command.state in ENDED:
                self._cancel_dues(unit, party.id, today, command.reason or _(command.state.label))

    def begin_day(self) -> int:
        """Let the states recorded ahead take effect, those whose day has come; how many did."""
        return states.begin_day(self._store)

    def readmit(self, command: Readmit) -> int:
        """Open a new period for a member who left; the membership's id. Raises ``WrongState``, ``NotAdmitted``."""
        with self._store.write(N_("Member readmitted")) as unit:
            party = unit.get(Party, command.party_id)
            unit.label(N_("{name} readmitted"), name=party.name)
            if command.state is State.ACTIVE:
                self._refuse_undecided(unit, command.admitted_by or command.admitted_on)
            last = present_membership(unit, command.party_id)
            if last.state not in ENDED:
                raise WrongState(N_("“{name}” is still a member: change the state instead."), name=party.name)
            if last.left_on is not None and command.joined_on < last.left_on:
                raise WrongState(N_("A member comes back after having left: choose a later day."))
            party.is_archived = False
            admitted_on = command.admitted_on or (command.joined_on if command.admitted_by else None)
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
        """Put members away without erasing anything, or bring them back."""
        with self._store.write("") as unit:
            rows = [unit.load(Party, party_id) for party_id in party_ids]
            _label(unit, rows, _ARCHIVED if archived else _RESTORED)
            for row in rows:
                row.is_archived = archived

    def delete_members(self, party_ids: Sequence[int]) -> None:
        """Remove members and the persons whom only they knew. Raises ``InUse`` when dues or meetings name one."""
        with self._store.write("") as unit:
            rows = [unit.load(Party, party_id) for party_id in party_ids]
            _label(unit, rows, _DELETED)
            remove_parties(unit, rows)

    def describe_bulk(self, command: BulkChange) -> BulkSummary:
        """What a bulk change would do, field by field; nothing is changed."""
        with self._store.read() as unit:
            return bulk.describe(unit, command)

    def bulk_change(self, command: BulkChange) -> int:
        """Change many members in one step; how many really changed. Raises ``WrongState``, ``NotAdmitted``."""
        with self._store.write(N_("{count} members changed"), count=len(command.party_ids)) as unit:
            if command.state is State.ACTIVE and bulk.has_undecided(unit, command.party_ids):
                self._refuse_undecided(unit, command.decided_by)
            changed = bulk.apply(unit, command, self._today(unit))
            unit.label(N_("{count} members changed"), count=changed)
            return changed

    def describe_admission(self, command: AdmitMembers) -> AdmissionSummary:
        """What an admission of many would do; nothing is changed."""
        with self._store.read() as unit:
            return admission.describe(unit, command)

    def admit_members(self, command: AdmitMembers) -> int:
        """Admit many members by one decision, in one step; how many changed. Raises ``WrongState``."""
        with self._store.write("") as unit:
            assert command.admitted_on is not None
            self._refuse_future(unit, command.admitted_on)
            changed = admission.apply(unit, command, self._today(unit))
            if len(command.party_ids) == 1:
                unit.label(N_("{name} admitted"), name=unit.get(Party, command.party_ids[0]).name)
            else:
                unit.label(N_("{count} members admitted"), count=changed)
            return changed

    def _refuse_undecided(self, unit: ReadUnit, decision: object) -> None:
        """Where the statutes let the board admit, nobody becomes an active member without its decision."""
        statutes = statutes_on(unit.session, MeetingKind.ORDINARY, self._today(unit))
        if statutes.admissions_by_board and not decision:
            raise NotAdmitted(
                N_("The board decides admissions: say who admitted and when, or record a candidate until then.")
            )

    def _refuse_future(self, unit: ReadUnit, since: date) -> None:
        if since > self._today(unit):
            raise WrongState(N_("This day is still to come: record the admission on its day."))


def _label(unit: WriteUnit, rows: Sequence[Party], messages: tuple[str, str]) -> None:
    one, many = messages
    if len(rows) == 1:
        unit.label(one, name=rows[0].name)
    else:
        unit.label(many, count=len(rows))
