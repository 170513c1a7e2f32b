"""Recognise the headers, statuses and labels of bank statements by their words, in several languages."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from functools import lru_cache

from secretariat.core.text_normalization import normalize
from secretariat.formats.header_detection import split_header_words


def _set(text: str) -> frozenset[str]:
    return frozenset(text.split())


OUT = _set("""
    addebiti addebito adeudo adeudos af afschrijving ausgabe ausgaben ausgang belastung cargo cargos charge charges
    dare debet debit debite debited debito debitos debits decaissement decaissements depense depenses lastschrift out
    retrait retraits saida saidas soll sortie sorties spent uit uscita uscite withdrawal withdrawals withdrawn
""")
IN = _set("""
    abono abonos accrediti accredito avere bij credit credite credited credito creditos credits deposit deposits depot
    depots einnahme einnahmen eingang encaissement encaissements entrada entradas entrata entrate entree entrees
    gutschrift haben in ingreso ingresos received recette recettes versement versements
""")
AMOUNT = _set("""
    amount amt bedrag belopp betrag importe importo montant montants mt mnt mouvement quantia somme sum total umsatz
    valor
""")
BALANCE = _set("accountbalance balance balances kontostand saldi saldo solde soldes")
PREFERRED_AMOUNT = _set("account compte eur euro euros total")
"""Words that mark, among several amounts, the one booked on the account."""
ACCOUNT = _set("""
    account accountnum accountnumber auftragskonto compte comptes conto cuenta konto kontonummer rekening
    rekeningnummer
""")
COUNTERPARTY = _set("""
    acheteur auftraggeber beguenstigter beneficiaire beneficiary client contrepartie controparte counterparty customer
    donneur emetteur empfaenger name naam nom ordinante ordonnateur partner payee payer payeur recipient tegenpartij
    tegenrekening tiers zahlungsempfaenger zahlungspflichtiger
""")
TEXT = _set("""
    beschreibung betreff buchungstext causale communication concepto desc descricao description descripcion
    descrizione detail details formule information informations intitule label libelle mededeling mededelingen memo
    merchant motif narrative nature objet omschrijving operation particulars produit purpose text texte titre
    transaction verwendungszweck wording
""")
REFERENCE = _set("cheque chequenumber e2e end id identifiant no num numero number ref reference referenz")
_FEES = _set("commission commissions fee fees frais")
_NOT_FEES = _set("after apres avant before brut gross hors inclus inscription livraison net")
STATUS = _set("etat state status statut")
FRENCH = _set("libelle montant solde valeur")
SECONDARY = _set("""
    category categorie categories change class code comment commentaire commission commissions courte devise exchange
    fee fees foreign frais ht local locale original origine personnelle pointage rate sous statut subcategory tag tags
    taux tax taxe tva type vat
""")
NOT_DESCRIPTION = SECONDARY | _set("additionnel amount montant moyen verse versement")
"""Words of the columns that are left out of a line's text."""
ORDER = _set("commande order")
ORDER_DESCRIPTION = _set("""
    adherent attendee buyer campagne company d de description designation donateur du entreprise event first formulaire
    formule l la last libelle name nom organisme participant payeur prenom produit raison sociale societe tarif
""")
"""All words of the buyer and product headers. Any other header may be a sensitive form question (diet, health)."""
EUROS = _set("eur euro euros")
FOREIGN_CURRENCY = _set("etrangere fee foreign frais local locale orig original origine")
"""Words that mark a currency other than the account's."""
_INCLUSIVE = _set("inclusive incl including ttc")
_SHORT = _set("af bij dare in out uit")
_BOOKED = _set("""
    boekdatum booked booking buchung buchungstag completed comptabilisation comptable fin posted posting
    settled settlement
""")
_VALUE = _set("available rente rentedatum val valeur valor value valuta valutadatum versement wertstellung")
_INITIATED = _set("creation created debut initiated started transaction")
MONEY = OUT | IN | AMOUNT | BALANCE
LEDGER = _set("journalcode ecriturenum comptenum")
TILL_SALES = _set("sku quantite prix transaction")
"""Words of SumUp's report of sales, which has one line per article, paid by card or in cash."""
_DAY = _set("data date dateop datum fecha jour")
_PEOPLE = _set(
    "adherent adhesion adresse cotisation courriel email firstname mail member membre prenom siret telephone"
)
COMMON_HEADERS = MONEY | TEXT | _BOOKED | _VALUE | _DAY

_DEBIT_MARKS = _set("""
    - af afschrijving d dare dbit debet debit decaissement depense depenses dr expense out s soll sortie sorties uit
""")
_CREDIT_MARKS = _set("+ avere bij c cr crdt credit encaissement entree entrees h haben in income recette recettes")
_NOT_BOOKED = _set("""
    abandonne abandonnee annule annulee attente cancelled canceled cours declined denied echec echoue echouee encours
    expire expired expiree failed pending pendente processing refuse refusee rejected rejete rejetee renvoye renvoyee
    reverted rembourse remboursee refunded void
""")
_DONE = _set("""
    accepte acceptee accepted authorized autorise available booked complete completed comptabilise comptabilisee
    effectue effectuee execute executed executee paid paye payee posted processed reussi settled succeeded termine
    terminee traite traitee valide validee
""")
_QUALIFIERS = _set("non not partial partially partiel partiellement pas")
_BALANCE_TEXT = re.compile(
    r"(?:(?:ancien|nouveau|opening|closing) (?:solde|balance)|(?:solde|saldo|balance)(?: (?:initial|final|precedent"
    r"|anterieur|anterior|crediteur|debiteur|au|le|brought|carried|forward|b/f|c/f|en (?:debut|fin) de periode))+"
    r"|tota(?:l|ux) des (?:mouvements|operations|debits|credits))(?: (?:au|crediteur|debiteur))*[\d/ .:-]*"
    r"|(?:solde|saldo|balance)(?: du)? \d+[-/.]\d+[-/.]\d+"
)
MAY_BE_BALANCE = re.compile("sold|sald|balance|tota", re.IGNORECASE)


def is_direction_header(tokens: Sequence[str], keywords: Collection[str]) -> bool:
    """Return whether a header names a debit or credit direction: « Paid in », not « Amount in EUR »."""
    return any(word in keywords and (word not in _SHORT or word == tokens[-1]) for word in tokens)


def are_statement_headers(headers: Sequence[str]) -> bool:
    """Return whether headers are those of a bank statement rather than a list of people."""
    header_tokens = [{*split_header_words(header)} for header in headers]
    needed = (_DAY, _set("description label libelle"), MONEY)
    is_of_people = any(words & _PEOPLE or words == {"nom"} for words in header_tokens)
    return not is_of_people and all(any(words & keywords for words in header_tokens) for keywords in needed)


def is_date_header(header: str) -> bool:
    return not _DAY.isdisjoint(split_header_words(header))


def is_secondary_amount(tokens: Collection[str], extra_keywords: Collection[str] = ()) -> bool:
    """Return whether a header names a tax, fee or other amount that is not the transaction's."""
    return any(word in SECONDARY or word in extra_keywords for word in tokens) and not _INCLUSIVE & set(tokens)


def is_fee_header(tokens: set[str]) -> bool:
    """Return whether a header names bank fees: « Commission » does, « Avant commission » does not."""
    return bool(tokens & _FEES) and not tokens & _NOT_FEES


def rank_date_header(tokens: Collection[str]) -> int:
    """Rank a date column by its header: booking 0, unspecified 1, creation 2, value date 3."""
    ranks = ((_BOOKED, 0), (_VALUE, 3), (_INITIATED, 2))
    return next((rank for meaning, rank in ranks if meaning & set(tokens)), 1)


def parse_debit_credit_sign(cell: str) -> int:
    """Return -1 for a debit indicator, 1 for a credit indicator, otherwise 0."""
    word = normalize(cell)
    if word in _DEBIT_MARKS:
        return -1
    if word in _CREDIT_MARKS:
        return 1
    return 0


@lru_cache(maxsize=100)
def is_booked_status(state: str) -> bool | None:
    """Return whether a status means that the transaction is booked; None if it is unclear."""
    if is_offline(state) or normalize(state) == "a venir":
        return False
    tokens = set(split_header_words(state))
    if tokens & _QUALIFIERS:
        return None
    if tokens & _NOT_BOOKED:
        return False
    if tokens & _DONE:
        return True
    return None


def is_offline(state: str) -> bool:
    """Return whether a site's status means that the money was handed to the association, not paid on the site."""
    return "hors ligne" in " ".join(split_header_words(state))


def is_refunded(state: str) -> bool:
    """Return whether a status means that the payment was fully refunded."""
    return is_booked_status(state) is False and normalize(state).startswith(("rembourse", "refunded"))


def is_refused(state: str) -> bool:
    """Return whether a status means that the payer's bank refused the payment."""
    return normalize(state).startswith("refuse")


def normalize_bank_status(state: str) -> str:
    """Return the key under which the user's answer about a status is remembered."""
    return "-".join(split_header_words(state))


def is_balance_label(text: str) -> bool:
    """Return whether a text surely labels a balance: « Solde au 30/11/2026 », but not « Solde 2026 »."""
    return bool(MAY_BE_BALANCE.search(text) and _BALANCE_TEXT.fullmatch(normalize(text)))
