"""Find the adult who pays for a member: a cheque and a tax receipt bear the guardian's name, not the child's."""

from collections.abc import Collection
from datetime import date
from typing import NamedTuple

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.name_comparison import is_same_name
from secretariat.db.statement_cache import alias
from secretariat.features.members.models import Guardianship, Party
from secretariat.features.members.rules.age import is_adult
from secretariat.features.members.rules.members import PartyKind


class PayingAdult(NamedTuple):
    party_id: int
    name: str


class NamedPayer(NamedTuple):
    """Hold who paid for a member. The member herself has no ``name``.

    A guardian has a ``party_id``. So has a member who was named as her own payer, unless she is known to be an adult.
    """

    party_id: int | None
    name: str


class PayingAdults:
    """Load, in one query, who pays for the children among ``party_ids``, by default for all children."""

    def __init__(self, session: Session, party_ids: Collection[int] | None = None) -> None:
        self._session = session
        guardian = alias(Party, "guardian")
        query = (
            select(Party.id, Party.born_on, guardian.id, guardian.name)
            .join(Guardianship, Guardianship.minor_id == Party.id)
            .join(guardian, guardian.id == Guardianship.guardian_id)
        )
        if party_ids is not None:
            query = query.where(Party.id.in_(party_ids))
        self._by_child: dict[int | None, tuple[date | None, PayingAdult]] = {
            child_id: (born_on, PayingAdult(guardian_id, name))
            for child_id, born_on, guardian_id, name in session.execute(query)
        }

    def find(self, party_id: int | None, paid_on: date) -> PayingAdult | None:
        """Return the guardian of a party who is a child on a date, or None for one who pays in their own name."""
        if party_id not in self._by_child:
            return None
        born_on, guardian = self._by_child[party_id]
        return None if is_adult(born_on, paid_on) else guardian

    def identify_payer(self, party_id: int | None, paid_on: date, typed_name: str = "") -> NamedPayer:
        """Return the payer to store with a party's payment: the name typed, by default that of a child's guardian."""
        guardian = self.find(party_id, paid_on)
        if guardian is not None and (not typed_name or is_same_name(typed_name, guardian.name)):
            return NamedPayer(*guardian)

        party = self._session.get(Party, party_id) if party_id and typed_name else None
        if party is None:
            return NamedPayer(None, "")
        if not is_same_name(typed_name, party.name):
            return NamedPayer(None, typed_name)

        # Without her id, this would look like money for which nobody was named, and would go to her guardian.
        may_be_child = party.kind is PartyKind.PERSON and not is_adult(party.born_on, paid_on)
        return NamedPayer(party.id if may_be_child else None, "")

    def find_donor(self, party_id: int | None, on: date, payer_name: str, guardian_id: int | None) -> NamedPayer | None:
        """Return who gave for a party, from the payer stored with the gift; None if the party gave."""
        guardian = self.find(party_id, on)
        if guardian_id is not None and guardian_id == party_id:
            born_on, _guardian = self._by_child.get(party_id, (None, None))
            return NamedPayer(*guardian) if guardian is not None and born_on is not None else None

        # A child gets no tax receipt, so a guardian named afterwards counts if nobody else was.
        if guardian is not None and (not payer_name or guardian.party_id == guardian_id):
            return NamedPayer(*guardian)

        if guardian_id is not None and (former := self._session.get(Party, guardian_id)) is not None:
            return NamedPayer(former.id, former.name)
        return NamedPayer(None, payer_name) if payer_name else None

    def group_children(self, paid_on: date) -> dict[int, list[int]]:
        """Return the ids of those who are children on a date, by the id of their guardian."""
        children: dict[int, list[int]] = {}
        for child_id in filter(None, self._by_child):
            if guardian := self.find(child_id, paid_on):
                children.setdefault(guardian.party_id, []).append(child_id)
        return children
