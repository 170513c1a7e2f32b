"""Keep erased people out of the online payments that are imported after their erasure."""

from collections.abc import Iterator
from functools import cached_property

from sqlalchemy import select
from sqlalchemy.orm import Session

from secretariat.core.text_normalization import name_key
from secretariat.features.dues.queries.online_orders import OnlineOrder, load_orders
from secretariat.features.ledger.models import Receivable
from secretariat.features.members.models import Erasure, Party
from secretariat.features.members.rules.members import format_pseudonym
from secretariat.formats.statements.statement_types import OnlinePaymentDetails, StatementLine


class ErasedPayers:
    """Recognise an erased payer by her order, since nothing else is left of her."""

    def __init__(self, session: Session) -> None:
        self._session = session

    def hide(self, line: StatementLine) -> StatementLine:
        """Return a line with a pseudonym as payer if its order names an erased person and the payer is unknown."""
        if not self._pseudonyms or line.reference not in self._orders:
            return line

        names = list(filter(None, self._iter_names(self._orders[line.reference])))
        pseudonym = next((name for name in names if name in self._pseudonyms), None)
        payer_key = name_key(line.payer)
        if pseudonym is None or payer_key in map(name_key, names) or payer_key in self._party_keys:
            return line

        details = line.details or OnlinePaymentDetails()
        anonymous_details = OnlinePaymentDetails(receipt_number=details.receipt_number, paid_out_on=details.paid_out_on)
        text = line.text.replace(line.payer, pseudonym) if line.payer else line.text
        return line._replace(text=text, payer=pseudonym, email="", iban="", details=anonymous_details)

    def _iter_names(self, order: OnlineOrder) -> Iterator[str | None]:
        """Yield the names of those who paid an order, then of those whom it is for."""
        yield order.payer
        for payment in order.payments:
            yield from (payment.payer_name, payment.payer, self._party_names.get(payment.party_id or 0))
        for item in order.items:
            yield self._party_names.get(item.party_id or 0)
            yield self._guest_names.get(item.receivable_id or 0)

    @cached_property
    def _pseudonyms(self) -> set[str]:
        return set(map(format_pseudonym, self._session.scalars(select(Erasure.id))))

    @cached_property
    def _orders(self) -> dict[str, OnlineOrder]:
        return load_orders(self._session)

    @cached_property
    def _party_names(self) -> dict[int, str]:
        return {row.id: row.name for row in self._session.execute(select(Party.id, Party.name))}

    @cached_property
    def _party_keys(self) -> set[str]:
        return set(map(name_key, self._party_names.values()))

    @cached_property
    def _guest_names(self) -> dict[int, str]:
        query = select(Receivable.id, Receivable.counterparty).where(Receivable.counterparty != "")
        return {row.id: row.counterparty for row in self._session.execute(query)}
