"""Extract the author's tasks from the text of a note.

The verb form decides: « rappeler jeudi » is a task; « paiera jeudi » and « va envoyer son chèque » are not.
"""

from __future__ import annotations

import re
from datetime import date

from secretariat.core.i18n import _
from secretariat.core.text_normalization import collapse_spaces, normalize
from secretariat.features.tasks.rules.due_date_parser import find_due_date
from secretariat.features.tasks.rules.tasks import MAX_TASK_LENGTH, ParsedTask

_CONTACT_VERBS = "rappeler|appeler|relancer|recontacter|contacter|joindre|prevenir|remercier|call back|remind"
_ACTION_VERBS = (
    "envoyer|renvoyer|transmettre|adresser|poster|ecrire|repondre|telephoner|demander|redemander|proposer|confirmer"
    "|preparer|rediger|imprimer|verifier|corriger|modifier|mettre|ajouter|inscrire|desinscrire|inviter|reserver"
    "|commander|facturer|rembourser|encaisser|faire|refaire|voir|revoir|passer|prevoir|organiser|fixer|donner"
    "|presenter|apporter|recuperer|chercher|annuler|signaler|informer|parler|send|follow up"
)
_INFINITIVES = {
    "rappelle": "rappeler",
    "appelle": "appeler",
    "relance": "relancer",
    "recontacte": "recontacter",
    "envoie": "envoyer",
    "renvoie": "renvoyer",
    "prepare": "préparer",
    "confirme": "confirmer",
    "rappele": "rappeler",
}
_VERB = rf"(?P<verb>{_CONTACT_VERBS}|{_ACTION_VERBS})\b"
_OBJECT_PRONOUN = r"(?P<whom>(?:le |la |les |l')?(?:lui |leur |en )?)"
_OBLIGATION = (
    r"(?:(?:donc|ok|et|a faire|penser a|ne pas oublier d[e']|(?:il )?faut|(?:il )?faudra|je dois|on doit|nous devons"
    r"|je vais|on va|(?:j'ai )?promis d[e'](?= ?l(?:e|a|ui|eur|es|')\b)|a) ?)*?"
)
_INSTRUCTION_PATTERNS = (
    re.compile(rf"\W*{_OBLIGATION}\b{_OBJECT_PRONOUN}{_VERB}"),
    re.compile(rf"\W*(?:je |j'|on |.*\bqu'on ){_OBJECT_PRONOUN}(?P<verb>{'|'.join(_INFINITIVES)})(?:rai|ra)?\b(?! qu)"),
    re.compile(r"\W*(?P<whom>)(?P<verb>rappelle)[- ]moi\W*$"),
    re.compile(r".*\b(?:a|souhaite|veut|voudrait|aimerait) etre (?P<whom>)(?P<verb>rappele|recontacte)e?s?\b"),
)
# Matches hasty, unpunctuated text such as « veut un stand rappeler jeudi », but not « va nous rappeler ».
_UNPUNCTUATED = re.compile(r"(?P<before>.*?) (?P<whom>(?:le |la |les )?)(?P<verb>rappeler|relancer|recontacter)\b")
_OTHER_SUBJECT = re.compile(
    r"\b(?:va|vont|doit|doivent|devait|devrait|peut|pourra|veut|souhaite|prefere|compte|pense|nous|me|se|de|a|sans"
    r"|pour|faire|fait|fera|et|ou)(?: \w+ment| bien)?$"
)
# « devis à envoyer », but not « s’engage à envoyer », « rien à faire ».
_WAITING = re.compile(rf"\b(\w+) a {_VERB}")
_NOT_WAITING = re.compile(r"engagee?|hesite|pense|prete?|arrive|cherche|commence|continue|tarde|demande|tient|mal")
# « rdv le 12/01 à 10h » has no verb but is a task.
_APPOINTMENT = re.compile(r"\W*(?:rdv|rendez[- ]vous)\b(?: (?:pris|fixe|prevu))?(?!.*\b(?:annule|reporte|pas\b))")
_NEGATION = re.compile(r"\b(?:pas|plus|rien|jamais|inutile|deja)\b(?! oublier| tard)")
_SENTENCE = re.compile(r"(?<!\bM)(?<!\bMme)[.!?…]+(?:\s+|$)|[;\n]")
_CLAUSE = re.compile(r"(,\s+|\s*:\s+|\s+[-–—]\s+|\s+(?:et )?puis\s+|\s+et\s+)")
_HALF_DAY = re.compile(r"^ (?=(matin|soir|apr[eè]s[- ]midi)\b)")  # « demain matin »
_NO_DIRECT_OBJECT = re.compile(
    r"$|[,(:]|(?:avec|pour|au|a|si|s'il|sur|vers|(?:l')?apres|avant|en|le matin|le soir|about|with)\b"
)

# Maximum number of tasks created from one note, and of characters scanned for them.
MAX_TASKS_PER_NOTE = 3
TASK_SCAN_LENGTH = 2_000


def extract_tasks(note: str, today: date, contact_name: str = "") -> tuple[ParsedTask, ...]:
    """Extract the distinct tasks from a note's text, in order.

    ``contact_name`` is the person meant by « le rappeler », « lui envoyer » or a bare « rappeler ».
    """
    tasks = (
        _parse_task(phrase, today, contact_name)
        for sentence in _SENTENCE.split(note)
        for phrase in _split_instructions(collapse_spaces(sentence), today)
    )
    return tuple(dict.fromkeys(filter(None, tasks)))


def _split_instructions(sentence: str, today: date) -> list[str]:
    """Split a sentence into instructions, each with its « et » clauses and any adjacent date."""
    parts = ["", *_CLAUSE.split(sentence)]
    instructions = list[str]()
    before = ""
    for separator, clause in zip(parts[::2], parts[1::2], strict=True):
        rest = split_due_date(clause, today)[0]
        if (instructions or separator.strip() != "et") and _parse_task(
            clause, today, ""
        ) is not None:  # not « va signer et envoyer »
            instructions.append(f"{before} {clause}".strip())
        elif instructions and (separator.strip() in ("et", ":") or not rest):
            instructions[-1] += separator + clause
        before = "" if rest or instructions else clause
    return instructions


def _parse_task(phrase: str, today: date, contact_name: str) -> ParsedTask | None:
    text, day = split_due_date(phrase, today)
    plain = _normalize_keeping_offsets(text)
    instruction = next(filter(None, (pattern.match(plain) for pattern in _INSTRUCTION_PATTERNS)), None)
    if instruction is None and day is not None and (unpunctuated := _UNPUNCTUATED.match(plain)):
        instruction = None if _OTHER_SUBJECT.search(unpunctuated["before"]) else unpunctuated
    if instruction is not None and not _NEGATION.search(plain[: instruction.start("verb")]):
        text = _rephrase_as_task(instruction, text, contact_name)
    elif day is not None and (appointment := _APPOINTMENT.match(plain)):
        if contact_name and "avec" not in plain.split():
            title = _("Appointment with {name}", name=contact_name)
        else:
            title = _("Appointment")
        text = collapse_spaces(f"{title} {text[appointment.end() :]}")
    else:
        waiting = _WAITING.search(plain)
        if waiting is None or _NOT_WAITING.fullmatch(waiting[1]) or _NEGATION.search(plain[: waiting.end()]):
            return None
    text = text if len(text) <= MAX_TASK_LENGTH else f"{text[: MAX_TASK_LENGTH - 1]}…"
    return ParsedTask(text[:1].upper() + text[1:], day)


def _rephrase_as_task(instruction: re.Match[str], text: str, contact_name: str) -> str:
    """Rephrase an instruction in the infinitive, naming the contact.

    « je le rappelle avec le plan » becomes « rappeler Julien Marchand avec le plan ».
    """
    verb = text[slice(*instruction.span("verb"))].lower()
    rest = text[instruction.end() :].strip()
    pronouns = instruction["whom"].split()
    verb = _INFINITIVES.get(instruction["verb"], verb)
    if (
        contact_name
        and re.fullmatch(_CONTACT_VERBS, verb)
        and _NO_DIRECT_OBJECT.match(_normalize_keeping_offsets(rest))
    ):
        return f"{verb} {contact_name} {rest}".strip().replace(" ,", ",")
    needs_recipient = (
        not pronouns and not rest and re.fullmatch("envoyer|renvoyer|ecrire|repondre|telephoner", instruction["verb"])
    )
    if contact_name and (needs_recipient or (pronouns in (["lui"], ["leur"]) and "," not in rest)):
        return _("{task} to {name}", task=f"{verb} {rest}".strip(), name=contact_name)
    return collapse_spaces(f"{text[slice(*instruction.span('whom'))]}{verb} {rest}")


def split_due_date(phrase: str, today: date) -> tuple[str, date | None]:
    """Split a phrase into the text without its due date and that date (None if it has none)."""
    match = find_due_date(_normalize_keeping_offsets(phrase), today)
    if match is None:
        return phrase, None
    rest = _HALF_DAY.sub(lambda half: " l’" if half[1][0] == "a" else " le ", phrase[match.end :])
    return collapse_spaces(f"{phrase[: match.start]} {rest}").replace(" ,", ",").strip(" ,:"), match.day


def _normalize_keeping_offsets(text: str) -> str:
    """Remove case and accents character by character, so that offsets match the original."""
    return "".join(char if char in "²€" else normalize(char)[:1] or " " for char in text)
