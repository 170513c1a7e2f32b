"""Guess from the text of a resolution whether it decides a subject that has rules of its own."""

from __future__ import annotations

import re

from secretariat.core.text_normalization import normalize
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject, may_decide

# A voted text often cites the statutes or the registered office without changing them, so it needs a verb.
_CHANGE = r"(?<!sans )\b(modifi|chang|revis|refon[dt]|amend|reform|reecri|actualis|(mises?|met|mettre) a jour)\w*"

_FILLER = (
    r"( (les?|la|l|des?|du|d|ses?|son|nos|notre|et|articles?|art|alineas?"
    r"|\d\w*|bis|ainsi|comme suit|en consequence))*"
)

_TEXT_PATTERNS = (
    (
        AgendaSubject.DISSOLUTION,
        r"(decide|prononce|approuve|vote)( de)? (la dissolution(?! d[eu] (?!l association))|la fusion avec)"
        r"|^dissolution de l association|dissoudre l association|association est dissoute",
    ),
    (
        AgendaSubject.STATUTES,
        rf"{_CHANGE}{_FILLER} (statuts|statutaires?|objet social|(nom|titre|objet|denomination) de l association)"
        rf"|(adopt|approuv|approbation)\w*{_FILLER} nouveaux statuts|nouveaux statuts sont (adopte|approuve)"
        r"|statuts (est |sont )?(ainsi |desormais )?(modifie|remplace|complete|redige|supprime|abroge)"
        r"|association (prend (le|pour) nom|change de nom|s appellera|s appelle desormais|est renommee)",
    ),
    (
        AgendaSubject.HEAD_OFFICE,
        rf"(transfer|deplac|chang)\w*{_FILLER} siege (social|de l association|au \d|a la mairie)"
        r"|siege( social)?( de l association)? (est|sera) (transfere|deplace|desormais)",
    ),
)


# These patterns match what precedes a change in its sentence, if that change is not being decided.
_REFUSED = rf"\b(pas( lieu)?|aucune|refuser?|rejette|rejeter|renoncer? a|reporter?|ajourner?){_FILLER} $"

_DEFERRED = (
    r"\b((proposer|soumettr|etudier|preparer)(e|a|ont)?|convoquer? une|convoquera|sera convoquee)"
    r"( (?!et )\w+){0,10} $"
)


# An assembly that adopts a proposal decides it, whereas a board only passes it on.
_REFERRED = r"\b(propose|soumet|recommande|convoque)( \w+){0,3} (assemblee|ag[eo]?)\b"

_SENTENCE_END = r"\.\s+(?=[A-ZÀ-Ý])|;"


def guess_voted_subject(text: str, kind: MeetingKind) -> AgendaSubject:
    """Guess whether a text changes the statutes, moves the registered office or dissolves; ``OTHER`` if not.

    A change is ignored if it is refused, left for later, or beyond the powers of this kind of meeting.
    """
    sentences = [" ".join(re.findall(r"\w+", normalize(part))) for part in re.split(_SENTENCE_END, text)]
    undecided = f"{_REFUSED}|{_DEFERRED}"
    if kind not in ASSEMBLIES:
        undecided += f"|{_REFERRED}"

    for subject, pattern in _TEXT_PATTERNS:
        lead_ins = [sentence[: match.start()] for sentence in sentences for match in re.finditer(pattern, sentence)]
        if may_decide(kind, subject) and any(not re.search(undecided, lead_in) for lead_in in lead_ins):
            return subject
    return AgendaSubject.OTHER
