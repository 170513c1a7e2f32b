"""Recognise civilities, first names, and the names of persons and of organisations."""

import re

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
_PARTICLES_TEXT = """
    abd abou ait al ben bou d da dal dalla das de dei del della den der des di do dos du el la las le les los mac mc
    ould saint sainte st ten ter van vanden vander von zu
"""
_PARTICLES = frozenset(_PARTICLES_TEXT.split())
_FIRST_NAMES_TEXT = """
    adele adrien agathe agnes aicha alain albert alex alexandra alexandre alexis alice aline alison amelie amina
    anais andre andree ange anna anne annick annie anthony antoine antonio arlette armelle arnaud arthur audrey
    aurelie aurelien aurore axel baptiste beatrice benjamin benoit bernadette bernard bertrand brigitte bruno
    camille carine carole caroline catherine cecile cedric celine chantal charles charlotte chloe christelle
    christian christiane christine christophe claire clara claude claudine clement colette corinne cyril cyrille
    damien daniel daniele david delphine denis denise didier dominique edith elisabeth elise elodie emile emilie
    emma emmanuel emmanuelle enzo eric estelle etienne eva evelyne fabien fabienne fabrice fanny fatima fatou
    felix florence florent florian france franck francois francoise frederic frederique gabriel gaelle genevieve
    georges gerald geraldine gerard germain ghislaine gilbert gilles ginette guillaume guy gwenaelle hamid hassan
    helene henri herve hubert hugo hugues ibrahim ines irene isabelle jacqueline jacques jade jean jeanne jeannine
    jennifer jeremy jerome joel joelle jonathan jose joseph josette josiane julie julien juliette karim karine
    kevin laetitia laura laure laurence laurent lea leila lena leo liliane lina lise loic lola louis louise luc
    lucas lucette lucie lucien ludovic lydie madeleine magali manon marc marcel marguerite maria marie marine
    marion marlene martine mathieu mathilde matthieu maud maurice max maxime melanie michel michele mireille
    mohamed monique morgane muriel myriam nadege nadia nadine nathalie nathan nicolas nicole noah noel noemie
    odette odile olivier pascal pascale patrice patricia patrick paul paulette pauline philippe pierre quentin
    rachid raphael raymond regine remi rene renee robert roger roland romain romane sabine sabrina sacha samuel
    sandra sandrine sarah sebastien serge severine simon simone solange sonia sophie stephane stephanie sylvain
    sylvie theo therese thierry thomas timeo valentin valerie vanessa veronique victor vincent virginie viviane
    william xavier yann yannick yves yvette yvonne zoe
"""
_FIRST_NAMES = frozenset(_FIRST_NAMES_TEXT.split())
_AMBIGUOUS_NAMES_TEXT = """
    albert andre antoine arnaud benoit bernard bertrand charles clement daniel david denis etienne francois georges
    gerard germain gilbert guillaume herve hubert jacques joseph laurent louis lucas mathieu maurice michel nicolas
    noel olivier raymond robert roger roland simon thomas vincent
"""
_AMBIGUOUS_NAMES = frozenset(_AMBIGUOUS_NAMES_TEXT.split())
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


def is_particle(word: str) -> bool:
    return normalize(word) in _PARTICLES


def is_first_name(text: str) -> bool:
    """Return whether a text is a common first name, e.g. « Claire », « Jean-Luc » or « Anne Marie »."""
    if len(text.split()) > 2:
        return False
    first_word = re.split(r"[\s-]", normalize(text), maxsplit=1)[0]
    return first_word in _FIRST_NAMES


def is_sure_first_name(word: str) -> bool:
    """Return whether a word is a common first name and, unlike « Bernard » or « Thomas », a rare family name."""
    return is_first_name(word) and normalize(word).partition("-")[0] not in _AMBIGUOUS_NAMES


def is_person_name(text: str) -> bool:
    """Return whether a name is probably a person's: a first name and one family name, in either order."""
    parts = [part for part in text.split() if not is_particle(part)]
    is_plain = len(parts) == 2 and all(part.replace("-", "").isalpha() for part in parts)
    if not is_plain or not any(map(is_first_name, parts)):
        return False
    return not is_organisation_name(text) and normalize(parts[0]) != "chez"


def is_organisation_name(text: str) -> bool:
    """Return whether a name contains a business word, e.g. « Boulangerie du Port » or « Aubert SARL »."""
    return not _FIRMS.isdisjoint(split_words(text.partition(",")[0]))


def is_civility(text: str) -> bool:
    """Return whether a word is a title such as « M. », « Mme » or « Docteur »."""
    return normalize(text).rstrip(".") in _CIVILITIES
