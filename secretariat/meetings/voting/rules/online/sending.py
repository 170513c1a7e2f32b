"""What leaves for a voting tool: who votes there with how many votes, and the questions."""

from __future__ import annotations

import csv
import enum
import io
from collections.abc import Sequence
from dataclasses import dataclass

from secretariat.base.i18n import N_, Labelled, _, ngettext
from secretariat.interchange.writers import protect
from secretariat.meetings.voting.rules.elections import max_names
from secretariat.meetings.voting.rules.online.polls import ABSTENTION, Ground, Poll, Reached


class Tool(Labelled):
    BELENIOS = "belenios", N_("Belenios")
    BALOTILO = "balotilo", N_("Balotilo")
    LIMESURVEY = "limesurvey", N_("LimeSurvey")
    FORM = "form", N_("Form")
    TABLE = "table", N_("Another tool")


class Place(enum.Enum):
    """Whether a voter is in the file, or why not."""

    LISTED = enum.auto()
    REPRESENTED = enum.auto()
    UNREACHED = enum.auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class Invited:
    """One voter of the roll, ``id`` being the party; ``weight`` are the own votes and those of the ``givers``."""

    id: int
    number: str
    name: str
    college: str
    reached: Reached
    weight: int
    givers: tuple[str, ...]
    holder: str
    place: Place


def invited(ground: Ground) -> tuple[Invited, ...]:
    """Everybody with a vote, those who hold pouvoirs first; a pouvoir whose holder is represented carries nothing."""
    holders = {giver: holder for giver, holder in ground.holders.items() if holder not in ground.holders}
    held: dict[int, list[int]] = {}
    for giver, holder in holders.items():
        held.setdefault(holder, []).append(giver)
    rows = []
    for party_id, each in ground.moment.electors.items():
        givers = sorted((ground.electors[giver] for giver in held.get(party_id, ())), key=lambda one: one.sort_key)
        reached = ground.reached.get(party_id, Reached())
        named = ground.electors.get(holders.get(party_id, 0))
        rows.append(
            Invited(
                id=party_id,
                number=each.number,
                name=each.name,
                college=each.college,
                reached=reached,
                weight=each.votes + sum(giver.votes for giver in givers),
                givers=tuple(giver.name for giver in givers),
                holder=named.name if named else "",
                place=Place.REPRESENTED if party_id in holders else Place.LISTED if reached.email else Place.UNREACHED,
            )
        )
    return tuple(sorted(rows, key=lambda row: (not row.givers, ground.electors[row.id].sort_key)))


def login_of(tool: Tool, row: Invited) -> str:
    """By what a voter is known when the file of a tool comes back."""
    return row.reached.token if tool is Tool.LIMESURVEY else row.number or row.reached.email


def voters_table(tool: Tool, rows: Sequence[Invited]) -> tuple[tuple[str, ...], list[tuple[str | int, ...]]]:
    """The headers, none where the tool wants none, and a line for each voter who is listed."""
    listed = [row for row in rows if row.place is Place.LISTED]
    if tool is Tool.BELENIOS:
        return (), [(row.reached.email, login_of(tool, row), row.weight) for row in listed]
    if tool is Tool.LIMESURVEY:
        return ("firstname", "lastname", "email", "token", "attribute_1"), [
            (each.first_name, each.last_name or row.name, each.email, each.token, row.weight)
            for row in listed
            for each in (row.reached,)
        ]
    if tool is Tool.BALOTILO:
        return (_("Name"), _("E-mail"), _("Votes")), [(row.name, row.reached.email, row.weight) for row in listed]
    if tool is Tool.FORM:
        return (), [(email,) for email in dict.fromkeys(row.reached.email for row in listed)]
    headers = _("Number"), _("Name"), _("First name"), _("Last name"), _("E-mail"), _("College"), _("Votes")
    return (*headers, _("Proxies held")), [
        (row.number, row.name, each.first_name, each.last_name, each.email, row.college, row.weight, givers)
        for row in listed
        for each, givers in [(row.reached, ", ".join(row.givers))]
    ]


def voters_text(tool: Tool, rows: Sequence[Invited]) -> str:
    """What is pasted into a tool, or given to it as a file: addresses on one line for a form, cells for a table."""
    headers, lines = voters_table(tool, rows)
    if tool is Tool.FORM:
        return ", ".join(str(line[0]) for line in lines)
    if tool is not Tool.BELENIOS:  # the others may be opened in a spreadsheet
        lines = [tuple(protect(str(cell)) for cell in line) for line in lines]
    text = io.StringIO()
    writer = csv.writer(text, delimiter="\t" if tool is Tool.TABLE else ",", lineterminator="\n")
    writer.writerows([*filter(None, [headers]), *lines])
    return text.getvalue()


def questions_text(polls: Sequence[Poll]) -> str:
    """Each question with its answers, in words by which its column is known when the file comes back."""
    blocks = []
    for poll in polls:
        title = poll.full_name
        names = {
            key: f"{key}. {name}" if poll.stage is not None and not poll.is_plain else name
            for key, name in poll.subjects.items()
        }
        if poll.is_by_mentions or poll.is_by_approval:
            blocks += [[f"{title} [{name}]", *poll.grades(key).values()] for key, name in names.items()]
        elif poll.seats is None:
            blocks.append([title, *names.values(), poll.others[ABSTENTION]])
        else:
            most = max_names(poll.seats.kind, poll.seats.seats)
            limit = ngettext("one choice", "{count} choices at most", most)
            blocks.append([f"{title} ({limit})", *names.values()])
    return "\n\n".join("\n".join(block) for block in blocks) + "\n"
