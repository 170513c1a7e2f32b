"""Split people's names into civility, first name and family name, and distinguish them from company names."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.core.text_normalization import normalize, split_words

_CIVILITIES = frozenset(
    (
        "m",
        "mr",
        "mme",
        "mlle",
        "monsieur",
        "madame",
        "dr",
        "docteur",
        "me",
        "maitre",
        "mrs",
        "ms",
        "pr",
        "professeur",
    )
)
_PARTICLES = frozenset(("de", "du", "des", "d", "la", "le", "les", "van", "von", "der", "den", "el", "al", "ben", "di"))
_INITIALS = re.compile(r"(?:\w{1,2}\.-?)+")
# Of two names, the one that is not a common first name is taken as the family name.
_FIRST_NAMES_TEXT = """
    adele adrien agathe agnes aicha alain albert alex alexandra alexandre alexis alice aline alison amelie amina
    anais andre andree ange anna anne annick annie anthony antoine antonio arlette armelle arnaud arthur audrey
    aurelie aurelien aurore axel baptiste beatrice benjamin benoit bernadette bernard bertrand brigitte bruno
    camille carine carole caroline catherine cecile cedric celine chantal charles charlotte chloe christelle
    christian christiane christine christophe claire claude claudine clement colette corinne cyril cyrille damien
    daniel daniele david delphine denis denise didier dominique edith elisabeth elise elodie emile emilie emma
    emmanuel emmanuelle eric estelle etienne eva evelyne fabien fabienne fabrice fanny fatima fatou felix florence
    florent florian france franck francois francoise frederic frederique gabriel gaelle genevieve georges gerald
    geraldine gerard germain ghislaine gilbert gilles ginette guillaume guy gwenaelle hamid hassan helene henri
    herve hubert hugo hugues ibrahim ines irene isabelle jacqueline jacques jean jeanne jeannine jennifer jeremy
    jerome joel joelle jonathan jose joseph josette josiane julie julien juliette karim karine kevin laetitia
    laura laure laurence laurent lea leila leo liliane lise loic louis louise luc lucas lucette lucie lucien
    ludovic lydie madeleine magali manon marc marcel marguerite maria marie marine marion marlene martine mathieu
    mathilde matthieu maud maurice max maxime melanie michel michele mireille mohamed monique morgane muriel
    myriam nadege nadia nadine nathalie nicolas nicole noel noemie odette odile olivier pascal pascale patrice
    patricia patrick paul paulette pauline philippe pierre quentin rachid raphael raymond regine remi rene renee
    robert roger roland romain sabine sabrina samuel sandra sandrine sarah sebastien serge severine simon simone
    solange sonia sophie stephane stephanie sylvain sylvie theo therese thierry thomas valentin valerie vanessa
    veronique victor vincent virginie viviane william xavier yann yannick yves yvette yvonne zoe
"""
_FIRST_NAMES = frozenset(_FIRST_NAMES_TEXT.split())
LEGAL_FORMS = frozenset(
    (
        "asso",
        "association",
        "ets",
        "eurl",
        "sa",
        "sarl",
        "sas",
        "sasu",
        "sci",
        "scic",
        "scop",
        "snc",
        "societe",
        "ste",
    )
)
_FIRMS_TEXT = """
    agence amicale ateliers boucherie boulangerie brasserie cabinet cie club college comite communaute cooperative earl
    ecole entreprise etablissements federation fondation gaec garage groupe hopital hotel imprimerie institut librairie
    ambulances amis assurances automobiles banque carrosserie coiffure credit fleurs immobilier optique taxi
    lycee mairie menuiserie pharmacie restaurant syndicat transports universite
    associes atelier cave caves centre cfa chambre consulting cuma domaine fils freres gfa gie industrie industries
    laboratoire laboratoires scea scev scm scp selarl sem services solutions studio technologies vignoble vignobles
"""
_FIRMS = (LEGAL_FORMS - {"sa"}) | frozenset(_FIRMS_TEXT.split())


class FullName(NamedTuple):
    """Hold the parts of a name written in one cell."""

    civility: str
    first_name: str
    last_name: str
    function: str


def split_full_name(text: str, *, family_first: bool = False, organisation: str = "") -> FullName:
    """Split a name such as « Mme Claire AUBERT, gérante », « Aubert, Claire » or « M. et Mme Aubert ».

    ``family_first`` is the order used in the rest of the list. It applies only if neither the name nor ``organisation``
    reveals the order (« Petit Bernard » of « Petit & Fils »).
    """
    civility, parts, suffix = _split_civility(text)
    name_text = " ".join(parts)
    if suffix.istitle() and len(suffix.split()) == 1 and not civility and (len(parts) == 1 or name_text.isupper()):
        return FullName("", suffix, name_text, "")
    capitals = [part for part in parts if _is_all_caps(part)]
    if capitals and len(capitals) < len(parts):
        first = [part for part in parts if part not in capitals]
        return FullName(civility, " ".join(first), " ".join(capitals), suffix)
    if all(map(_is_particle, parts[:-1])):  # « M. Le Goff », « Mme Aubert »
        return FullName(civility, "", name_text, suffix)
    detected = _detect_family_first(parts, organisation)
    if family_first if detected is None else detected:
        index = next((index for index, part in enumerate(parts[:-1], start=1) if not _is_particle(part)), 1)
        return FullName(civility, " ".join(parts[index:]), " ".join(parts[:index]), suffix)
    return FullName(civility, parts[0], " ".join(parts[1:]), suffix)


def build_name_sort_key(full_name: str) -> str:
    """Return the sort key of a person known only by name, like that of a party: family name first, no accents."""
    name = split_full_name(full_name)
    return normalize(f"{name.last_name} {name.first_name}")


def is_column_family_first(texts: Iterable[str], *, default: bool) -> bool:
    """Return whether most names in a column begin with the family name, or ``default`` if none shows it."""
    orders = [order for text in texts if (order := _detect_family_first(_split_civility(text)[1])) is not None]
    return sum(orders) * 2 > len(orders) if orders else default


def _split_civility(text: str) -> tuple[str, list[str], str]:
    """Split a name into ``(civility, words of the name, text after the comma)``."""
    name_text, _comma, suffix = (part.strip() for part in text.partition(","))
    parts = name_text.split()
    count = 0
    if len(parts) > 1 and is_civility(parts[0]):
        is_couple = len(parts) > 3 and normalize(parts[1]) in ("et", "ou", "&") and is_civility(parts[2])
        count = 3 if is_couple else 1
    return " ".join(parts[:count]), parts[count:], suffix


def _detect_family_first(parts: Sequence[str], organisation: str = "") -> bool | None:
    """Return whether a name begins with the family name, or None if that is unclear.

    The strongest clue that applies to only the first or only the last word decides.
    """
    for is_family in (
        _is_all_caps,
        lambda word: not _INITIALS.fullmatch(word),
        lambda word: normalize(word).partition("-")[0] not in _FIRST_NAMES,
        _is_particle,
        lambda word: normalize(word) in split_words(organisation),
    ):
        if parts and is_family(parts[0]) != is_family(parts[-1]):
            return is_family(parts[0])
    return None


def _is_all_caps(word: str) -> bool:
    return word.isupper() and len(word) > 1 and "." not in word


def _is_particle(word: str) -> bool:
    return normalize(word) in _PARTICLES


def is_first_name(text: str) -> bool:
    """Return whether a text is a common first name, e.g. « Claire », « Jean-Luc » or « Anne Marie »."""
    return len(text.split()) < 3 and re.split(r"[\s-]", normalize(text), maxsplit=1)[0] in _FIRST_NAMES


def is_titled_person_name(text: str) -> bool:
    """Return whether a name has a civility and is surely a person's.

    « Mme Claire Aubert » and « M. et Mme Aubert » are; « Mr Bricolage » is not.
    """
    if text[:1] not in ("M", "m"):
        return False
    civility, parts, _suffix = _split_civility(text)
    return bool(civility) and (" " in civility or any(map(is_first_name, parts))) and not is_organisation_name(text)


def is_person_name(text: str) -> bool:
    """Return whether a name is probably a person's: a first name and one family name, in either order."""
    parts = [part for part in text.split() if not _is_particle(part)]
    is_plain = len(parts) == 2 and all(part.replace("-", "").isalpha() for part in parts)
    return (
        is_plain and any(map(is_first_name, parts)) and not is_organisation_name(text) and normalize(parts[0]) != "chez"
    )


def is_organisation_name(text: str) -> bool:
    """Return whether a name contains a business word, e.g. « Boulangerie du Port » or « Aubert SARL »."""
    return not _FIRMS.isdisjoint(split_words(text.partition(",")[0]))


def email_contains_name(email: str, last_name: str) -> bool:
    """Return whether the local part of an e-mail address contains the family name, as in « c.aubert@… »."""
    name = re.sub(r"\W", "", normalize(last_name))
    return len(name) > 2 and name in re.sub(r"[\W_]", "", email.partition("@")[0].lower())


def is_civility(text: str) -> bool:
    """Return whether a word is a title such as « M. », « Mme » or « Docteur »."""
    return normalize(text).rstrip(".") in _CIVILITIES
