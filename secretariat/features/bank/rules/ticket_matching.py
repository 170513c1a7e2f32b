"""Match bank lines with event tickets by ticket number, e-mail address, name or deposit total."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from secretariat.core.i18n import N_
from secretariat.core.text_normalization import is_same_name, list_word_runs, sort_name, split_words
from secretariat.features.accounting.rules.bank_lines import BankCategory, MatchKind, detect_payment_method
from secretariat.features.bank.rules.dues_matching import USUAL_GAP_DAYS
from secretariat.features.bank.rules.line_text_parsing import (
    BOUNCE_PATTERN,
    TICKET_PATTERN,
    ParsedBankLine,
    normalize_payer_identifier,
)
from secretariat.features.bank.rules.match_proposal_types import (
    PROBABLE_SCORE,
    BankLineShare,
    BankMatchProposal,
    Clue,
    ClueTopic,
    MatchProof,
    build_category_share,
    build_name_clue,
)
from secretariat.features.bank.rules.matching_input_types import BankMovement, ExpectedTicketPayment, UnmatchedDeposit
from secretariat.features.dues.rules import PaymentMethod

_ORDER_SCORE, _POSSIBLE_SCORE = 90, 50


class TicketMatcher:
    """Find the event registrations that a bank line may pay, from its amount and text."""

    def __init__(self, tickets: Iterable[ExpectedTicketPayment], deposit_slips: Sequence[UnmatchedDeposit]) -> None:
        self._deposit_slips = deposit_slips
        self._by_method: defaultdict[tuple[PaymentMethod, Decimal], list[ExpectedTicketPayment]] = defaultdict(list)
        self._by_email: defaultdict[tuple[str, Decimal], list[ExpectedTicketPayment]] = defaultdict(list)
        self._by_name: defaultdict[tuple[str, Decimal], list[tuple[str, ExpectedTicketPayment]]] = defaultdict(list)
        self._by_ticket_number: dict[tuple[str, str, bool], ExpectedTicketPayment] = {}
        for ticket in tickets:
            if ticket.sold_as:
                self._by_ticket_number[(*ticket.sold_as, ticket.price > 0)] = ticket
                continue
            if ticket.means:
                self._by_method[ticket.means, ticket.price].append(ticket)
                continue
            if ticket.email:
                self._by_email[normalize_payer_identifier(ticket.email), ticket.price].append(ticket)
            for name in ticket.names:
                parts = split_words(sort_name(name))
                for run in list_word_runs(parts):
                    if max(parts, key=len) in run:
                        self._by_name[run, ticket.price].append((name, ticket))

    def claim_sold_ticket(self, line: BankMovement) -> BankMatchProposal | None:
        """Propose the ticket whose number an online line pays or refunds, and withhold it from later lines.

        Returns None if there is no such ticket.
        """
        number = extract_ticket_number(line)
        if (
            not line.amount
            or (ticket := self._by_ticket_number.pop((line.reference, number, line.amount > 0), None)) is None
        ):
            return None
        quoted = Clue(ClueTopic.REFERENCE, "for", N_("{number} is in the text"), {"number": number})
        if abs(line.amount) > abs(ticket.price):
            less = Clue(ClueTopic.AMOUNT, "against", N_("the place was sold for less: check its promo code"))
            rest = build_category_share(line.amount - ticket.price, BankCategory.EVENT, ticket.title)
            return BankMatchProposal((*_build_ticket_shares(ticket), rest), _POSSIBLE_SCORE, (quoted, less))
        share = _build_ticket_shares(ticket)[0]._replace(amount=line.amount)
        if line.amount != ticket.price:
            more = Clue(ClueTopic.AMOUNT, "against", N_("the place was sold for more: check its promo code"))
            return BankMatchProposal((share,), _POSSIBLE_SCORE, (quoted, more))
        return BankMatchProposal((share,), _ORDER_SCORE, (quoted, _build_recorded_clue(ticket)), MatchProof.TICKET)

    def propose(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Yield the ticket payments that a line may match. A match by name and amount is never certain."""
        line = parsed.line
        if line.is_online:
            for ticket in self._by_email.get((normalize_payer_identifier(line.email), line.amount), ()):
                if extract_ticket_number(line) and not any(is_same_name(line.payer, name) for name in ticket.names):
                    continue  # the address is the buyer's, who may have ordered for someone else
                clue = Clue(ClueTopic.PAYER, "for", N_("is registered, at this price"))
                yield BankMatchProposal(_build_ticket_shares(ticket), _ORDER_SCORE, (clue,), MatchProof.TICKET)
            return
        if self._by_method:
            yield from self._propose_deposits(parsed)
        runs = list_word_runs(parsed.words) if self._by_name else ()
        for name, ticket in dict.fromkeys(entry for run in runs for entry in self._by_name.get((run, line.amount), ())):
            if parsed.mentions(name):
                owed = N_("what {name} has to pay for it") if line.amount > 0 else N_("what {name} is to get back")
                amount_clue = Clue(ClueTopic.AMOUNT, "for", owed, {"name": ticket.names[0]})
                yield BankMatchProposal(
                    _build_ticket_shares(ticket), PROBABLE_SCORE, (build_name_clue(name), amount_clue)
                )

    def _propose_deposits(self, parsed: ParsedBankLine) -> Iterator[BankMatchProposal]:
        """Propose ticket money deposited alone or with a deposit slip of dues, or an outgoing cheque."""
        line, is_unpaid = parsed.line, bool(BOUNCE_PATTERN.search(parsed.folded))
        means = PaymentMethod.CHEQUE if is_unpaid else detect_payment_method(line.text)
        deposit_slips = (
            (BankLineShare(MatchKind.SLIP, deposit_slip.total, slip_id=deposit_slip.id, number=deposit_slip.number),)
            for deposit_slip in (self._deposit_slips if means is PaymentMethod.CHEQUE else ())
            if deposit_slip.total < line.amount
            and abs(line.booked_on - deposit_slip.deposited_on).days <= USUAL_GAP_DAYS
        )
        for deposit_shares in ((), *deposit_slips):
            for ticket in self._by_method.get((means, line.amount - sum(share.amount for share in deposit_shares)), ()):
                if ticket.is_unpaid == is_unpaid and (ticket.since - line.booked_on).days <= USUAL_GAP_DAYS:
                    named = [build_name_clue(name) for name in ticket.names if parsed.mentions(name)][:1]
                    score = PROBABLE_SCORE + 2 if named else _POSSIBLE_SCORE if line.amount < 0 else PROBABLE_SCORE
                    yield BankMatchProposal(
                        (*deposit_shares, *_build_ticket_shares(ticket)), score, (*named, _build_recorded_clue(ticket))
                    )


def extract_ticket_number(line: BankMovement) -> str:
    """Return the ticket number in a line from a ticketing site, or an empty string."""
    return match[1] if line.is_online and (match := TICKET_PATTERN.search(line.text)) else ""


def _build_recorded_clue(ticket: ExpectedTicketPayment) -> Clue:
    if ticket.names:
        return Clue(ClueTopic.AMOUNT, "for", N_("noted for the place of {name}"), {"name": ticket.names[0]})
    values = {"number": len(ticket.registrations), "day": ticket.since}
    return Clue(ClueTopic.AMOUNT, "for", N_("noted for {number} places, by {day}"), values)


def _build_ticket_shares(ticket: ExpectedTicketPayment) -> tuple[BankLineShare, ...]:
    whole = build_category_share(ticket.price, BankCategory.EVENT, ticket.title)
    return tuple(whole._replace(amount=amount, registration_id=id_) for id_, amount in ticket.registrations) or (whole,)
