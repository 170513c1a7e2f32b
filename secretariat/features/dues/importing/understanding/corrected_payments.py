"""Find the listed money that may be an imported payment which was since corrected in the program."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from secretariat.features.dues.importing.understanding.claims import ListedAccount, ListedClaim
from secretariat.features.dues.importing.understanding.listed_ledger import ListedLedger
from secretariat.features.dues.importing.understanding.recorded_payments import (
    CorrectedPayment,
    RecordedPayment,
    is_other_transaction,
)
from secretariat.features.ledger.rules.kinds import ZERO
from secretariat.features.member_import.list_kinds import ListKind


def find_outdated_claims(
    account: ListedAccount, party_ids: Collection[int], ledger: ListedLedger, kind: ListKind
) -> dict[int, RecordedPayment]:
    """Return the claims that may ignore a correction, by their indexes, each with the payment as it is now."""
    corrections = ledger.list_corrections(party_ids, account.year)
    if not corrections:
        return {}

    # A payment that the list gives as it is recorded explains one claim.
    payments = ledger.list_payments(party_ids, account.year)
    claims = dict(enumerate(account.claims))
    listed_ids = set()
    for payment in payments:
        for index, (_member, entry) in claims.items():
            if entry.amount == payment.amount and not is_other_transaction(entry, payment):
                listed_ids.add(payment.id)
                del claims[index]
                break

    outdated: dict[int, RecordedPayment] = {}
    is_unpaid = ledger.sum_recorded(party_ids, account.year) < (account.price or ZERO)
    for correction in corrections:
        ranks = {
            index: _rank(claim, correction, payments, kind, is_unpaid=is_unpaid) for index, claim in claims.items()
        }
        if correction.current.id not in listed_ids and any(ranks.values()):
            index = max(ranks, key=ranks.__getitem__)
            if ranks[index] == 1 and kind is not ListKind.PAYMENTS:  # any of the other claims may be part of it
                return outdated | dict.fromkeys(claims, correction.current)
            outdated[index] = correction.current
            del claims[index]
    return outdated


def _rank(
    claim: ListedClaim,
    correction: CorrectedPayment,
    payments: Sequence[RecordedPayment],
    kind: ListKind,
    *,
    is_unpaid: bool,
) -> int:
    """Return 2 if a claim repeats a payment as it was first listed, 1 if it may include that amount, else 0."""
    listed = correction.listed
    entry = claim.entry if correction.is_dated else replace(claim.entry, paid_on=None)
    kept = correction.current.amount if correction.current in payments else ZERO
    is_same = not is_other_transaction(entry, listed)
    if entry.amount is None:  # « oui » would pay what the correction has left owing
        return int(is_same and is_unpaid and kept < listed.amount)
    if is_same and entry.amount == listed.amount:
        return 2

    # A list of members gives all that each has paid so far, under the date of any of her payments.
    may_be_total = kind is not ListKind.PAYMENTS and bool(kept or entry.amount > listed.amount)
    return int(kept != listed.amount and entry.amount > kept and (is_same or may_be_total))
