"""What banks call their columns, in the languages of their exports: each a list of folded words."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from functools import lru_cache

from secretariat.base.text import fold
from secretariat.interchange.layout import folded_words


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
BEST = _set("account compte eur euro euros total")
"""Of several amounts, the one that the account itself saw."""
ACCOUNT = _set("""
    account accountnum accountnumber auftragskonto compte comptes conto cuenta konto kontonummer rekening
    rekeningnummer
""")
OTHERS = _set("""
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
_BESIDE_FEES = _set("after apres avant before brut gross hors inclus inscription livraison net")
STATUS = _set("etat state status statut")
FRENCH = _set("libelle montant solde valeur")
ASIDE = _set("""
    category categorie categories change class code comment commentaire commission commissions courte devise exchange
    fee fees foreign frais ht local locale original origine personnelle pointage rate sous statut subcategory tag tags
    taux tax taxe tva type vat
""")
UNTOLD = ASIDE | _set("additionnel amount montant moyen verse versement")
"""Of columns that are no part of the text of a line."""
ORDER = _set("commande order")
SOLD = _set("""
    adherent attendee buyer campagne company d de description designation donateur du entreprise event first formulaire
    formule l la last libelle name nom organisme participant payeur prenom produit raison sociale societe tarif
""")
"""All the words of the headers that tell who ordered what. Any other may be a question of the form: diet, health."""
TICKET = "billet"
"""Before the number of a ticket in the text of its line, in any language: the text is part of the fingerprint."""
EUROS = _set("eur euro euros")
ELSEWHERE = _set("etrangere fee foreign frais local locale orig original origine")
"""Of a currency that is not that of the account."""
_IN_ALL = _set("inclusive incl including ttc")
_SHORT = _set("af bij dare in out uit")
_BOOKED = _set("""
    boekdatum booked booking buchung buchungstag completed comptabilisation comptable fin posted posting
    settled settlement
""")
_VALUE = _set("available rente rentedatum val valeur valor value valuta valutadatum versement wertstellung")
_LATER = _set("creation created debut initiated started transaction")
MONEY = OUT | IN | AMOUNT | BALANCE
LEDGER = _set("journalcode ecriturenum comptenum")
_DAY = _set("data date dateop datum fecha jour")
_PEOPLE = _set("adherent adresse courriel email firstname mail member membre prenom siret telephone")
USUAL = MONEY | TEXT | _BOOKED | _VALUE | _DAY

_SPENT = _set("- af afschrijving d dare dbit debet debit dr out s soll sortie uit")
_CAME = _set("+ avere bij c cr crdt credit h haben in entree")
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
_BUT = _set("non not partial partially partiel partiellement pas")
_BALANCE_TEXT = re.compile(
    r"(?:(?:ancien|nouveau|opening|closing) (?:solde|balance)|(?:solde|saldo|balance)(?: (?:initial|final|precedent"
    r"|anterieur|anterior|crediteur|debiteur|au|le|brought|carried|forward|b/f|c/f|en (?:debut|fin) de periode))+"
    r"|tota(?:l|ux) des (?:mouvements|operations|debits|credits))(?: (?:au|crediteur|debiteur))*[\d/ .:-]*"
    r"|(?:solde|saldo|balance)(?: du)? \d+[-/.]\d+[-/.]\d+"
)
MAY_BE_BALANCE = re.compile("sold|sald|balance|tota", re.IGNORECASE)


def is_side(said: Sequence[str], meaning: Collection[str]) -> bool:
    """Whether a header names one side: « Amount in EUR » does not, « Paid in » does."""
    return any(word in meaning and (word not in _SHORT or word == said[-1]) for word in said)


def are_of_statement(headers: Sequence[str]) -> bool:
    """Whether a list has the headers of a statement, and none of a list of people."""
    said = [{*folded_words(header)} for header in headers]
    needed = (_DAY, _set("description label libelle"), MONEY)
    is_of_people = any(words & _PEOPLE or words == {"nom"} for words in said)
    return not is_of_people and all(any(words & each for words in said) for each in needed)


def is_aside(said: Collection[str], more: Collection[str] = ()) -> bool:
    """Whether an amount is another one than that of the movement: its tax, its fee, its balance."""
    return any(word in ASIDE or word in more for word in said) and not _IN_ALL & set(said)


def is_fee(said: set[str]) -> bool:
    """Whether a header names what a bank keeps: « Commission » does, « Avant commission » does not."""
    return bool(said & _FEES) and not said & _BESIDE_FEES


def day_rank(said: Collection[str]) -> int:
    """Which of several days comes first: that on which the bank books, before that from which it counts."""
    ranks = ((_BOOKED, 0), (_VALUE, 3), (_LATER, 2))
    return next((rank for meaning, rank in ranks if meaning & set(said)), 1)


def way_of(cell: str) -> int:
    """-1 for « débit », 1 for « crédit », 0 for anything else."""
    word = fold(cell)
    return -1 if word in _SPENT else 1 if word in _CAME else 0


@lru_cache(maxsize=100)
def is_booked(state: str) -> bool | None:
    """Whether a movement that has this state is one of the account; nothing where its words do not tell."""
    said = set(folded_words(state))
    return None if said & _BUT else False if said & _NOT_BOOKED else True if said & _DONE else None


def is_refunded(state: str) -> bool:
    """Whether a payment that has this state was given back whole."""
    return is_booked(state) is False and fold(state).startswith(("rembourse", "refunded"))


def key(state: str) -> str:
    """A state as its answer is remembered."""
    return "-".join(folded_words(state))


def is_balance(text: str) -> bool:
    """Whether a text is what only a bank writes: « Solde au 30/11/2026 », but not « Solde 2026 »."""
    return bool(MAY_BE_BALANCE.search(text) and _BALANCE_TEXT.fullmatch(fold(text)))
