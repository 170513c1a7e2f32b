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
_ANYWHERE = re.compile(r"\btota(?:le?s?|ux)\b|^(?:somme|cumul)\b")
_FIRM = re.compile(r"total (?:energies|direct|access|pacifique)\b|.* (?:sa|sas|sasu|sarl|se)$")


def is_total(name: str) -> bool:
    """« Total », « Sous-total Niort », « Total des achats », but not « Total Énergies ».

    It is a firm all the same where its line tells where it is found: an address, an e-mail, an account of its own.
    """
    return bool(_TOTAL.match(" ".join(words(name))))


def may_be_total(name: str) -> bool:
    """« Total Niort » and « Total Énergies »: only the figures, or the user, can tell."""
    return bool(_BEGUN.match(" ".join(words(name))))


def is_likely_total(name: str) -> bool:
    """One that may be, and that nothing in its name makes a firm: « Total Niort », « Total chèques »."""
    return may_be_total(name) and not _FIRM.match(" ".join(words(name)))


def speaks_of_total(name: str) -> bool:
    """« Coût total » and « Station Total » too: it is one only where its figure is a sum."""
    return bool(_ANYWHERE.search(" ".join(words(name))))
