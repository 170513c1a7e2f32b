"""Provide eleven real statutes as interview answers; docs/statutes.md describes their clauses.

Each line is « question[.sentence] | article | words of the blanks ». A missing question means that the statutes are
silent on it.
"""

from __future__ import annotations

from datetime import date

from secretariat.application import Application
from secretariat.features.meetings.statutes.commands import AnswerQuestion
from secretariat.features.meetings.statutes.rules.interview import BlankValue, FilledBlanks, FillInSentence
from secretariat.features.meetings.statutes.rules.questions import QUESTIONS

SINCE = date(2020, 1, 1)
TEXTS = {
    "S-01": """
convener | 16 | le conseil d’administration
convener.request | 16 | le quart
convener.extraordinary_request | 17 | la moitié
notice | 16 | 15 jours
notice.clause | RI | Si le bilan moral est refusé, les administrateurs élus sont démissionnaires.
voters | 6 | les membres à jour de leur cotisation
quorum | 16 | quel que soit le nombre de présents
remote | 16 | comptent comme présents
holder | 16 | la personne de son choix
holder.extraordinary_holder | 17 | personne (pouvoirs interdits)
cap | 16 | 1 pouvoir
majority | 16 | la majorité simple
secret | 16 | d’un membre
advance | 16 | n’est pas autorisé ; est autorisé
extraordinary_quorum | 17 | les deux tiers au moins ; membres ; présents en personne
change | 17 | la majorité simple ; en assemblée générale
change.dissolution | 19 | la majorité ; suffrages exprimés ; en assemblée extraordinaire
board | 8 | Le conseil compte ; 3 membres au moins ; 25 au plus ; pour 1 an
board.election | 8 | un par un, avec plus de oui que de non
board.standing | 8 | 6 mois
board.age | 8 | 16 ans
board_meeting | 10 | la moitié au moins ; sans délai fixé
vacancy | 11 | est pourvu par le conseil
""",
    "S-02": """
convener | 8 | le conseil d’administration
convener.request | 8 | le quart
convener.agenda | 8 | le quart des membres ; sans délai fixé
convener.extraordinary_agenda | 16 | le dixième des membres ; sans délai fixé
notice | 16 | 15 jours
notice.channel | RI 8.2 | par lettre ou par e-mail
voters | RI 8.3 | les membres à jour de leur cotisation ; plus d’un mois avant
voters.legal_persons | 8 | vote par son représentant
votes | RI 8.3 | une voix
quorum | RI 8.5 | le dixième au moins ; membres ; présents, représentés ou ont voté à l’avance
quorum.dissolution_quorum | 17 | la moitié plus un
second | RI 8.5 | dans les 15 jours ; quel que soit le nombre de présents
second.extraordinary_second | 16 | au moins 15 jours plus tard ; quel que soit le nombre de présents
holder | 8 | un autre membre
holder.carried | RI 8.3 | reste valable
cap | 8 | 5 pouvoirs
cap.president_cap | RI 8.3 | n’est pas valable
blank | RI 8.3 | attribué au président
majority | RI 8.5 | la majorité ; membres présents ou représentés
tie | 8 | est prépondérante
secret.secret_elections | 5 | au scrutin secret
advance | 8 | est autorisé ; est autorisé
advance.advance_for | 8 | pour les élections seulement
extraordinary_quorum | 16 | le quart au moins ; membres ; présents en personne
change | 16 | la majorité des deux tiers ; membres présents ou représentés ; en assemblée générale
change.dissolution | 17 | la majorité des deux tiers ; membres présents ou représentés ; en assemblée extraordinaire
board | 5 | Le conseil compte ; 6 membres au moins ; 12 au plus ; pour 2 ans ; par moitié
board.election | RI 6.4 | un par un, avec plus de oui que de non
board.tie_break | RI 6.4 | le plus ancien membre est élu
board.candidacies | RI 6.2 | 1 mois
board.candidates_dues | RI 6.4 | est nécessaire
board_meeting | 6 | le tiers au moins ; 8 jours après convocation
vacancy | 5 | est pourvu par le conseil
""",
    "S-03": """
convener | 16 | la présidence
convener.extraordinary_request | 16 | le dixième
convener.agenda | 17 | le vingtième des membres ; sans délai fixé
notice | 16 | 21 jours
voters | 12 | les membres à jour de leur cotisation ; à une date fixée pour chaque assemblée
voters.legal_persons | 10 | vote par son représentant
seniority | 12 | 6 mois
votes | 18 | une voix
quorum | 19 | le dixième au moins ; membres à jour ; présents, représentés ou ont voté à l’avance
quorum.bounds | 19 | 10 ; 100
quorum.halved | 19 | ne dépasse jamais la moitié des membres
second | 19 | sans délai fixé ; quel que soit le nombre de présents
second.extraordinary_second | 19 | sans délai fixé ; avec le dixième des membres
second.extraordinary_second_bounds | 19 | 10 ; 100
remote | 18 | comptent comme présents
holder | 18 | un autre membre
cap | 18 | 1 pouvoir
majority | 19 | la majorité simple
secret.secret_elections | 20 | au scrutin secret
advance | 18 | est autorisé ; n’est pas autorisé
extraordinary_quorum | 19 | le cinquième au moins ; membres à jour ; présents, représentés ou ont voté à l’avance
extraordinary_quorum.bounds | 19 | 20 ; 200
change | 19 | la majorité des deux tiers ; suffrages exprimés ; en assemblée générale
change.dissolution | 19 | la majorité des trois quarts ; suffrages exprimés ; en assemblée générale
board | 22 | Le conseil compte ; 7 membres au moins ; 11 au plus ; pour 2 ans ; par moitié
board.election | 20 | un par un, avec plus de oui que de non
board.standing | 22 | 12 mois
board_meeting | 26 | la moitié au moins ; sans délai fixé
vacancy | 23 | est pourvu par le conseil
""",
    "S-04": """
convener | 12 | le ou la secrétaire
convener.request | 13 | le quart
convener.agenda | RI 3 | tout membre ; jusqu’à 7 jours avant
notice | art. 12 et RI 3 | 30 jours
voters | 12 | les membres à jour de leur cotisation
voters.legal_persons | 12 | vote par son représentant
seniority | 12 | 12 mois
votes | 12 | une voix
quorum | 14 | quel que soit le nombre de présents
remote | 12 | ne sont pas admis
remote.extraordinary_remote | 12 | comptent comme présents
holder | 12 | la personne de son choix
cap | 13 | sans limite
majority | 13 | la majorité ; suffrages exprimés
advance | 13 | est autorisé ; est autorisé
extraordinary_quorum | 14 | les deux tiers au moins ; membres ; présents ou représentés
change | 14 | la majorité des deux tiers ; suffrages exprimés ; en assemblée extraordinaire
change.dissolution | 16 | la majorité des deux tiers ; suffrages exprimés ; en assemblée extraordinaire
board | 8 | Il n’y a pas de conseil d’administration
""",
    "S-05": """
convener | 11 | le conseil d’administration
convener.extraordinary_convener | 12 | la présidence
convener.extraordinary_request | 12 | la moitié plus un
notice | 11 | 15 jours
voters | 8 | les membres à jour de leur cotisation
voters.legal_persons | 11 | ne vote pas
holder | 11 | la personne de son choix
cap | 11 | sans limite
majority | 11 | la majorité ; suffrages exprimés
change | 12 | la majorité ; suffrages exprimés ; en assemblée extraordinaire
change.dissolution | 12 | la majorité ; suffrages exprimés ; en assemblée extraordinaire
board | 13 | Le conseil compte ; 2 membres au moins ; sans maximum ; pour 3 ans
vacancy | 13 | est pourvu par le conseil
""",
    "S-06": """
convener | 11 | le ou la secrétaire
convener.extraordinary_convener | 12 | la présidence
convener.extraordinary_request | 12 | la moitié plus un
notice | 11 | 15 jours
voters | 11 | tous les membres
seniority | 11 | 3 mois
remote | 11 | comptent comme présents
holder | RI 3 | un autre membre
holder.extraordinary_holder | 12 | personne (pouvoirs interdits)
majority | 11 | la majorité ; membres présents ou représentés
secret | RI 3 | du cinquième des présents
secret.secret_elections | 11 | au scrutin secret
change | 12 | la majorité ; membres présents ; en assemblée extraordinaire
change.dissolution | 17 | la majorité ; membres présents ; en assemblée extraordinaire
board | 13 | Le conseil compte ; 4 membres au moins ; sans maximum ; pour 1 an
vacancy | 13 | est pourvu par le conseil
""",
    "S-07": """
convener | RI 5.3 | les membres eux-mêmes
notice | 6.2 | 15 jours
voters | 6.2 | tous les membres
voters.attendance | 6.2 | est nécessaire
quorum | 6.2 | quel que soit le nombre de présents
remote | 6.2 | comptent comme présents
majority | 6.2 | la majorité ; membres inscrits
secret.secret_elections | 6.3 | à main levée
change | 6.2 | la majorité ; membres inscrits ; en assemblée générale
board | 5 | Il n’y a pas de conseil d’administration
board.election | 6.3 | au plus grand nombre de voix
""",
    "S-08": """
convener.extraordinary_convener | 11 | la présidence
convener.extraordinary_request | 11 | le quart
notice | 10 | 15 jours
notice.channel | 10 | par lettre ou par e-mail
voters | 10 | les membres à jour de leur cotisation
voters.legal_persons | 5 | vote par son représentant
majority | 10 | la majorité du quart ; votants, si les voix contre restent sous ce seuil
secret.secret_elections | 12 | au scrutin secret
change.dissolution | 18 | la majorité du quart ; votants, si les voix contre restent sous ce seuil ; \
en assemblée extraordinaire
board | 12 | Le conseil compte ; 3 membres au moins ; 13 au plus ; pour 2 ans ; tous ensemble
board.standing | 12 | 6 mois
""",
    "S-09": """
convener | 14 | le bureau
convener.extraordinary_convener | 16 | la présidence
convener.request | 14 | le tiers
convener.extraordinary_request | 16 | la moitié plus un
convener.agenda | 14 | tout membre ; jusqu’à 7 jours avant
notice | 14 | 14 jours
notice.channel | 14 | par lettre ou par e-mail
voters | 14 | tous les membres
holder | 14 | la personne de son choix
majority | 14 | la majorité ; suffrages exprimés
secret | 14 | d’un membre
secret.secret_elections | 15 | au scrutin secret
secret.secret_statutes | 20 | au scrutin secret
change | 20 | la majorité des deux tiers ; votants, abstentions comprises ; en assemblée générale
change.dissolution | 21 | la majorité ; suffrages exprimés ; en assemblée extraordinaire
board | 12 | Le conseil compte ; 6 membres au moins ; 6 au plus ; sans durée fixée
board.election | 15 | au plus grand nombre de voix
vacancy | 12 | est pourvu par le conseil
""",
    "S-10": """
convener | 11 | la présidence
convener.extraordinary_request | 12 | la moitié plus un
convener.unannounced | 11 | peut être voté
notice | 11 | 7 jours
notice.channel | 11 | par lettre ou par e-mail
voters | 11 | les membres à jour de leur cotisation
votes | 11 | une voix
holder | 11 | la personne de son choix
holder.proxies_due | 11 | 3 jours
cap | 11 | 1 pouvoir
majority | 11 | la majorité ; membres présents ou représentés
tie | 11 | est prépondérante
secret | 11 | de l’assemblée elle-même
secret.secret_elections | 11 | à main levée
change | 12 | la majorité simple ; en assemblée extraordinaire
change.dissolution | 17 | la majorité ; suffrages exprimés ; en assemblée extraordinaire
board | 13 | Le conseil compte ; 2 membres au moins ; sans maximum ; pour 2 ans
board.candidacies | 11 | 3 jours
board.candidates_dues | 11 | est nécessaire
vacancy | 13 | est pourvu par le conseil
""",
    "S-11": """
convener | Convocations | le conseil d’administration
convener.agenda | Ordre du jour | le cinquième des membres ; jusqu’à 8 jours avant
convener.within | AGO, Périodicité | 6 mois
notice | Convocations | 15 jours
voters | Composition | tous les membres
voters.legal_persons | Composition | vote par son représentant
votes | Feuille de présence | le nombre de voix de sa catégorie
votes.extraordinary_votes | Voix | une voix
quorum | AGO, Quorum | le quart au moins ; membres ; présents ou représentés
second | AGO, Quorum | dans les 15 jours ; quel que soit le nombre de présents
holder | AGO, Quorum | la personne de son choix
holder.extraordinary_holder | AGE, Quorum | personne (pouvoirs interdits)
majority | AGO, Majorité | la majorité ; suffrages exprimés
extraordinary_quorum | AGE, Quorum | le tiers au moins ; membres ; présents en personne
change | AGE, Majorité | la majorité des deux tiers ; membres présents ; en assemblée extraordinaire
change.dissolution | AGE | la majorité des deux tiers ; membres présents ; en assemblée extraordinaire
board | Conseil | Le conseil compte ; des membres ; 30 au plus ; pour 3 ans ; par tiers
board_meeting | Réunions | quel que soit le nombre de présents ; 8 jours après convocation
""",
}


def get_default_values(line: FillInSentence) -> dict[str, BlankValue]:
    """Return the default value of each blank of a sentence, by blank name."""
    return {key: blank.default for key, blank in line.blanks.items()}


def format_sentence(line: FillInSentence, filled: FilledBlanks) -> str:
    """Return a sentence with its blanks filled in."""
    return "".join(text for text, _name in line.iter_pieces(filled))


def fill_blanks(line: FillInSentence, words: str) -> dict[str, BlankValue]:
    """Return the blank values that match the French phrases, in order; other blanks keep their defaults."""
    filled = get_default_values(line)
    remaining_keys = list(line.blanks)
    for phrase in words.split(" ; "):
        key, value = _find_blank(line, remaining_keys, phrase)
        filled[key] = value
        remaining_keys = remaining_keys[remaining_keys.index(key) + 1 :]
    return filled


def _find_blank(line: FillInSentence, keys: list[str], phrase: str) -> tuple[str, BlankValue]:
    """Return the first of these blanks that can read as ``phrase``, with the value that makes it do so."""
    for key in keys:
        blank = line.blanks[key]
        for value in blank.options or [(phrase,)]:
            if blank.format_value(value).split() == phrase.split():
                return key, value
    raise AssertionError(f"no blank reads « {phrase} »")


def parse_answers(text: str, since: date = SINCE) -> list[AnswerQuestion]:
    """Parse a statutes text into one answer for each of the twenty questions."""
    rows = [[part.strip() for part in row.split("|")] for row in text.strip().splitlines()]

    commands = []
    for question in QUESTIONS:
        lines = {}
        articles = {}
        for key, article, words in rows:
            question_key, _dot, sentence_key = key.partition(".")
            if question_key == question.key:
                sentence_key = sentence_key or question.main.key
                lines[sentence_key] = fill_blanks(question.line(sentence_key), words)
                articles[sentence_key] = article
        commands.append(AnswerQuestion(question=question.key, effective_on=since, lines=lines, articles=articles))
    return commands


def answer_interview(app: Application, text: str, since: date = SINCE) -> None:
    """Record the answers of a statutes text for every question."""
    for answer in parse_answers(text, since):
        app.statutes.record_answer(answer)
