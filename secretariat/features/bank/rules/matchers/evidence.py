"""Read what a bank line shows, and state it as the clues and the proof of a proposal."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import normalize
from secretariat.features.bank.rules.line_text_parsing import (
    INVOICE_PATTERN,
    PAYOUT_PATTERN,
    ParsedBankLine,
    extract_references,
)
from secretariat.features.bank.rules.matchers.scores import (
    USUAL_GAP_DAYS,
)
from secretariat.features.bank.rules.matching_types import BankMovement, MatchableDue, MatchablePayment
from secretariat.features.bank.rules.payer_identification import MemberCandidate
from secretariat.features.bank.rules.proposals import BankLineShare, Clue, ClueTopic, MatchProof, build_name_clue
from secretariat.features.ledger.rules.kinds import CategoryKey

_MAX_CLUES = 4


def is_anonymous_line(parsed: ParsedBankLine, candidates: Sequence[MemberCandidate]) -> bool:
    """Return whether a line is a bank's, and shows neither its payer nor its purpose."""
    return not (parsed.hint or parsed.line.is_online or any(candidate.is_payer for candidate in candidates))


def append_clue(clues: Sequence[Clue], clue: Clue) -> tuple[Clue, ...]:
    """Add a last clue, dropping those before it that would exceed the maximum."""
    return (*clues[: _MAX_CLUES - 1], clue)


def build_word_clue(word: str) -> Clue:
    """Build the clue that a line's text contains a word that suggests its purpose."""
    return build_name_clue(word)._replace(about=ClueTopic.TEXT)


def build_payment_date_clue(payment: MatchablePayment, line: BankMovement, open_on: date) -> Clue:
    """Build the clue giving a recorded payment's date and whether the bank's date will replace it."""
    if payment.is_held:
        return Clue(ClueTopic.DATE, "for", N_("deferred cheque, to be deposited from {day}"), {"day": payment.paid_on})
    if payment.ended_on is not None:
        message = N_("payment received on {day}, then reversed on {ended}")
        return Clue(ClueTopic.DATE, "open", message, {"day": payment.paid_on, "ended": payment.ended_on})

    days = abs((line.booked_on - payment.paid_on).days)
    message = N_("a payment of the same amount was entered for {day}")
    is_moved = line.booked_on < payment.paid_on or (days > 0 and payment.is_transfer)
    if is_moved and min(line.booked_on, payment.paid_on) >= open_on:
        message = N_("payment entered for {day}: the statement’s date will replace it")
    return Clue(ClueTopic.DATE, "for" if days <= USUAL_GAP_DAYS else "open", message, {"day": payment.paid_on})


def build_entry_date_clue(day: date, line: BankMovement, open_on: date) -> Clue:
    """Build the clue giving a recorded transaction's date, and the date to which matching will move it back."""
    is_near = abs(line.booked_on - day).days <= USUAL_GAP_DAYS
    new_day = max(line.booked_on, open_on)
    message = N_("transaction entered for {day}")
    if new_day < day:
        message = N_("already entered for {day}: its date will move back to {new_day}")
    return Clue(ClueTopic.DATE, "for" if is_near else "open", message, {"day": day, "new_day": new_day})


def find_proof(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> MatchProof | None:
    """Return the proof that a line pays a member's dues, or None.

    A reference is no proof if the payer is unknown, nor is the payer if the text mentions another purpose.
    """
    if parsed.has_other_purpose and (quoted is None or quoted.category is CategoryKey.DUES):
        return None

    if quoted is not None:
        is_from_payer = candidate.is_payer or not (parsed.key or parsed.identifiers)
        return MatchProof.REFERENCE if is_from_payer and _find_quoted_number(parsed.references, quoted) else None

    is_about_more = (parsed.hint and not parsed.campaign_type) or parsed.references or parsed.damaged_references
    if candidate.is_identified and not (is_about_more or INVOICE_PATTERN.search(parsed.folded)):
        return MatchProof.EMAIL if parsed.line.is_online else MatchProof.PAYER
    return None


def build_sum_clue(shares: Sequence[BankLineShare]) -> Clue:
    """Build the clue that several shares add up to the line."""
    values = {"parts": tuple(share.amount for share in shares), "total": sum(share.amount for share in shares)}
    return Clue(ClueTopic.AMOUNT, "for", N_("{parts} = {total}"), values)


def _find_quoted_number(references: Sequence[str], due: MatchableDue) -> str:
    """Return a receivable's reference or invoice number, whichever is among ``references``, or an empty string."""
    numbers = (due.reference, due.invoice)
    return next((number for number in numbers if set(extract_references(normalize(number))) & set(references)), "")


def build_reference_clue(parsed: ParsedBankLine, candidate: MemberCandidate, quoted: MatchableDue | None) -> Clue:
    if quoted is not None:
        if number := _find_quoted_number(parsed.references, quoted):
            return Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the description"), {"number": number})
        number = _find_quoted_number(parsed.damaged_references, quoted)
        return Clue(ClueTopic.REFERENCE, "open", N_("looks like “{name}”"), {"name": number})
    if candidate.quoted:
        return Clue(ClueTopic.REFERENCE, "open", N_("matches another due of this member"))
    if parsed.references:
        return Clue(ClueTopic.REFERENCE, "against", N_("the description gives another reference"))
    return Clue(ClueTopic.REFERENCE, "open", N_("not in the description"))


def build_number_clue(number: str) -> Clue:
    return Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the description"), {"number": number})


def is_payout(parsed: ParsedBankLine) -> bool:
    return parsed.line.amount > 0 and not parsed.line.is_online and bool(PAYOUT_PATTERN.search(parsed.folded))


def strip_leading_zeros(parsed: ParsedBankLine) -> list[str]:
    """Return the words of a line without leading zeros."""
    return [word.lstrip("0") for word in parsed.words]
