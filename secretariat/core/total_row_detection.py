"""Distinguish the total rows of an imported list from companies named Total."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import split_words

_WORD = r"tota(?:ls?|ux)\b"
_SUMMED = (
    r"(?:\d+|a|au|d|de|du|l|la|le|general|generaux|ht|ttc|eur|euro|liste|ligne|actif|active|adherente?|membre|cotisant"
    r"|cotisation|entreprise|societe|structure|personne|contact|homme|femme|inscrite?|inscription|participante?"
    r"|presente?|invite|place|billet|repas|achat|charge|depense|frais|produit|recette|classe|compte"
    r"|(?:paye|regle|encaisse|recu)r?)s?\b"
)
_TOTAL = re.compile(rf"(?:sous ?|sub ?|grand |montant |\d+ ){_WORD}|{_WORD}(?:$| {_SUMMED})")
_STARTS_WITH_TOTAL = re.compile(_WORD)
_ANYWHERE = re.compile(r"\btota(?:le?s?|ux)\b|^(?:somme|cumul)\b")
_FIRM = re.compile(r"total (?:energies|direct|access|pacifique)\b|.* (?:sa|sas|sasu|sarl|se)$")


def is_total_label(name: str) -> bool:
    """Return whether a name labels a total row, like « Sous-total Niort » but not « Total Énergies ».

    Callers should still treat the row as a company if it has its own address, e-mail or account.
    """
    return bool(_TOTAL.match(" ".join(split_words(name))))


def starts_with_total(name: str) -> bool:
    """Return whether a name starts with « total »; only the figures or the user can confirm a total row."""
    return bool(_STARTS_WITH_TOTAL.match(" ".join(split_words(name))))


def is_likely_total(name: str) -> bool:
    """Return whether a name starts with « total » and does not look like a company, e.g. « Total Niort »."""
    return starts_with_total(name) and not _FIRM.match(" ".join(split_words(name)))


def mentions_total(name: str) -> bool:
    """Return whether a name mentions a total anywhere; the row is one only if its figure is a sum."""
    return bool(_ANYWHERE.search(" ".join(split_words(name))))
