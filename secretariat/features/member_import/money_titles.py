"""Tell what the title of a column suggests about the money in it."""

from __future__ import annotations

import enum
import re
from collections.abc import Iterable

from secretariat.formats.header_detection import split_header_words
from secretariat.importing.cells import is_paid_word


class TitleHint(enum.Enum):
    """Enumerate what a title may suggest, each with its pattern. The first that matches is taken."""

    NOT_MONEY = (
        r"^(?:n|no|num\w*|nb\w*|nombre|dates?|jours?|mois|age|annee|ans?|code|id|lot|ref|reference|taille|poids|pointure|duree|heures?|niveau|classe"
        r"|classement|points?|dossard|groupe|equipe|qf|quotient|dep\w*t|anciennete|banque)\b"
        r"|\b(?:postal|interieur|capital|chiffre|ca|effectifs?|salaries|surface|voix)\b"
        r"|\b(?:no|num|numeros?)$|\b(?:ch|vir|recu|remise)\w*(?: \d)? n$"
    )
    METHOD = r"^(?:mode|moyen|type de (?:paie|regl))"
    APART = r"\b(?:dons?|caution)\b"
    BALANCE = r"\b(?:reste|restant|solde|impaye|manque|reliquat|doit\b|rap\b|non (?:paye|regle))"
    DISCOUNT = r"\b(?:red\b|reduc|remises?\b|promo|rabais|ristourne|deduc|avoir\b|degressi)"
    VOUCHER = r"\b(?:pass\b|pass ?sport|ancv|coupon|aides?\b|caf\b|bons?\b|ch\w* vac)"
    DUE = r"\b(?:due?s?(?: en)?(?: eur\w*| \d+| annee| saison| total)*$|a (?:payer|regler|verser)|demandee?\b|net$)"
    PART = (
        r"\b(?:cheques?|chq|ch|especes?|esp|liquide|virements?|virt?|cb|hello ?asso|prelevements?|prlv|acomptes?|arrhes"
        r"|echeances?|ech|mensualites?)\d*\b"
    )
    PAID = r"\b(?:(?:paye|regle|verse|encaisse|recu|percu|acquitte|paie)e?(?:ment)?s?|re?glt|paid|a jour)\d*\b"
    PERIOD = r"\b(?:t ?\d|trim\w*|semestre|(?:sept|oct|nov|dec)(?:\w+bre)?|janv?(?:ier)?|fev\w*|mars|avr\w*|mai|juin)\b"
    TOTAL = r"\b(?:total|ttc)\b|^(?:montant|somme)(?: en| eur\w*| \d+)*$"
    FEE = r"\b(?:adh|adhesions?)\b"
    PRICE = r"\b(?:tarifs?|prix|coti\w*|montant|forfait|cout|frais|suppl?\w*|majoration)\b|^(?:cours|activites?)[ \d]*$"
    NONE = ""


_STATUS_TITLE = re.compile(
    r"(?:statut|status|etat|state|situation)(?: (?:d[eu]?|la?|adherente?|membre|dossier|inscription|demande))*"
)
_YEAR_TITLE = re.compile(r"(?:saison )?20\d\d(?: (?:20)?\d\d)?|2\d [23]\d")
_DUES_WORDS = re.compile(
    r"\b(?:\w{1,2}|\d\w*|montants?|somme|total|deja|coti\w*|adhesions?|famille|foyer|jour|euros?|eur|xpf|saison|par"
    r"|encaisser|deposer|partir|debut|fin|dates?|modes?|moyens?|type|statut|status|etat|oui|non|est|effectue|dues"
    r"|adherents?|membre|annee|annuel(?:le)?s?|exercice|asso\w*|ttc|f?cfp|num\w*"
    r"|solde|inscriptions?|bancaires?|carte|ligne|dont|des|premiere?|seconde?|derniere?|\w+ieme)\b"
)


def is_payment_status_column(header: str, cells: Iterable[str]) -> bool:
    """Return whether a column « Statut » or « État » says « Payé », and is to be read as if that were its title."""
    return bool(_STATUS_TITLE.fullmatch(" ".join(split_header_words(header)))) and any(map(is_paid_word, cells))


def has_other_subject(title: str) -> bool:
    """Return whether the title of a payment names something other than the dues, as « Repas payé » does."""
    if re.search(r"\bfois\b|\d ?x\b", title):  # « Paiement en 3x » says how somebody will pay
        return True
    subject = re.sub(f"{TitleHint.PAID.value}|{TitleHint.PART.value}|{TitleHint.PERIOD.value}", "", title)
    return bool(_DUES_WORDS.sub("", subject).strip())


def is_dues_title(header: str) -> bool:
    """Return whether a title names the dues or a year and nothing else, as « Cotisation 2026 » does."""
    title = " ".join(split_header_words(header))
    names_dues = mentions_dues(title) and not re.search(r"\b(?:debut|fin)\b", title)
    return bool(names_dues or _YEAR_TITLE.fullmatch(title)) and not has_other_subject(title)


def mentions_dues(text: str) -> bool:
    """Return whether a text names dues or a renewal; « montant » or « tarif » alone does not."""
    return any(word.startswith(("cotis", "adhesion", "dues", "renouvellement")) for word in split_header_words(text))


def is_instalment_title(header: str) -> bool:
    """Return whether a title names a means of payment or an instalment."""
    return find_title_hint(header) is TitleHint.PART


def find_title_hint(header: str) -> TitleHint:
    """Return what the title of a column suggests that it holds."""
    title = " ".join(split_header_words(header))
    return next(hint for hint in TitleHint if re.search(hint.value, title))


def is_fee_title(header: str) -> bool:
    """Return whether a title names the membership, as « Droit d'adhésion » does."""
    return find_title_hint(header) is TitleHint.FEE


def is_money_title(header: str) -> bool:
    """Return whether a title suggests a price or a payment."""
    return find_title_hint(header) not in (TitleHint.NONE, TitleHint.NOT_MONEY)


def is_gift_title(header: str) -> bool:
    """Return whether a title names a gift, and not the dues with it as « Cotisation + don » does."""
    return not {"don", "dons", "donation"}.isdisjoint(split_header_words(header)) and not mentions_dues(header)


def is_voucher_title(header: str) -> bool:
    """Return whether a title names a voucher or an aid, such as « Pass'Sport »."""
    return bool(re.search(TitleHint.VOUCHER.value, " ".join(split_header_words(header))))
