"""List those who are known only because they paid for a member, so that they can be erased too."""

from collections.abc import Iterator

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.features.ledger.models import Transaction
from secretariat.features.members.models import Erasure, Party
from secretariat.features.members.rules.members import PartyKind, format_pseudonym
from secretariat.hookspecs.people import ExternalPerson


def iter_named_payers(session: Session) -> Iterator[ExternalPerson]:
    """Yield once per payment those who paid for a person, unless a guardian's record stands for them."""
    person_ids = select(Party.id).where(Party.kind == PartyKind.PERSON)
    query = select(Transaction.id, Transaction.payer_name, Transaction.paid_on).where(
        Transaction.payer_name != "",
        Transaction.party_id.in_(person_ids),
        Transaction.guardian_id.is_(None) | Transaction.guardian_id.not_in(person_ids),
    )
    if not (payments := session.execute(query).all()):
        return

    pseudonyms = set(map(format_pseudonym, session.scalars(select(Erasure.id))))
    for payment_id, name, paid_on in payments:
        if name not in pseudonyms:
            yield ExternalPerson(Transaction.__tablename__, payment_id, name, "", paid_on)
