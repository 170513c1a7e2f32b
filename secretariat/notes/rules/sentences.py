"""What a note says is to be done by who writes it. The verb decides: « rappeler jeudi » is a task, « paiera jeudi » and
« va envoyer son chèque » are none."""

from __future__ import annotations

import re
from datetime import date

from secretariat.base.i18n import _
from secretariat.base.text import fold, squeeze
from secretariat.notes.rules import LONGEST_TASK, SaidTask
from secretariat.notes.rules.days import day_in

_REACHING = "rappeler|appeler|relancer|recontacter|contacter|joindre|prevenir|remercier|call back|remind"
_DOING = (
    "envoyer|renvoyer|transmettre|adresser|poster|ecrire|repondre|telephoner|demander|redemander|proposer|confirmer"
    "|preparer|rediger|imprimer|verifier|corriger|modifier|mettre|ajouter|inscrire|desinscrire|inviter|reserver"
    "|commander|facturer|rembourser|encaisser|faire|refaire|voir|revoir|passer|prevoir|organiser|fixer|donner"
    "|presenter|apporter|recuperer|chercher|annuler|signaler|informer|parler|send|follow up"
)
_SPOKEN = {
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
_VERB = rf"(?P<verb>{_REACHING}|{_DOING})\b"
_WHOM = r"(?P<whom>(?:le |la |les |l')?(?:lui |leur |en )?)"
_MUST = (
    r"(?:(?:donc|ok|et|a faire|penser a|ne pas oublier d[e']|(?:il )?faut|(?:il )?faudra|je dois|on doit|nous devons"
    r"|je vais|on va|(?:j'ai )?promis d[e'](?= ?l(?:e|a|ui|eur|es|')\b)|a) ?)*?"
)
_ORDERS = (
    re.compile(rf"\W*{_MUST}\b{_WHOM}{_VERB}"),
    re.compile(rf"\W*(?:je |j'|on |.*\bqu'on ){_WHOM}(?P<verb>{'|'.join(_SPOKEN)})(?:rai|ra)?\b(?! qu)"),
    re.compile(r"\W*(?P<whom>)(?P<verb>rappelle)[- ]moi\W*$"),
    re.compile(r".*\b(?:a|souhaite|veut|voudrait|aimerait) etre (?P<whom>)(?P<verb>rappele|recontacte)e?s?\b"),
)
# « veut un stand rappeler jeudi », typed with one hand; but not « va nous rappeler ».
_HURRIED = re.compile(r"(?P<before>.*?) (?P<whom>(?:le |la |les )?)(?P<verb>rappeler|relancer|recontacter)\b")
_THEIRS = re.compile(
    r"\b(?:va|vont|doit|doivent|devait|devrait|peut|pourra|veut|souhaite|prefere|compte|pense|nous|me|se|de|a|sans"
    r"|pour|faire|fait|fera|et|ou)(?: \w+ment| bien)?$"
)
# « devis à envoyer », but not « s’engage à envoyer », « rien à faire ».
_WAITING = re.compile(rf"\b(\w+) a {_VERB}")
_NOT_WAITING = re.compile(r"engagee?|hesite|pense|prete?|arrive|cherche|commence|continue|tarde|demande|tient|mal")
# « rdv le 12/01 à 10h »: no verb, but a day to keep.
_APPOINTMENT = re.compile(r"\W*(?:rdv|rendez[- ]vous)\b(?: (?:pris|fixe|prevu))?(?!.*\b(?:annule|reporte|pas\b))")
_DENIED = re.compile(r"\b(?:pas|plus|rien|jamais|inutile|deja)\b(?! oublier| tard)")
_SENTENCE = re.compile(r"(?<!\bM)(?<!\bMme)[.!?…]+(?:\s+|$)|[;\n]")
_CLAUSE = re.compile(r"(,\s+|\s*:\s+|\s+[-–—]\s+|\s+(?:et )?puis\s+|\s+et\s+)")
_HALF_DAY = re.compile(r"^ (?=(matin|soir|apr[eè]s[- ]midi)\b)")  # « demain matin »
_ALONE = re.compile(r"$|[,(:]|(?:avec|pour|au|a|si|s'il|sur|vers|(?:l')?apres|avant|en|le matin|le soir|about|with)\b")
MOST_TASKS, READ_FOR_TASKS = 3, 2_000
"""So many tasks are made of one text; of one that was pasted, so many letters are looked at."""


def tasks_in(note: str, today: date, who: str = "") -> tuple[SaidTask, ...]:
    """The tasks of a note, in its order; ``who`` is meant by « le rappeler », « lui envoyer », « rappeler » alone."""
    found = (
        _task(words, today, who) for sentence in _SENTENCE.split(note) for words in _orders(squeeze(sentence), today)
    )
    return tuple(dict.fromkeys(filter(None, found)))


def _orders(sentence: str, today: date) -> list[str]:
    """Each order of a sentence with what « et » adds to it, and with a day that stands alone beside it."""
    parts, found = ["", *_CLAUSE.split(sentence)], list[str]()
    before = ""
    for joint, clause in zip(parts[::2], parts[1::2], strict=True):
        rest = without_day(clause, today)[0]
        if (found or joint.strip() != "et") and _task(clause, today, "") is not None:  # not « va signer et envoyer »
            found.append(f"{before} {clause}".strip())
        elif found and (joint.strip() in ("et", ":") or not rest):
            found[-1] += joint + clause
        before = "" if rest or found else clause
    return found


def _task(words: str, today: date, who: str) -> SaidTask | None:
    text, day = without_day(words, today)
    plain = _plain(text)
    order = next(filter(None, (each.match(plain) for each in _ORDERS)), None)
    if order is None and day is not None and (hurried := _HURRIED.match(plain)):
        order = None if _THEIRS.search(hurried["before"]) else hurried
    if order is not None and not _DENIED.search(plain[: order.start("verb")]):
        text = _said(order, text, who)
    elif day is not None and (met := _APPOINTMENT.match(plain)):
        said = _("Appointment with {name}", name=who) if who and "avec" not in plain.split() else _("Appointment")
        text = squeeze(f"{said} {text[met.end() :]}")
    else:
        waiting = _WAITING.search(plain)
        if waiting is None or _NOT_WAITING.fullmatch(waiting[1]) or _DENIED.search(plain[: waiting.end()]):
            return None
    text = text if len(text) <= LONGEST_TASK else f"{text[: LONGEST_TASK - 1]}…"
    return SaidTask(text[:1].upper() + text[1:], day)


def _said(order: re.Match[str], text: str, who: str) -> str:
    """« je le rappelle avec le plan » as « rappeler Julien Marchand avec le plan »."""
    verb, rest, whom = text[slice(*order.span("verb"))].lower(), text[order.end() :].strip(), order["whom"].split()
    verb = _SPOKEN.get(order["verb"], verb)
    if who and re.fullmatch(_REACHING, verb) and _ALONE.match(_plain(rest)):
        return f"{verb} {who} {rest}".strip().replace(" ,", ",")
    is_sent = not whom and not rest and re.fullmatch("envoyer|renvoyer|ecrire|repondre|telephoner", order["verb"])
    if who and (is_sent or (whom in (["lui"], ["leur"]) and "," not in rest)):
        return _("{task} to {name}", task=f"{verb} {rest}".strip(), name=who)
    return squeeze(f"{text[slice(*order.span('whom'))]}{verb} {rest}")


def without_day(words: str, today: date) -> tuple[str, date | None]:
    """« Envoyer le plan jeudi » as « Envoyer le plan » and that day; words that name none stay as they are."""
    said = day_in(_plain(words), today)
    if said is None:
        return words, None
    rest = _HALF_DAY.sub(lambda half: " l’" if half[1][0] == "a" else " le ", words[said.end :])
    return squeeze(f"{words[: said.start]} {rest}").replace(" ,", ",").strip(" ,:"), said.day


def _plain(text: str) -> str:
    """Folded letter by letter, so that a place in it is the same in the text."""
    return "".join(sign if sign in "²€" else fold(sign)[:1] or " " for sign in text)
