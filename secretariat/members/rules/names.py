"""The names of people as they are written: civility, first name, family name, in one text or in another order."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from secretariat.base.text import fold, words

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
# Of two names, the one that people are seldom called by is the family's.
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
    """The parts of a name written in one cell."""

    civility: str
    first_name: str
    last_name: str
    function: str


def split_full_name(text: str, *, family_first: bool = False, organisation: str = "") -> FullName:
    """« Mme Claire AUBERT, gérante », « AUBERT Claire », « Aubert, Claire », « M. et Mme Aubert ».

    ``family_first`` says which name begins the others of the list: it serves where nothing else tells, not even the
    name of the organisation (« Petit Bernard » of « Petit & Fils »).
    """
    civility, parts, behind = _cut(text)
    named = " ".join(parts)
    if behind.istitle() and len(behind.split()) == 1 and not civility and (len(parts) == 1 or named.isupper()):
        return FullName("", behind, named, "")
    capitals = [part for part in parts if _is_shouted(part)]
    if capitals and len(capitals) < len(parts):
        first = [part for part in parts if part not in capitals]
        return FullName(civility, " ".join(first), " ".join(capitals), behind)
    if all(map(_is_particle, parts[:-1])):  # « M. Le Goff », « Mme Aubert »
        return FullName(civility, "", named, behind)
    told = _family_first(parts, organisation)
    if family_first if told is None else told:
        at = next((at for at, part in enumerate(parts[:-1], start=1) if not _is_particle(part)), 1)
        return FullName(civility, " ".join(parts[at:]), " ".join(parts[:at]), behind)
    return FullName(civility, parts[0], " ".join(parts[1:]), behind)


def lists_family_first(texts: Iterable[str], *, unless_told: bool) -> bool:
    """Whether most of the names in a column begin with the family's."""
    told = [order for text in texts if (order := _family_first(_cut(text)[1])) is not None]
    return sum(told) * 2 > len(told) if told else unless_told


def _cut(text: str) -> tuple[str, list[str], str]:
    """The civility, the names, and what stands behind a comma."""
    named, _comma, behind = (part.strip() for part in text.partition(","))
    parts = named.split()
    count = 0
    if len(parts) > 1 and is_civility(parts[0]):
        is_couple = len(parts) > 3 and fold(parts[1]) in ("et", "ou", "&") and is_civility(parts[2])
        count = 3 if is_couple else 1
    return " ".join(parts[:count]), parts[count:], behind


def _family_first(parts: Sequence[str], organisation: str = "") -> bool | None:
    """Whether a name begins with the family's: the strongest sign that only its first or its last word bears tells."""
    for is_family in (
        _is_shouted,
        lambda word: not _INITIALS.fullmatch(word),
        lambda word: fold(word).partition("-")[0] not in _FIRST_NAMES,
        _is_particle,
        lambda word: fold(word) in words(organisation),
    ):
        if parts and is_family(parts[0]) != is_family(parts[-1]):
            return is_family(parts[0])
    return None


def _is_shouted(word: str) -> bool:
    return word.isupper() and len(word) > 1 and "." not in word


def _is_particle(word: str) -> bool:
    return fold(word) in _PARTICLES


def is_first_name(text: str) -> bool:
    """Whether people are often called so: « Claire », « Jean-Luc », « Anne Marie »."""
    return len(text.split()) < 3 and re.split(r"[\s-]", fold(text), maxsplit=1)[0] in _FIRST_NAMES


def is_addressed(text: str) -> bool:
    """Whether a name is surely a person's: « Mme Claire Aubert », « M. et Mme Aubert », not « Mr Bricolage »."""
    if text[:1] not in ("M", "m"):
        return False
    civility, parts, _behind = _cut(text)
    return bool(civility) and (" " in civility or any(map(is_first_name, parts))) and not is_of_firm(text)


def is_of_person(text: str) -> bool:
    """Whether a name is more likely a person's than a firm's: a first name and one family name, in either order."""
    parts = [part for part in text.split() if not _is_particle(part)]
    is_plain = len(parts) == 2 and all(part.replace("-", "").isalpha() for part in parts)
    return is_plain and any(map(is_first_name, parts)) and not is_of_firm(text) and fold(parts[0]) != "chez"


def is_of_firm(text: str) -> bool:
    """Whether a name is surely an organisation's, in a list of people: « Boulangerie du Port », « Aubert SARL »."""
    return not _FIRMS.isdisjoint(words(text.partition(",")[0]))


def bears_name(email: str, last_name: str) -> bool:
    """Whether an address is somebody's own: « c.aubert@… »."""
    name = re.sub(r"\W", "", fold(last_name))
    return len(name) > 2 and name in re.sub(r"[\W_]", "", email.partition("@")[0].lower())


def is_civility(text: str) -> bool:
    """Whether a word is « M. », « Mme », « Docteur »…"""
    return fold(text).rstrip(".") in _CIVILITIES
