"""What the desk says of a file and of each of its lines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from itertools import takewhile

from secretariat.base.formats import day_month, enumeration, time_text
from secretariat.base.i18n import N_, _, ngettext
from secretariat.interchange.shapes import VoteFile
from secretariat.meetings.phrases import votes_text
from secretariat.meetings.voting.rules.online.lines import WAITING, Line, Standing
from secretariat.meetings.voting.rules.online.polls import AGAINST, FOR, Ground, Poll
from secretariat.meetings.voting.rules.online.reading import Hitch, Reading
from secretariat.meetings.voting.rules.online.telling import standing_text
from secretariat.ui.sitting.entry import said

FILTERS = {
    "all": (N_("All lines of votes"), frozenset(Standing)),
    "counted": (N_("Counted"), frozenset({Standing.COUNTED})),
    "waiting": (N_("To be settled"), frozenset(WAITING)),
    "twice": (N_("Answered twice"), frozenset({Standing.REPLACED})),
    "no_right": (N_("Without the right to vote"), frozenset({Standing.NO_RIGHT})),
    "aside": (N_("Not counted"), frozenset({Standing.ASIDE})),
}


def headings(reading: Reading) -> dict[int, str]:
    """By line, the heading under which it stands, with how many do."""
    known: dict[str, str] = {}
    titles = {}
    for line in reading.lines:
        kind = f"{line.standing}{line.reasons}"
        titles[line.id] = known[kind] = known.get(kind) or _heading(line, reading)
    counts = Counter(titles.values())
    return {id_: f"{title} · {counts[title]}" for id_, title in titles.items()}


def _heading(line: Line, reading: Reading) -> str:
    return _("Voted") if line.standing is Standing.COUNTED and reading.takes_totals else standing_text(line)


def voter_text(line: Line, ground: Ground) -> str:
    """Who was recognised, or who it may be."""
    if line.party_id is not None:
        return ground.electors[line.party_id].name
    return _("Unknown") if line.alike is None else _("{name}?", name=ground.electors[line.alike].name)


def hour_text(line: Line, cell: str, *, with_day: bool) -> str:
    """The hour of a vote."""
    if line.at is None:
        return cell
    hour = time_text(line.at.time())
    return f"{day_month(line.at.date(), line.at.date())} {hour}" if with_day else hour


def telling_ends(headers: Sequence[str]) -> list[str]:
    """Headings without the words with which several of them begin: « …rapport moral ? »."""
    split = [each.split() for each in headers]
    shared = sum(1 for _words in takewhile(lambda words: len(set(words)) == 1, zip(*split, strict=False)))
    if shared < 1 or any(len(each) <= shared for each in split):
        return list(headers)
    return ["…" + " ".join(each[shared:]) for each in split]


def answer_of(line: Line, at: int, ground: Ground) -> tuple[str, str, str]:
    """The words, the pictogram and the colour of an answer as it is understood; a secret one is not shown."""
    ticks, poll = line.ticks.get(at), ground.by_key.get(line.about.get(at, ""))
    if ticks is None:
        return line.cells[at], "alert", "warn"
    if poll is None or not line.cells[at]:
        return line.cells[at], "", "text2"
    if poll.is_secret:
        return _("Secret"), "lock", "text2"
    text = ", ".join(poll.boxes[key].rpartition(" · ")[2] for key in ticks) or line.cells[at]
    is_against = ticks == (AGAINST,) or any(key.startswith("-") for key in ticks)
    sign = "x" if is_against else "check" if ticks == (FOR,) or set(ticks) - poll.others.keys() else "minus"
    if line.standing not in (Standing.COUNTED, *WAITING) or sign == "minus":
        return text, sign, "text2"
    return text, sign, "bad" if is_against else "text"


def file_text(file: VoteFile, reading: Reading) -> str:
    """« Google Forms reconnu · 74 lignes »."""
    parts = [_("{tool} recognised", tool=file.tool)] if file.tool else []
    if file is not reading.table:
        return " · ".join((*parts, _("questions") if file.questions else _("totals without names")))
    if reading.takes_totals and not parts:
        parts.append(_("List of voters recognised"))
    return " · ".join((*parts, ngettext("{count} line", "{count} lines", len(file.rows))))


def question_of(line: Line, reading: Reading, ground: Ground) -> tuple[str, str, str]:
    """What is asked or told of a line that is not counted, what else is to know, and the words of Entrée."""
    who = line.who or _("Line {number}", number=line.id)
    if line.standing is Standing.UNKNOWN and line.alike is not None:
        elector = ground.electors[line.alike]
        name = elector.name
        if elector.representative and elector.representative != name:
            name = _("{person}, of {member}", person=elector.representative, member=name)
        has_voted = any(each.party_id == line.alike for each in reading.lines)
        known = _("A like name, but one that has a line already.") if has_voted else _("A like name, and no vote yet.")
        return _("Is {who} {name}?", who=who, name=name), f"{known} {sway_text(reading)}", _("That is them")
    if line.standing is Standing.UNKNOWN:
        return _("{who} is nobody on the roll, or more than one.", who=who), sway_text(reading), ""
    name = voter_text(line, ground)
    if line.standing is Standing.WEIGHT:
        text = _(
            "The file gives {name} a weight of {written}, the roll {votes}.",
            name=name,
            written=line.written_votes,
            votes=votes_text(line.votes),
        )
        return text, sway_text(reading), _("Count {votes}", votes=votes_text(line.votes))
    if line.standing is Standing.REPLACED:
        return _("{name} answered more than once.", name=name), _("The last answer counts."), _("Count this one")
    return name if line.party_id else who, _heading(line, reading), ""


def some_names(polls: Sequence[Poll]) -> str:
    """The first few votes, for one line."""
    return enumeration([poll.name for poll in polls[:3]] + ["…"] * (len(polls) > 3))


def sway_text(reading: Reading) -> str:
    """Whether the lines that wait matter."""
    count = len(reading.waiting)
    if not reading.swayed:
        return ngettext("This line changes no result.", "These {count} lines change no result.", count)
    if not any(box.is_final for box in reading.boxes if box.poll in reading.swayed):
        return _("Others may still vote: each line counts.")
    names = some_names(reading.swayed)
    return ngettext("This line may change: {names}.", "These {count} lines may change: {names}.", count, names=names)


def hindrance(reading: Reading) -> str:
    """What is to be done before the votes can be recorded."""
    if reading.hitch is Hitch.LINES:
        return ngettext("{count} line to settle first", "{count} lines to settle first", len(reading.waiting))
    return said(reading.obstacle) if reading.obstacle is not None else ""


def record_text(reading: Reading | None) -> str:
    """The words of the button that records."""
    if reading is None or (not reading.takes_totals and not reading.voter_count):
        return _("Record the votes")
    if not reading.takes_totals:
        return ngettext("Record {count} vote", "Record {count} votes", reading.voter_count)
    has_totals = any(box.whole for box in reading.boxes) or reading.table is None
    return _("Record the totals") if has_totals else _("Record who voted")
