"""How each fact stands on the page: its lines, and what is painted around them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from difflib import SequenceMatcher
from typing import NamedTuple

from secretariat.base.i18n import _, ngettext, pgettext
from secretariat.meetings.phrases import capitalised
from secretariat.meetings.voting.rules.majority import Tally, Verdict
from secretariat.meetings.voting.rules.words import ResolutionState
from secretariat.meetings.writing.rules.checker import is_for_or_against
from secretariat.meetings.writing.rules.entries import Entry, Told
from secretariat.meetings.writing.rules.facts import ElectionFact, Moved, MovementFact, ResolutionFact
from secretariat.meetings.writing.rules.joining import paragraphs
from secretariat.meetings.writing.rules.people import of
from secretariat.meetings.writing.rules.quorum import quorum_again, quorum_numbers
from secretariat.meetings.writing.rules.typed import as_typed
from secretariat.meetings.writing.rules.votes import rule_sentence, text_blocks
from secretariat.ui.draw import PillSpec
from secretariat.ui.meetings.minutes_markdown import Grid, Line, Run, Runs, read
from secretariat.ui.meetings.minutes_pen import UNSEEN, Look

INSIDE = 18
_LABEL = 72
_PILLS = {ResolutionState.ADOPTED: ("ok", "done"), ResolutionState.REJECTED: ("bad", "none")}
_VOTED = tuple(_PILLS)
_ICONS = {Told.PAUSE: "pause", Told.ANNEX: "file", Told.PROXY: "sign", Told.OFFICERS: "usercheck"}

Lines = list[tuple[Line | Grid, Look]]


class Shown(NamedTuple):
    """The ``lines`` of a fact. A sentence has an ``icon``; a card a ``tone``, a ``pill`` behind the first ``title``
    letters, and remarks at the right of its ``head`` and of its ``foot``, which is None where it has none."""

    lines: Lines
    icon: tuple[str, str] | None = None
    tone: str = ""
    pill: PillSpec | None = None
    title: int = 0
    head: str = ""
    foot: str | None = None


def shown(entry: Entry) -> Shown:
    """A fact as the page shows it."""
    fact, key = entry.fact, entry.key
    if isinstance(fact, ResolutionFact):
        return _vote(entry, fact)
    if isinstance(fact, ElectionFact):
        inside = _inside(key)
        lines: Lines = [(Line((Run(fact.title, is_bold=True),)), inside), *_lines(entry.blocks[1:], inside)]
        return Shown(_padded(lines), tone="ok" if fact.elected else "neutral")
    icon = (_ICONS[entry.told], "text2") if entry.told in _ICONS else None
    if isinstance(fact, MovementFact) and icon is None:
        icon = (
            ("door", "text2") if fact.moved is Moved.LEFT else ("video", "info") if fact.is_remote else ("user", "ok")
        )
    return Shown(_lines(entry.blocks, Look(key, colour="text2", left=24) if icon else Look(key)), icon=icon)


def _lines(blocks: Iterable[str], look: Look) -> Lines:
    parts = [part for block in blocks for paragraph in paragraphs(block) for part in read(paragraph)]
    is_item = [isinstance(part, Line) and part.number is not None for part in parts]
    return [
        (part, look._replace(bottom=0) if is_item[at : at + 2] == [True, True] else look)
        for at, part in enumerate(parts)
    ]


def _inside(key: str) -> Look:
    return Look(key, left=INSIDE, right=14, bottom=3)


def _padded(lines: Lines) -> Lines:
    lines[0] = lines[0][0], lines[0][1]._replace(top=22)
    lines[-1] = lines[-1][0], lines[-1][1]._replace(bottom=22)
    return lines


def _vote(entry: Entry, fact: ResolutionFact) -> Shown:
    inside = _inside(entry.key)
    small = inside._replace(step="small", colour="text2")
    tone, sign = _PILLS.get(fact.state, ("neutral", "none"))
    is_left = fact.state is ResolutionState.PENDING
    pill = PillSpec(
        text=capitalised(_((ResolutionState.NOT_PUT if is_left else fact.state).label)), tone=tone, sign=sign
    )
    title = _("Resolution {number}", number=fact.number)
    lines: Lines = [(Line((Run(title, is_bold=True), Run(f" {pill.text}", tone=UNSEEN))), inside)]
    if fact.title and fact.title != entry.item:
        lines.append((Line((Run(fact.title),)), inside._replace(step="bodym")))
    typed = as_typed(fact)
    text = text_blocks(typed)
    if fact.presented_text:
        before, after = changed_words(fact.presented_text, fact.text)
        for name, runs in ((_("Presented"), before), (pgettext("text", "Voted"), after)):
            lines.append((Line((Run(f"{name}\t", tone="text2"), *runs)), inside._replace(hangs=_LABEL, bottom=6)))
    elif text:
        lines += _lines(text, inside)
    elif fact.state in _VOTED and is_for_or_against(fact):
        lines.append((Line((Run(_("The text put to the vote is missing.")),)), small))
    remarks = [block for block in entry.blocks[1:] if block not in text]
    head = ""
    if fact.presented_text:
        name = fact.amended_by
        head = (
            _("changed in the sitting, proposal {of_name}", of_name=of(name)) if name else _("changed in the sitting")
        )
    if fact.tally is None or not _is_plain(fact, fact.tally):
        return Shown(_padded(lines + _lines(remarks, small)), None, tone, pill, len(title), head)
    # The foot says in figures what the paper says in sentences.
    again = quorum_again(typed.quorum) if typed.quorum is not None and typed.quorum.is_reached else ""
    rule = rule_sentence(typed)
    # Votes cast in advance are in the figures and not in the quorum beside them: their sentence stays.
    kept = (each.removeprefix(rule).strip() for each in remarks[:-1] if fact.advance_count or not each.startswith(rule))
    lines += _lines((each for each in kept if each != again), small)
    lines.append((Line(tuple(_counts(fact.tally))), inside._replace(top=16)))
    has_quorum = fact.quorum is not None and fact.quorum.threshold is not None
    foot = (
        quorum_numbers(fact.quorum)
        if fact.quorum is not None and has_quorum
        else ngettext("{count} vote could be cast", "{count} votes could be cast", fact.vote_count)
    )
    return Shown(_padded(lines), None, tone, pill, len(title), head, foot)


def _is_plain(fact: ResolutionFact, tally: Tally) -> bool:
    """Whether three figures say all of a result."""
    is_clear = fact.verdict is Verdict.REACHED or (
        fact.verdict is Verdict.NOT_REACHED and tally.for_count < tally.against_count
    )
    return is_clear and not (fact.colleges or fact.explanation or tally.boxes)


def _counts(tally: Tally) -> Iterator[Run]:
    said = [
        (tally.for_count, pgettext("count", "for")),
        (tally.against_count, pgettext("count", "against")),
        (tally.abstention_count, ngettext("abstention", "abstentions", tally.abstention_count)),
    ]
    said += [(tally.blank_count, ngettext("blank vote", "blank votes", tally.blank_count))] * bool(tally.blank_count)
    said += [(tally.null_count, ngettext("null vote", "null votes", tally.null_count))] * bool(tally.null_count)
    for at, (count, word) in enumerate(said):
        yield from (Run(" · " if at else ""), Run(str(count), is_bold=True), Run(f" {word}"))


def changed_words(before: str, after: str) -> tuple[Runs, Runs]:
    """Two texts with the words that only the first one has struck, and those of the second one strong."""
    old, new = (" \u2028 ".join(text.splitlines()).split(" ") for text in (before, after))
    struck: list[Run] = []
    strong: list[Run] = []
    for kind, start, stop, first, last in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        is_same = kind == "equal"
        if start < stop:
            struck += [Run(_spaced(old[start:stop]), tone="" if is_same else "bad"), Run(_gap(old, stop))]
        if first < last:
            strong += [Run(_spaced(new[first:last]), not is_same, tone="" if is_same else "ok"), Run(_gap(new, last))]
    return tuple(struck), tuple(strong)


def _spaced(words: list[str]) -> str:
    return " ".join(words).replace("\u2028 ", "\u2028")


def _gap(words: list[str], at: int) -> str:
    return " " if at < len(words) and words[at - 1] != "\u2028" else ""
