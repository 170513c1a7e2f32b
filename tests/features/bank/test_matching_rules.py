"""Test which matches are proposed for a bank line, and when a proposal is certain."""

from __future__ import annotations

import os
from datetime import date, timedelta
from decimal import Decimal
from typing import Any

import pytest

from secretariat.features.bank.rules.matching_engine import propose_matches
from secretariat.features.bank.rules.matching_types import (
    BankMovement,
    Counterpart,
    MatchableDue,
    MatchableMember,
    MatchablePayment,
    MatchingContext,
    PastMatch,
    UnmatchedDeposit,
)
from secretariat.features.bank.rules.proposals import (
    PROBABLE_SCORE,
    BankMatchProposal,
    MatchKind,
    MatchProof,
    needs_explicit_choice,
)
from secretariat.features.bank.text.matches import format_match_clue, format_match_proof
from secretariat.features.ledger.rules.kinds import AccountKind, CategoryKey
from tests.helpers.bank_year import CATEGORIES, SimulatedBankYear, score_matching

pytestmark = pytest.mark.quick

MAY = date(2027, 5, 20)
IBAN = "FR7630001007941234567890185"
MEMBERS = (
    MatchableMember(1, "Ardoise Cloud SAS", people=("Karim Khelifi",), identifiers=("karim@ardoise.example",)),
    MatchableMember(2, "Orme"),
    MatchableMember(3, "Orme Conseil"),
    MatchableMember(4, "Société Nouvelle des Ateliers de Belle-Rive"),
    MatchableMember(5, "Mistral Capteurs", group_id=9),
    MatchableMember(6, "Horizon Libre", group_id=9),
    MatchableMember(7, "Dupont"),
    MatchableMember(8, "Dupont"),
)
DUES = tuple(
    MatchableDue(10 + member.id, member.id, f"COT-2027-000{member.id}", 2027, date(2027, 1, 4), Decimal(600))
    for member in MEMBERS
)


def build_line(text: str, amount: object = 600, *, id_: int = 1, day: date = MAY, **others: Any) -> BankMovement:
    return BankMovement(id_, day, Decimal(str(amount)), text, **others)


def get_best_proposal(movement: BankMovement, **overrides: Any) -> BankMatchProposal:
    fields = {"members": MEMBERS, "dues": DUES, "categories": CATEGORIES, **overrides}
    return propose_matches([movement], MatchingContext(**fields))[movement.id][0]


def build_ticket_due(party_id: int, price: int) -> MatchableDue:
    return MatchableDue(
        70, party_id, "BIL-2027-0001", 2027, MAY, Decimal(price), label="Gala", category=CategoryKey.EVENTS
    )


def build_past_matches(*party_ids: int) -> list[PastMatch]:
    return [PastMatch(build_line("VIR CASSIN", day=date(2026, 6, 4), iban=IBAN), party_ids)]


@pytest.mark.parametrize("written", ["COT-2027-0001", "cot 2027 0001", "REF:COT20270001", "Cotisation n° 2027-0001"])
def test_a_due_reference_is_certain_however_it_is_spaced(written: str) -> None:
    proposal = get_best_proposal(build_line(f"VIR SEPA RECU ARDOISE CLOUD {written}"))
    assert proposal.is_certain
    assert format_match_proof(proposal) == "Référence reconnue"
    assert proposal.shares[0].receivable_id == 11


def test_a_member_named_by_its_first_word_only_is_proposed_but_not_certain() -> None:
    proposal = get_best_proposal(
        build_line("VIR SEPA RECU VIGIE"), members=(MatchableMember(1, "Vigie Technologies"),), dues=DUES[:1]
    )
    assert not proposal.is_certain
    assert proposal.shares[0].party_id == 1


def test_the_name_wins_over_a_mistyped_reference_and_is_not_certain() -> None:
    proposal = get_best_proposal(build_line("VIR ARDOISE CLOUD COT-2027-0002"))
    assert not proposal.is_certain
    assert proposal.shares[0].party_id == 1
    assert proposal.clues[-1].verdict == "against"


@pytest.mark.parametrize("text", ["VIR FIDUCIAIRE DU VAL COT-2027-0007", "VIR DUPONT COT-2027-0007"])
def test_a_reference_from_an_unknown_payer_or_a_namesake_is_only_probable(text: str) -> None:
    proposal = get_best_proposal(build_line(text))
    assert not proposal.is_certain
    assert proposal.score >= PROBABLE_SCORE
    assert proposal.shares[0].party_id == 7


@pytest.mark.parametrize(
    ("text", "party_id"),
    [
        ("VIR ORME CONSEIL", 3),
        ("VIR ORME", 2),
        ("VIR SOCIETE NOUVELLE DES ATELIE ADHESION", 4),
        ("M KHELIFI KARIM", 1),
        ("VIR SAS ARDOISECLOUD", 1),
        ("VIR ORME COTISATION HORIZON LIBRE", 6),
    ],
)
def test_a_full_truncated_or_contact_name_gives_a_probable_match(text: str, party_id: int) -> None:
    proposal = get_best_proposal(build_line(text))
    assert proposal.shares[0].party_id == party_id
    assert proposal.score >= PROBABLE_SCORE
    assert not proposal.is_certain


def test_a_payer_who_was_matched_once_is_known_by_the_iban() -> None:
    proposal = get_best_proposal(build_line("VIR CASSIN", iban=IBAN), past_matches=build_past_matches(2))
    assert proposal.is_certain
    assert proposal.proof == MatchProof.PAYER
    assert proposal.shares[0].party_id == 2
    assert (
        format_match_clue(proposal.clues[0], "EUR").replace("\u00a0", " ")
        == "ce payeur a déjà payé pour cet adhérent le 4 juin 2026"
    )


@pytest.mark.parametrize("text", ["DON", "STAND SALON", "FACTURE 118", "COTISATION 2028", "POUR ARDOISE CLOUD"])
def test_a_known_payer_is_not_certain_if_the_text_names_another_purpose(text: str) -> None:
    assert not get_best_proposal(
        build_line(f"VIR CASSIN {text}", iban=IBAN), past_matches=build_past_matches(2)
    ).is_certain


def test_a_line_dated_before_its_due_was_called_is_not_certain_and_has_a_clue_against_it() -> None:
    proposal = get_best_proposal(
        build_line("VIR CASSIN", iban=IBAN, day=date(2026, 12, 20)), past_matches=build_past_matches(2)
    )
    assert not proposal.is_certain
    assert proposal.clues[-1].verdict == "against"


def test_a_known_payer_is_not_certain_if_another_member_of_its_group_owes_the_same_amount() -> None:
    assert not get_best_proposal(build_line("VIR CASSIN", iban=IBAN), past_matches=build_past_matches(5)).is_certain


def test_money_for_several_members_is_shared_and_never_certain() -> None:
    proposal = get_best_proposal(
        build_line("VIR CASSIN FILIALES", 1200, iban=IBAN), past_matches=build_past_matches(5, 6)
    )
    assert [share.receivable_id for share in proposal.shares] == [15, 16]
    assert not proposal.is_certain


def test_a_surplus_goes_to_events_if_the_text_names_a_meal_and_otherwise_to_credit() -> None:
    meal, surplus = (
        get_best_proposal(build_line(f"VIR ORME {text}", 648)).shares[1] for text in ("ADHESION+REPAS", "")
    )
    assert (meal.category_key, meal.amount) == (CategoryKey.EVENTS, 48)
    assert (surplus.kind, surplus.party_id, surplus.receivable_id, surplus.amount) == (MatchKind.PAYMENT, 2, None, 48)


def test_only_the_first_of_two_lines_for_the_same_due_is_certain() -> None:
    twice = [build_line("VIR ORME COT-2027-0002", id_=id_, day=MAY + timedelta(days=id_)) for id_ in (2, 1)]
    proposals = propose_matches(twice, MatchingContext(members=MEMBERS, dues=DUES))
    assert [(proposals[id_][0].is_certain, proposals[id_][0].shares[0].receivable_id) for id_ in (1, 2)] == [
        (True, 12),
        (False, None),
    ]


def test_a_typed_payment_is_proposed_before_an_open_due_and_is_not_certain() -> None:
    typed = MatchablePayment(40, "PAI-2027-0001", "Orme", MAY - timedelta(days=2), Decimal(600), (2,), (3,))
    proposal = get_best_proposal(build_line("VIR ORME COT-2027-0002"), payments=[typed])
    assert proposal.shares[0].transaction_id == 40
    assert not proposal.is_certain


def test_a_deposit_slip_is_certain_by_its_number_and_probable_by_its_total() -> None:
    deposit_slips = [UnmatchedDeposit(3, "REM-2027-011", MAY - timedelta(days=2), Decimal(1850), 3)]
    named, other = (
        get_best_proposal(build_line(text, 1850), deposit_slips=deposit_slips)
        for text in ("REMISE CHEQUES BORDEREAU 11", "REM CHQ 4471")
    )
    assert named.is_certain
    assert not other.is_certain
    assert other.shares[0].transaction_id == 3


def test_a_bounced_cheque_is_found_by_its_number() -> None:
    cheques = [
        MatchablePayment(id_, "", "", MAY, Decimal(600), (id_,), (), f"517772{id_}", is_cheque=True) for id_ in (1, 2)
    ]
    proposal = get_best_proposal(build_line("CHQ IMPAYE 5177721 SANS PROVISION", -600), payments=cheques)
    assert proposal.shares[0].kind == MatchKind.BOUNCE
    assert proposal.shares[0].payment_id == 1
    assert not proposal.is_certain


def test_a_recurring_text_is_proposed_after_one_match_and_certain_after_two_unless_the_amount_is_far_off() -> None:
    before = [
        PastMatch(
            build_line(f"PRLV SCI LOYER {name} 2027", -820, day=date(2027, month, 5)),
            counterpart=CATEGORIES[CategoryKey.RENT],
        )
        for month, name in ((3, "MARS"), (4, "AVRIL"))
    ]

    once, twice = (
        get_best_proposal(build_line("PRLV SCI LOYER MAI 2027", -820), past_matches=history)
        for history in (before[1:], before)
    )
    assert not once.is_certain
    assert once.shares[0].category_key is CategoryKey.RENT
    assert twice.is_certain
    assert format_match_proof(twice) == "Même opération qu’en avril"
    assert not get_best_proposal(build_line("PRLV SCI LOYER MAI 2027", -8200), past_matches=before).is_certain


def test_a_helloasso_payment_is_certain_by_email_and_amount() -> None:
    assert (
        get_best_proposal(build_line("Cotisation", email="Karim@ardoise.example", is_online=True)).proof
        is MatchProof.EMAIL
    )


def test_only_the_first_of_two_helloasso_payments_for_the_same_ticket_is_certain() -> None:
    twice = [
        build_line("Gala (type : Billetterie)", 15, id_=id_, email="sami@quartz.example", is_online=True)
        for id_ in (1, 2)
    ]
    proposals = propose_matches(
        twice,
        MatchingContext(
            members=[MatchableMember(-1, "Sami", identifiers=("sami@quartz.example",), is_member=False)],
            receivables=[build_ticket_due(-1, 15)],
            categories=CATEGORIES,
        ),
    )
    assert [proposals[id_][0].is_certain for id_ in (1, 2)] == [True, False]


@pytest.mark.parametrize("name", ["Fatou N’Dour", "Fatou Ndour", "Awa N’Dour", "Awa Ndour"])
def test_a_ticket_is_proposed_however_the_bank_spells_the_name_and_is_never_certain(name: str) -> None:
    context = MatchingContext(
        members=[MatchableMember(-1, name, is_member=False)], receivables=[build_ticket_due(-1, 15)]
    )
    first_name = name.split()[0]
    for text, count in (
        (f"{first_name} NDOUR", 1),
        (f"N DOUR {first_name}", 1),
        (f"{first_name} NDOURA", 0),
        ("ALI NDOUR", 0),
    ):
        proposals = propose_matches([build_line(f"VIR SEPA {text}", 15)], context)[1]
        probable = [proposal for proposal in proposals if proposal.score >= PROBABLE_SCORE]
        assert [proposal.is_certain for proposal in probable] == [False] * count, text


def test_a_helloasso_payout_is_certain_when_its_payments_add_up_to_it() -> None:
    online = [(MAY - timedelta(days=days), Decimal(amount)) for days, amount in ((50, 70), (9, 300), (3, 45))]
    right, wrong = (get_best_proposal(build_line("VIR HELLOASSO", amount), online=online) for amount in (345, 340))
    assert right.is_certain
    assert not wrong.is_certain
    assert wrong.shares[0].account_kind == AccountKind.ONLINE


def test_every_proposal_adds_up_to_its_line_and_gives_four_reasons_at_most() -> None:
    for expected, proposals in SimulatedBankYear(3).iter_proposals():
        for proposal in proposals:
            assert sum(share.amount for share in proposal.shares) == expected.line.amount
            assert 0 < len([format_match_clue(clue, "EUR") for clue in proposal.clues]) <= 4


@pytest.mark.release
def test_the_first_proposal_is_right_for_nine_lines_in_ten_and_a_certain_one_is_never_wrong() -> None:
    scores = score_matching(range(100 if os.environ.get("SECRETARIAT_PROOFS") else 10))
    assert scores["wrong"] == 0
    assert scores["right"] >= 0.9 * scores["lines"]


def test_a_helloasso_payout_without_its_payments_needs_an_explicit_choice() -> None:
    (paid_out,) = propose_matches(
        [BankMovement(1, date(2027, 5, 3), Decimal(600), "VIR SEPA RECU HELLOASSO")], MatchingContext()
    )[1]
    assert paid_out.shares[0].account_kind == AccountKind.ONLINE
    assert not paid_out.is_certain
    assert needs_explicit_choice([paid_out]), "those who paid there would stay late"


def test_tied_proposals_need_an_explicit_choice() -> None:
    paid_out = get_best_proposal(build_line("VIR HELLOASSO", 300), online=[(MAY, Decimal(300))])
    assert not needs_explicit_choice([paid_out])
    assert needs_explicit_choice([paid_out, paid_out])


def test_past_helloasso_payouts_do_not_make_a_payout_without_payments_certain() -> None:
    movement = BankMovement(1, MAY, Decimal(600), "VIR SEPA RECU HELLOASSO")
    past_matches = [
        PastMatch(
            movement._replace(booked_on=MAY.replace(month=month)),
            counterpart=Counterpart("HelloAsso", account_kind=AccountKind.ONLINE),
        )
        for month in (3, 4)
    ]

    (paid_out,) = propose_matches([movement], MatchingContext(past_matches=past_matches))[1]
    assert not paid_out.is_certain
    assert paid_out.clues[0].verdict == "against"


@pytest.mark.parametrize("reference", ["", "COT-2027-0002"])
@pytest.mark.parametrize("purpose", ["DON", "DONATION", "MÉCÉNAT", "SPONSORING", "PARRAINAGE", "FORMATION", "STAGE"])
def test_a_gift_sponsoring_or_training_is_never_certain_as_dues(purpose: str, reference: str) -> None:
    assert not get_best_proposal(
        build_line(f"VIR ORME {purpose} {reference}", iban=IBAN), past_matches=build_past_matches(2)
    ).is_certain


def test_a_purpose_word_in_the_name_of_the_member_leaves_its_reference_certain() -> None:
    members = (MatchableMember(1, "Vigie Formation"),)
    assert get_best_proposal(build_line("VIR VIGIE FORMATION COT-2027-0001"), members=members, dues=DUES[:1]).is_certain


@pytest.mark.parametrize(
    ("campaign_type", "proof"),
    [("Adhésion", MatchProof.EMAIL), ("Billetterie", MatchProof.TICKET)],
)
def test_the_campaign_type_decides_between_dues_and_a_ticket_of_the_same_price(
    campaign_type: str, proof: MatchProof
) -> None:
    email = "karim@ardoise.example"
    payment = build_line(f"Voile (type : {campaign_type})", email=email, is_online=True)
    proposal = get_best_proposal(payment, receivables=[build_ticket_due(1, 600)])
    assert proposal.proof == proof
    assert proposal.is_certain


@pytest.mark.parametrize(("amount", "is_certain"), [(50, True), (600, False)])
def test_an_online_gift_is_certain_unless_its_payer_owes_that_amount(amount: int, is_certain: bool) -> None:
    payment = build_line("Voile (type : Don)", amount, email="karim@ardoise.example", is_online=True)
    proposal = get_best_proposal(payment)
    assert proposal.shares[0].category_key is CategoryKey.GIFTS
    assert proposal.is_certain is is_certain


@pytest.mark.parametrize(
    ("text", "is_gift"),
    [("VIR ARDOISE CLOUD DON", True), ("VIR ARDOISE CLOUD COTISATION ET DON", False), ("VIR DON BOSCO", False)],
)
def test_a_transfer_labelled_only_as_a_gift_is_first_proposed_as_a_gift(text: str, is_gift: bool) -> None:
    proposal = get_best_proposal(build_line(text, 700), members=(MEMBERS[0], MatchableMember(2, "Don Bosco")))
    assert (proposal.shares[0].category_key is CategoryKey.GIFTS) is is_gift


@pytest.mark.parametrize(
    ("word", "key"),
    [("DON", CategoryKey.GIFTS), ("SPONSORING", CategoryKey.SPONSORING), ("FORMATION", CategoryKey.SERVICES)],
)
def test_a_purpose_word_proposes_its_category_for_the_payer_who_owes_another_amount(
    word: str, key: CategoryKey
) -> None:
    (share,) = get_best_proposal(build_line(f"VIR ORME CONSEIL {word}", 700)).shares
    assert (share.category_key, share.party_id) == (key, 3)


def test_a_transfer_is_not_shared_with_dues_called_months_later() -> None:
    later = DUES[1]._replace(id=99, reference="COT-2028-0002", year=2028, called_on=date(2027, 12, 1))
    shares = get_best_proposal(build_line("VIR ORME", 700), dues=[DUES[1], later]).shares
    assert [(share.receivable_id, share.is_credit) for share in shares] == [(12, False), (None, True)]


@pytest.mark.parametrize(
    ("text", "amount", "due_ids"),
    [("COT-2027-001", 600, [11]), ("COT-2027-00 02", 600, [12]), ("COT-2027-0003 ET 0004", 1200, [13, 14])],
)
def test_a_damaged_reference_is_proposed_and_not_certain(text: str, amount: int, due_ids: list[int]) -> None:
    proposal = get_best_proposal(build_line(f"VIR SEPA {text}", amount))
    assert [share.receivable_id for share in proposal.shares] == due_ids
    assert not proposal.is_certain


def test_the_reason_quotes_the_invoice_number_that_was_read() -> None:
    proposal = get_best_proposal(build_line("VIR ORME FAC-2027-0009"), dues=[DUES[1]._replace(invoice="FAC-2027-0009")])
    assert format_match_clue(proposal.clues[-1], "EUR") == "FAC-2027-0009 figure dans le libellé"


def test_a_season_after_the_word_for_dues_is_not_read_as_a_reference() -> None:
    proposal = get_best_proposal(build_line("VIR ORME COTISATION 2027-2028"))
    assert "against" not in [clue.verdict for clue in proposal.clues]


def test_dues_and_a_ticket_paid_together_settle_both() -> None:
    proposal = get_best_proposal(build_line("VIR ORME", 635), receivables=[build_ticket_due(2, 35)])
    assert [share.receivable_id for share in proposal.shares] == [12, 70]


@pytest.mark.parametrize(("text", "receivable_ids"), [("VIR ORME", [70, 71]), ("VIR ORME COTISATION 2027", [12])])
def test_tickets_that_add_up_to_a_line_come_first_unless_it_is_for_a_year_of_dues(
    text: str, receivable_ids: list[int]
) -> None:
    tickets = [build_ticket_due(2, 35), build_ticket_due(2, 25)._replace(id=71)]
    proposal = get_best_proposal(build_line(text, 60), receivables=tickets)
    assert [share.receivable_id for share in proposal.shares] == receivable_ids
