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
_VERBS_WITH_RECIPIENT = ("envoyer", "renvoyer", "ecrire", "repondre", "telephoner")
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
_WAITING = re.compile(rf"\b(?P<word>\w+) a {_VERB}")
_NOT_WAITING = re.compile(r"engagee?|hesite|pense|prete?|arrive|cherche|commence|continue|tarde|demande|tient|mal")
# « rdv le 12/01 à 10h » has no verb but is a task.
_APPOINTMENT = re.compile(r"\W*(?:rdv|rendez[- ]vous)\b(?: (?:pris|fixe|prevu))?(?!.*\b(?:annule|reporte|pas\b))")
_NEGATION = re.compile(r"\b(?:pas|plus|rien|jamais|inutile|deja)\b(?! oublier| tard)")
_SENTENCE = re.compile(r"(?<!\bM)(?<!\bMme)[.!?…]+(?:\s+|$)|[;\n]")
_CLAUSE = re.compile(r"(,\s+|\s*:\s+|\s+[-–—]\s+|\s+(?:et )?puis\s+|\s+et\s+)")
_HALF_DAY = re.compile(r"^ (?=(?P<part>matin|soir|apr[eè]s[- ]midi)\b)")  # « demain matin »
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
    tasks: list[ParsedTask] = []
    for sentence in _SENTENCE.split(note):
        for phrase in _split_instructions(collapse_spaces(sentence), today):
            task = _parse_task(phrase, today, contact_name)
            if task is not None and task not in tasks:
                tasks.append(task)
    return tuple(tasks)


def _split_instructions(sentence: str, today: date) -> list[str]:
    """Split a sentence into instructions, each with its « et » clauses and any adjacent date."""
    # The split alternates clauses and separators. The first clause is given an empty separator.
    parts = ["", *_CLAUSE.split(sentence)]
    instructions: list[str] = []
    leading_date = ""

    for separator, clause in zip(parts[::2], parts[1::2], strict=True):
        rest, _day = split_due_date(clause, today)
        conjunction = separator.strip()
        # In « va signer et envoyer », « et » continues a clause that is no instruction.
        may_be_instruction = bool(instructions) or conjunction != "et"

        if may_be_instruction and _parse_task(clause, today, "") is not None:
            instructions.append(f"{leading_date} {clause}".strip())
        elif instructions and (conjunction in ("et", ":") or not rest):
            instructions[-1] += separator + clause
        leading_date = "" if rest or instructions else clause
    return instructions


def _parse_task(phrase: str, today: date, contact_name: str) -> ParsedTask | None:
    """Parse an instruction, a dated appointment or a thing that waits (« devis à envoyer »), or return None."""
    text, day = split_due_date(phrase, today)
    plain = _normalize_keeping_offsets(text)
    instruction = _match_instruction(plain, is_dated=day is not None)
    appointment = _APPOINTMENT.match(plain)

    if instruction is not None and not _NEGATION.search(plain[: instruction.start("verb")]):
        text = _rephrase_as_task(instruction, text, contact_name)
    elif appointment is not None and day is not None:
        if contact_name and "avec" not in plain.split():
            title = _("Appointment with {name}", name=contact_name)
        else:
            title = _("Appointment")
        text = collapse_spaces(f"{title} {text[appointment.end() :]}")
    elif not _is_waiting(plain):
        return None

    if len(text) > MAX_TASK_LENGTH:
        text = f"{text[: MAX_TASK_LENGTH - 1]}…"
    return ParsedTask(text[:1].upper() + text[1:], day)


def _match_instruction(plain: str, *, is_dated: bool) -> re.Match[str] | None:
    """Match an instruction. One in the middle of an unpunctuated text counts only if it is dated."""
    for pattern in _INSTRUCTION_PATTERNS:
        if instruction := pattern.match(plain):
            return instruction

    unpunctuated = _UNPUNCTUATED.match(plain) if is_dated else None
    if unpunctuated is None or _OTHER_SUBJECT.search(unpunctuated["before"]):
        return None
    return unpunctuated


def _is_waiting(plain: str) -> bool:
    """Return whether a text names something that waits to be done, as in « devis à envoyer »."""
    waiting = _WAITING.search(plain)
    if waiting is None:
        return False
    return not _NOT_WAITING.fullmatch(waiting["word"]) and not _NEGATION.search(plain[: waiting.end()])


def _rephrase_as_task(instruction: re.Match[str], text: str, contact_name: str) -> str:
    """Rephrase an instruction in the infinitive, naming the contact.

    « je le rappelle avec le plan » becomes « rappeler Julien Marchand avec le plan ».
    """
    # The match was made on the normalized text; the same offsets give the words as they were typed.
    typed_verb = text[instruction.start("verb") : instruction.end("verb")].lower()
    typed_pronouns = text[instruction.start("whom") : instruction.end("whom")]
    verb = _INFINITIVES.get(instruction["verb"], typed_verb)
    rest = text[instruction.end() :].strip()

    is_contact_verb = re.fullmatch(_CONTACT_VERBS, verb) is not None
    if contact_name and is_contact_verb and _NO_DIRECT_OBJECT.match(_normalize_keeping_offsets(rest)):
        return f"{verb} {contact_name} {rest}".strip().replace(" ,", ",")

    pronouns = instruction["whom"].split()
    needs_recipient = not pronouns and not rest and instruction["verb"] in _VERBS_WITH_RECIPIENT
    has_recipient_pronoun = pronouns in (["lui"], ["leur"]) and "," not in rest
    if contact_name and (needs_recipient or has_recipient_pronoun):
        return _("{task} to {name}", task=f"{verb} {rest}".strip(), name=contact_name)
    return collapse_spaces(f"{typed_pronouns}{verb} {rest}")


def split_due_date(phrase: str, today: date) -> tuple[str, date | None]:
    """Split a phrase into the text without its due date and that date (None if it has none)."""
    match = find_due_date(_normalize_keeping_offsets(phrase), today)
    if match is None:
        return phrase, None

    # Without « demain », « demain matin » needs an article: « le matin », « l’après-midi ».
    rest = _HALF_DAY.sub(lambda half_day: " l’" if half_day["part"].startswith("a") else " le ", phrase[match.end :])
    return collapse_spaces(f"{phrase[: match.start]} {rest}").replace(" ,", ",").strip(" ,:"), match.day


def _normalize_keeping_offsets(text: str) -> str:
    """Remove case and accents character by character, so that offsets match the original."""
    chars = []
    for char in text:
        if char in "²€":  # these mark a number that is no date
            chars.append(char)
        else:
            chars.append(normalize(char)[:1] or " ")
    return "".join(chars)
