"""Work out the amounts that the form of an enrolment shows, before and after its change."""

from collections.abc import Collection

from sqlalchemy import func, select

from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_today
from secretariat.features.dues.models import Due, Enrolment
from secretariat.features.dues.queries.due_states import DueState, load_due_states
from secretariat.features.dues.queries.enrolment_plan import plan_enrolments
from secretariat.features.dues.queries.held_surpluses import load_held_surpluses
from secretariat.features.dues.queries.household_dues import load_related_ids
from secretariat.features.dues.queries.season_prices import load_season_terms
from secretariat.features.dues.rows.deposits import HeldSurplus
from secretariat.features.dues.rows.enrolment_form import EnrolmentQuote
from secretariat.features.ledger.models import Split
from secretariat.features.ledger.queries.allocations import load_allocations
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.members.queries.season_members import narrow_to_parties


class DuesSnapshot:
    """Remember the dues of some members and of their households, to tell afterwards what changed."""

    def __init__(self, unit: WriteUnit, year: int, party_ids: Collection[int]) -> None:
        self._unit = unit
        self._year = year
        self._party_ids = set(party_ids)
        self._related_ids = load_related_ids(unit.session, year, party_ids)
        self._last_enrolment_id = unit.session.scalar(select(func.max(Enrolment.id))) or 0
        self._states = self._load_states()
        self._received = load_allocations(unit.session, Split.receivable_id.in_(self._states))
        self._totals = {due_id: state.total for due_id, state in self._states.items()}
        self._held_surpluses = load_held_surpluses(unit.session)

    def load_quote(self) -> EnrolmentQuote:
        """Compare the dues that the members had or have now."""
        states = self._load_states()
        due_ids = set()
        sharer_ids: set[int] = set()
        for due_id, state in (*self._states.items(), *states.items()):
            enrollee_ids = {member.party_id for member in state.enrollees}
            if enrollee_ids & self._party_ids or due_id not in self._states:
                due_ids.add(due_id)
                sharer_ids |= enrollee_ids

        former_ids = due_ids & self._states.keys()
        invoiced_ids = {
            id_ for id_, state in states.items() if state.is_invoiced and state.total == self._totals.get(id_)
        }
        kept = [states[due_id] for due_id in due_ids & states.keys()]

        # A relative's due follows through the family discount.
        others = [states[due_id] for due_id in sorted(states.keys() - due_ids)]
        followers = [state for state in others if state.enrollees and state.total != self._totals[state.due.id]]

        return EnrolmentQuote(
            before=sum((self._totals[due_id] for due_id in former_ids), ZERO),
            after=sum((state.total for state in kept), ZERO),
            amounts={state.due.party_id: state.total for state in kept},
            holder_ids={member.party_id: state.due.party_id for state in kept for member in state.enrollees},
            family_reduction=sum((member.family_reduction for state in kept for member in state.enrollees), ZERO),
            relative_amounts={state.enrollees[0].name: state.total for state in followers},
            received=sum((part.amount for part in self._received if part.receivable_id in former_ids), ZERO),
            held_surpluses=self._load_new_held_surpluses(),
            is_protected=any(self._states[due_id].is_protected for due_id in former_ids),
            is_shared=bool(sharer_ids - self._party_ids),
            needs_credit_note=any(self._states[due_id].is_invoiced for due_id in former_ids - invoiced_ids),
        )

    def _load_new_held_surpluses(self) -> tuple[HeldSurplus, ...]:
        surpluses = load_held_surpluses(self._unit.session)
        return tuple(surplus for id_, surplus in surpluses.items() if surplus != self._held_surpluses.get(id_))

    def _load_states(self) -> dict[int, DueState]:
        is_related = narrow_to_parties(Enrolment.party_id, self._related_ids)
        # A renewal for a member's own rolling year may belong to the previous season.
        is_concerned = (Enrolment.year == self._year) | (Enrolment.id > self._last_enrolment_id)
        due_ids = select(Enrolment.due_id).where(is_concerned, is_related).correlate(None)
        return load_due_states(self._unit.session, load_today(self._unit), Due.id.in_(due_ids))


def quote_unenrolled(unit: WriteUnit, party_ids: Collection[int], year: int) -> EnrolmentQuote:
    """Return what members would be asked once they are enrolled."""
    terms = load_season_terms(unit.session, load_today(unit), year)
    plan = plan_enrolments(unit.session, terms, party_ids, with_household=False, with_cancelled=True)
    return EnrolmentQuote(
        after=plan.build_preview().total,
        family_reduction=sum((due.family_reduction for due in plan.dues), ZERO),
        has_price=bool(plan.by_party),
    )
