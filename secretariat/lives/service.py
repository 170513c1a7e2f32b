"""Merging, separating and changing firm: one method per action, and what is shown before each."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from datetime import date
from typing import Any

from sqlalchemy import select

from secretariat.association.actions import Actions, reading
from secretariat.base.i18n import N_, _
from secretariat.dues.records import Due, Invoice
from secretariat.lives import reads
from secretariat.lives.changes import moving
from secretariat.lives.changes.absorbing import absorb
from secretariat.lives.changes.deaths import GivePlaces, record_death
from secretariat.lives.changes.separating import separate
from secretariat.lives.commands import BecomeContact, ChangeFirm, Merge, RecordDeath
from secretariat.lives.reads import departures, following, separation
from secretariat.lives.reads.deaths import bereavement
from secretariat.lives.reads.points import points
from secretariat.lives.rows import Comparison, Departure, Namesake
from secretariat.lives.rules import CannotMerge, CannotMove
from secretariat.members import reads as members
from secretariat.members.changes.editing import present_membership
from secretariat.members.changes.states import move_state
from secretariat.members.records import NotTwins, Party, PartyMerge
from secretariat.members.rules import PartyKind, State
from secretariat.store.store import Store
from secretariat.store.units import WriteUnit

SEPARATION = "separation"
"""The counter-entry that undoes a merge which issued a credit note."""


class LivesService(Actions):
    """``join_dues`` cancels the second of two dues of one year on a day; ``add_item`` puts an item on an agenda;
    ``give_places`` gives those that are free at an event to the people who wait.
    """

    merges = reading(reads.merges)
    numbered = reading(reads.numbered)
    separation = reading(separation.separation)

    def __init__(
        self,
        store: Store,
        *,
        join_dues: Callable[[WriteUnit, Due, Due, date], None],
        add_item: moving.AddItem,
        give_places: GivePlaces,
    ) -> None:
        super().__init__(store)
        self._join_dues, self._add_item, self._give_places = join_dues, add_item, give_places

    def compare(self, one_id: int, other_id: int, *, kept_id: int | None = None) -> Comparison:
        """Two records side by side; the older membership is kept unless ``kept_id`` says which. Nothing is changed.

        Raises ``CannotMerge``, ``OtherKinds``, ``NotFound``.
        """
        with self._store.read() as unit:
            today = self._today(unit)
            both = reads.pair(unit.session, one_id, other_id, today)
            order = sorted(both, key=lambda each: (not each.memberships, each.id != kept_id, reads.seniority(each)))
            return following.comparison(unit.session, order[0], order[1], today, self._store.clock.now())

    def merge(self, command: Merge) -> int:
        """Make one record of two, with all that follows; the id of the merge.

        Raises ``CannotMerge``, ``OtherKinds``, ``StaleRecord``, ``NotFound``.
        """
        with self._store.write(N_("Records merged")) as unit:
            session, today, ids = unit.session, self._today(unit), (command.kept_id, command.absorbed_id)
            session.execute(select(Party.id).where(Party.id.in_(ids)).order_by(Party.id).with_for_update())
            kept, absorbed = reads.pair(session, *ids, today)
            for id_, version in zip(ids, command.versions, strict=True):
                unit.load(Party, id_, version)
            if absorbed.memberships and not kept.memberships:
                raise CannotMerge(N_("Only “{name}” is a member: keep that record."), name=absorbed.name)
            people = reads.shared_people(session, kept, absorbed, today)
            shared = [(one.person_id, other.person_id) for one, other in people]
            if refusal := following.obstacle(session, [*ids, *(each for both in shared for each in both)]):
                raise refusal
            differing = points(session, kept, absorbed)[0]
            merge = unit.add(PartyMerge(kept_id=kept.id, absorbed_id=absorbed.id, merged_on=today))
            for double in following.doubles(session, *ids):
                staying, other = (unit.get(Due, each.id) for each in double.ordered(command.staying))
                self._join_dues(unit, staying, other, today)
                session.flush()
            for one_id, other_id in (both for both in shared if both[0] != both[1]):
                blanks = points(session, *(members.member(session, each, today) for each in (one_id, other_id)))[0]
                within = PartyMerge(kept_id=one_id, absorbed_id=other_id, merged_on=today, within_id=merge.id)
                absorb(unit, unit.add(within), [each.key for each in blanks if not each.kept.text])
            sources = {each.key: command.sources.get(each.key, each.source) for each in differing}
            absorb(unit, merge, [key for key, source in sources.items() if source == absorbed.id])
            unit.label(N_("{name}: two records joined"), name=unit.get(Party, kept.id).name)
            if any(each.table == Invoice.__tablename__ and each.operation == "insert" for each in unit.images):
                unit.countered_by(SEPARATION, merge_id=merge.id)
            return merge.id

    def separate(self, merge_id: int) -> None:
        """Bring an absorbed record back with what was its own. Raises ``CannotSeparate``, ``NotFound``."""
        with self._store.write(N_("Records separated")) as unit:
            name, kept = separate(unit, merge_id)
            unit.label(N_("{name} separated from {kept}"), name=name, kept=kept)

    def tell_apart(self, one_id: int, other_id: int) -> None:
        """Remember that two records which look alike are two: they are never proposed again."""
        with self._store.write("") as unit:
            one, other = (unit.get(Party, each) for each in sorted((one_id, other_id)))
            if one is other:
                raise CannotMerge(N_("This is one and the same record: choose another one."))
            unit.label(N_("“{name}” and “{other}” remain two records"), name=one.name, other=other.name)
            if unit.session.query(NotTwins).filter_by(one_id=one.id, other_id=other.id).first() is None:
                unit.add(NotTwins(one_id=one.id, other_id=other.id))

    def departure(self, contact_id: int, on: date | None = None, joins_id: int | None = None) -> Departure:
        """What is to be settled when a contact goes to another organisation on a day (today). Raises ``NotFound``."""
        with self._store.read() as unit:
            today = self._today(unit)
            return departures.departure(unit.session, contact_id, on or today, today, joins_id)

    def namesakes(self, name: str, but_id: int) -> tuple[Namesake, ...]:
        """The contacts who bear a name in other organisations than one."""
        with self._store.read() as unit:
            return departures.namesakes(unit.session, name, but_id, self._today(unit))

    def change_firm(self, command: ChangeFirm) -> None:
        """Let a person leave an organisation for another. Raises ``Invalid``, ``CannotMove``, ``StaleRecord``."""
        with self._store.write(N_("Changed organisation")) as unit:
            moving.change_firm(unit, command, self._today(unit), self._add_item)

    def bereavement(self, contact_id: int, on: date | None = None) -> Departure:
        """What is to be settled when the person of a contact died on a day (today). Raises ``NotFound``."""
        with self._store.read() as unit:
            today = self._today(unit)
            return bereavement(unit.session, contact_id, on or today, today)

    def record_death(self, command: RecordDeath) -> None:
        """End all that :meth:`bereavement` lists. Raises ``Invalid``, ``CannotMove``, ``StaleRecord``."""
        with self._store.write("") as unit:
            record_death(unit, command, self._today(unit), self._add_item, self._give_places)

    def become_contact(self, command: BecomeContact) -> None:
        """Tie a person who has a record to an organisation. Raises ``Invalid``, ``WrongState``, ``CannotMove``."""
        with self._store.write("") as unit:
            person = unit.get(Party, command.person_id)
            if person.kind is not PartyKind.PERSON:
                raise CannotMove(N_("“{name}” is an organisation: only a person is a contact."), name=person.name)
            firm = moving.join(unit, person, command)
            unit.label(N_("{person} added to {name}"), person=person.name, name=firm.name)
            if command.resigns:
                membership, reason = present_membership(unit, person.id), _("Contact of {name}", name=firm.name)
                move_state(unit, membership, State.RESIGNED, command.since, "", reason, today=self._today(unit))


def undo_merge(unit: WriteUnit, values: Mapping[str, Any]) -> None:
    """A credit note is never erased: the merge that issued one is undone by separating."""
    separate(unit, values["merge_id"])
