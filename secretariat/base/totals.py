"""Tells the line of a list that sums up the others from a firm that is called Total."""

from __future__ import annotations

import re

from secretariat.base.text import words

_WORD = r"tota(?:ls?|ux)\b"
_SUMMED = (
    r"(?:\d+|a|au|d|de|du|l|la|le|general|generaux|ht|ttc|eur|euro|liste|ligne|actif|active|adherente?|membre|cotisant"
    r"|cotisation|entreprise|societe|structure|personne|contact|homme|femme|inscrite?|inscription|participante?"
    r"|presente?|invite|place|billet|repas|achat|charge|depense|frais|produit|recette|classe|compte"
    r"|(?:paye|regle|encaisse|recu)r?)s?\b"
)
_TOTAL = re.compile(rf"(?:sous ?|sub ?|grand |montant |\d+ ){_WORD}|{_WORD}(?:$| {_SUMMED})")
_BEGUN = re.compile(_WORD)


def is_total(name: str) -> bool:
    """« Total », « Sous-total Niort », « Total des achats », but not « Total Énergies ».

    It is a firm all the same where its line tells where it is found: an address, an e-mail, an account of its own.
    """
    return bool(_TOTAL.match(" ".join(words(name))))


def may_be_total(name: str) -> bool:
    """« Total Niort » and « Total Énergies »: only the figures, or the user, can tell."""
    return bool(_BEGUN.match(" ".join(words(name))))
