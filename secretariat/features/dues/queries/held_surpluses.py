"""Load by how much held cheques exceed what they are to pay."""

from sqlalchemy.orm import Session

from secretariat.features.dues.rows.deposits import HeldSurplus
from secretariat.features.ledger.models import Credit, Split, Transaction
from secretariat.features.ledger.queries.conditions import is_held, select_splits
from secretariat.features.members.models import Party


def load_held_surpluses(session: Session) -> dict[int, HeldSurplus]:
    """Load by split id the parts of members' held cheques that will become credit once they are deposited."""
    query = (
        select_splits(Split.id, Party.name, Split.amount)
        .join(Credit, Credit.id == Split.receivable_id)
        .join(Party, Party.id == Transaction.party_id)
        .where(is_held(), Credit.payment_id > 0, Split.amount > 0)
        .order_by(Party.sort_key, Split.id)
    )
    return {split_id: HeldSurplus(name=name, amount=amount) for split_id, name, amount in session.execute(query)}
