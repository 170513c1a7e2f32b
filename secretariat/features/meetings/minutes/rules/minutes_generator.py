"""Generate the entries of the minutes in chronological order, one per fact (AG-34)."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import NamedTuple
from zoneinfo import ZoneInfo

from secretariat.core.i18n import _, document_language, pgettext
from secretariat.core.locale_formatting import format_date, format_list, format_time
from secretariat.core.rich_text import escape_markdown_inline
from secretariat.features.association.rules import MeetingKind
from secretariat.features.meetings.minutes.rules.attendance_text import build_attendance_blocks
from secretariat.features.meetings.minutes.rules.election_text import build_election_blocks
from secretariat.features.meetings.minutes.rules.fact_placeholders import (
    MinutesEntry,
    PrintedField,
    expand_fact_references,
    has_references,
)
from secretariat.features.meetings.minutes.rules.markdown_escaping import (
    escape_fact,
    escape_markdown_block,
    escape_markdown_lines,
)
from secretariat.features.meetings.minutes.rules.meeting_facts import (
    DecisionFact,
    ElectionFact,
    ItemFact,
    MeetingFacts,
    MovementFact,
    NoteFact,
    PauseFact,
    ResolutionFact,
)
from secretariat.features.meetings.minutes.rules.movement_text import format_movement_sentence, format_suspension
from secretariat.features.meetings.minutes.rules.opening_text import (
    build_agenda_blocks,
    build_closing_blocks,
    build_convocation_blocks,
    build_opening_blocks,
)
from secretariat.features.meetings.minutes.rules.paragraphs import format_markdown_heading
from secretariat.features.meetings.minutes.rules.vote_text import (
    VoteContext,
    build_resolution_blocks,
    build_usual_rule_blocks,
    find_usual_rules,
)
from secretariat.features.meetings.rules.minutes_structure import MinutesEntryKind, build_entry_key
from secretariat.features.meetings.rules.standard_resolutions import omit_standard_text
from secretariat.features.meetings.rules.states import AssemblyPart

_VOTES = (MinutesEntryKind.VOTE, MinutesEntryKind.ELECTION)
_ITEM_ENTRY_KINDS = (*_VOTES, MinutesEntryKind.NOTE)


class _TimedEntry(NamedTuple):
    """Hold an entry whose time is known; ``item_rank`` is the index of its agenda item, None if it has none."""

    instant: datetime
    item_rank: int | None
    entry: MinutesEntry


def is_linked_to_facts(facts: MeetingFacts, body: str) -> bool:
    """Return whether minutes are generated from facts: they have references or are still empty.

    Empty minutes count only if the meeting was run live or has imported votes.
    """
    return has_references(body) or (bool(facts.opened_at or facts.online) and not body.strip())


@document_language()
def render_minutes(facts: MeetingFacts, body: str, entries: Sequence[MinutesEntry] | None = None) -> str:
    """Return the minutes as printed and signed, with references expanded; free text is unchanged."""
    if is_linked_to_facts(facts, body):
        return expand_fact_references(body, entries or build_minutes_entries(facts))
    return body


@document_language()
def build_minutes_entries(facts: MeetingFacts) -> tuple[MinutesEntry, ...]:
    """Build an entry with a unique key for each recorded fact, in time order under its agenda item."""
    escaped = escape_fact(replace(facts, items=(), off_agenda_item=None, notes=(), last_movements=()))
    entries = [
        MinutesEntry(
            key=MinutesEntryKind.OPENING.value,
            blocks=tuple(build_opening_blocks(escaped)),
            fields=_list_opening_fields(facts),
        ),
        MinutesEntry(key=MinutesEntryKind.CONVOCATION.value, blocks=tuple(build_convocation_blocks(escaped))),
        MinutesEntry(key=MinutesEntryKind.AGENDA.value, blocks=tuple(build_agenda_blocks(escaped))),
        MinutesEntry(
            key=MinutesEntryKind.ATTENDANCE.value,
            blocks=tuple(build_attendance_blocks(escaped)),
            fields=_list_total_fields(facts),
        ),
    ]

    if facts.has_failed:
        entries += map(_build_note_entry, facts.notes)
    else:
        proceedings, last_movements = _build_proceedings(facts)
        rules = build_usual_rule_blocks(escape_fact(facts.resolutions), facts.all_items)
        # Without an agenda the rules join the attendance, since an entry of their own would follow the typed text.
        if any(entry.is_movable for entry in proceedings):
            attendance = entries.pop()
            entries.append(replace(attendance, blocks=(*attendance.blocks, *rules)))
        else:
            entries.append(MinutesEntry(key=MinutesEntryKind.RULES.value, blocks=tuple(rules)))
        entries += [*proceedings, *last_movements]
        if facts.decisions:
            decisions = build_decision_blocks(escaped.decisions)
            entries.append(MinutesEntry(key=MinutesEntryKind.DECISIONS.value, blocks=tuple(decisions)))

    closing = build_closing_blocks(escaped)
    # Without other times in the margin, the closing time would stand there alone.
    margin_time = facts.closed_at if any(entry.instant or entry.at for entry in entries) else None
    fields = (PrintedField(key="closed_at", text=format_time(facts.closed_at)),) if facts.closed_at else ()
    entries.append(MinutesEntry(key=MinutesEntryKind.END.value, blocks=tuple(closing), at=margin_time, fields=fields))
    entries += _build_annex_entries(facts)

    return tuple(entry for entry in _complete_entries(entries, ZoneInfo(facts.time_zone)) if entry.blocks)


def _complete_entries(entries: Sequence[MinutesEntry], zone: ZoneInfo) -> list[MinutesEntry]:
    """Make repeated keys unique by numbering them, and give each entry its local time."""
    seen = Counter[str]()
    keyed_entries = []
    for entry in entries:
        seen[entry.key] += 1
        key = entry.key if seen[entry.key] == 1 else f"{entry.key} {seen[entry.key]}"
        at = entry.instant.astimezone(zone).time().replace(second=0, microsecond=0) if entry.instant else entry.at
        keyed_entries.append(replace(entry, key=key, at=at))
    return keyed_entries


def _list_opening_fields(facts: MeetingFacts) -> tuple[PrintedField, ...]:
    fields = [PrintedField(key="held_on", text=format_date(facts.held_on))]
    if hour := facts.opened_at or facts.starts:
        fields.append(PrintedField(key="opened_at", text=format_time(hour)))
    for key, name in (("chaired_by", facts.chair), ("secretary", facts.secretary)):
        if name is not None and name.bare_name:
            fields.append(PrintedField(key=key, text=name.bare_name, is_name=True))
    return tuple(fields)


def _list_total_fields(facts: MeetingFacts) -> tuple[PrintedField, ...]:
    """List the totals that are printed in digits: 1 is spelled out and 0 is left out."""
    totals = facts.attendance.totals
    if totals is None:
        return ()
    counts = (("present", totals.present), ("represented", totals.represented))
    return tuple(PrintedField(key=key, text=str(count)) for key, count in counts if count > 1)


def _build_proceedings(facts: MeetingFacts) -> tuple[list[MinutesEntry], list[MinutesEntry]]:
    """Return (entries of the items in the order dealt with, movements after the last vote).

    An item without a known time keeps its agenda position; a resumed item gets a second heading.
    """
    items = facts.all_items
    usual = replace(find_usual_rules(escape_fact(facts.resolutions), items), chair=facts.chair)
    item_entries = [
        list(_iter_item_entries(item, replace(usual, heading=escape_markdown_inline(item.title)))) for item in items
    ]
    others = [
        *map(_build_note_entry, facts.notes),
        *map(_build_movement_entry, facts.last_movements),
        *map(_build_pause_entry, facts.pauses),
    ]
    timed = _sort_timed_entries(others, item_entries)
    untimed_others = [other for other in others if not other.instant]

    remaining = Counter(timed_entry.item_rank for timed_entry in timed)
    untimed_ranks = {rank for rank in range(len(items)) if not remaining[rank]}
    builder = _ProceedingsBuilder(facts, item_entries, untimed=untimed_ranks)
    builder.entries += [other for other in untimed_others if other.kind is MinutesEntryKind.NOTE]

    # Movements and pauses wait for the next vote or note, and go under the same heading.
    waiting: list[MinutesEntry] = []
    for _instant, item_rank, entry in timed:
        waiting.append(entry)
        if item_rank is not None or entry.kind is MinutesEntryKind.NOTE:
            builder.enter_item(item_rank)
            builder.add(waiting)
            waiting = []
            remaining[item_rank] -= 1
            if item_rank is not None and not remaining[item_rank]:
                builder.finish_item(item_rank)
    builder.add_untimed_items(len(items))

    entries = builder.entries
    if not facts.items and not timed:  # The user's own headings stand for the agenda.
        entries = [
            replace(entry, item="", is_movable=True) for entry in entries if entry.kind is not MinutesEntryKind.ITEM
        ]

    waiting += [other for other in untimed_others if other.kind is not MinutesEntryKind.NOTE]
    return entries, waiting


def _sort_timed_entries(others: list[MinutesEntry], item_entries: list[list[MinutesEntry]]) -> list[_TimedEntry]:
    """Sort the entries that have a time. At the same instant, movements and pauses come first, then notes and votes."""
    timed = [_TimedEntry(other.instant, None, other) for other in others if other.instant]
    for rank, entries in enumerate(item_entries):
        for entry in entries:
            if entry.instant:
                timed.append(_TimedEntry(entry.instant, rank if entry.kind in _ITEM_ENTRY_KINDS else None, entry))

    def get_sort_key(timed_entry: _TimedEntry) -> tuple[datetime, bool, bool]:
        kind = timed_entry.entry.kind
        return timed_entry.instant, kind in _VOTES, kind is MinutesEntryKind.NOTE

    return sorted(timed, key=get_sort_key)


class _ProceedingsBuilder:
    """Collect entries, adding each agenda item's heading when it is reached. Items are given by index."""

    def __init__(self, facts: MeetingFacts, item_entries: list[list[MinutesEntry]], untimed: set[int]) -> None:
        self._facts = facts
        self._item_entries = item_entries
        self._untimed = untimed
        self._begun: list[int] = []
        self._part: AssemblyPart | None = None
        self.entries: list[MinutesEntry] = []

    def enter_item(self, rank: int | None) -> None:
        """Start the agenda item with this index, unless it is None or already the current one."""
        is_current = bool(self._begun) and self._begun[-1] == rank
        if rank is not None and not is_current:
            self.add_untimed_items(rank)
            self._begin_item(rank)

    def add_untimed_items(self, until: int) -> None:
        """Add the items without a time that precede ``until``, stopping at a timed item still to come."""
        for rank in range(until):
            if rank in self._begun:
                continue
            if rank not in self._untimed:
                return
            self._begin_item(rank)
            self.finish_item(rank)

    def add(self, entries: Sequence[MinutesEntry]) -> None:
        """Append entries under the current agenda item."""
        if not self._begun:
            self.entries += entries
            return
        item = self._facts.all_items[self._begun[-1]]
        item_id = item.id or None  # The item of the votes outside the agenda has no record.
        self.entries += [replace(entry, item_id=item_id, item=item.title) for entry in entries]

    def finish_item(self, rank: int) -> None:
        """Add an agenda item's remaining entries without a time, such as votes that were not reached."""
        self.add([entry for entry in self._list_untimed_entries(rank) if entry.kind is not MinutesEntryKind.NOTE])

    def _list_untimed_entries(self, rank: int) -> list[MinutesEntry]:
        return [entry for entry in self._item_entries[rank] if not entry.instant]

    def _begin_item(self, rank: int) -> None:
        item = self._facts.all_items[rank]
        is_resumed = rank in self._begun
        self._begun.append(rank)

        if self._facts.kind is MeetingKind.MIXED and item.is_on_agenda and item.part is not self._part:
            self._part = item.part
            part_key = build_entry_key(MinutesEntryKind.PART, item.part.value)
            part_heading = format_markdown_heading(_(item.part.label), 1)
            self.entries.append(MinutesEntry(key=part_key, blocks=(part_heading,)))

        key = build_entry_key(MinutesEntryKind.ITEM, item.id)
        self.add([MinutesEntry(key=key, blocks=_build_item_blocks(item, is_resumed), fact=item)])
        if not is_resumed:
            self.add([entry for entry in self._list_untimed_entries(rank) if entry.kind is MinutesEntryKind.NOTE])


def _build_item_blocks(item: ItemFact, is_resumed: bool) -> tuple[str, ...]:
    title = escape_markdown_inline(item.title)
    if item.is_on_agenda:
        title = f"{item.number}. {title}"
    if is_resumed:
        return (format_markdown_heading(_("{title} (continued)", title=title)),)

    blocks = [format_markdown_heading(title)]
    if item.presenter:
        blocks.append(_format_presenters(item.presenter))
    if item.is_late:
        blocks.append(_format_late_item_note(item))
    return (*blocks, *escape_markdown_lines(omit_standard_text(item.details)))


def _iter_item_entries(item: ItemFact, context: VoteContext) -> Iterator[MinutesEntry]:
    """Yield an item's notes and votes, with the movements before each vote as separate entries."""
    yield from map(_build_note_entry, item.notes)
    for resolution in item.resolutions:
        yield from map(_build_movement_entry, resolution.movements)
        yield _build_vote_entry(replace(resolution, movements=()), replace(context, is_item_late=item.is_late))

    for election in item.elections:
        if election.rounds:
            first, *later = election.rounds
            yield from map(_build_movement_entry, first.movements)
            election = replace(election, rounds=(replace(first, movements=()), *later))
        yield _build_election_entry(election, context.heading)

    if item.awaited is not None:
        yield MinutesEntry(
            key=build_entry_key(MinutesEntryKind.AWAITED, item.id),
            blocks=(_("[Result to be completed]"),),
            fact=item.awaited,
        )


def _build_vote_entry(fact: ResolutionFact, context: VoteContext) -> MinutesEntry:
    blocks = build_resolution_blocks(escape_fact(fact), replace(context, chair=fact.chair or context.chair))
    return MinutesEntry(
        key=build_entry_key(MinutesEntryKind.VOTE, fact.id), blocks=tuple(blocks), instant=fact.instant, fact=fact
    )


def _build_election_entry(fact: ElectionFact, heading: str) -> MinutesEntry:
    blocks = build_election_blocks(escape_fact(fact), heading)
    return MinutesEntry(key=fact.key, blocks=tuple(blocks), instant=fact.instant, fact=fact)


def _build_note_entry(fact: NoteFact) -> MinutesEntry:
    return MinutesEntry(
        key=build_entry_key(MinutesEntryKind.NOTE, fact.id),
        blocks=(escape_markdown_block(fact.text),),
        instant=fact.instant,
        fact=fact,
    )


def _build_movement_entry(fact: MovementFact) -> MinutesEntry:
    blocks = (format_movement_sentence(escape_fact(fact)),)
    return MinutesEntry(
        key=fact.key or MinutesEntryKind.MOVEMENT.value, blocks=blocks, at=fact.at, instant=fact.instant, fact=fact
    )


def _build_pause_entry(fact: PauseFact) -> MinutesEntry:
    key = build_entry_key(MinutesEntryKind.PAUSE, fact.id)
    return MinutesEntry(key=key, blocks=(format_suspension(fact),), instant=fact.instant, fact=fact)


def _build_annex_entries(facts: MeetingFacts) -> list[MinutesEntry]:
    """Build an entry that mentions each annex, and one that lists them all."""
    if not facts.annexes:
        return []

    names = [
        _("Annex {number}: {title}", number=annex.number, title=escape_markdown_inline(annex.title))
        for annex in facts.annexes
    ]
    mentions = [
        MinutesEntry(key=build_entry_key(MinutesEntryKind.ANNEX, annex.id), blocks=(f"{name}.",), fact=annex)
        for annex, name in zip(facts.annexes, names, strict=True)
    ]

    blocks = (format_markdown_heading(_("Annexes")), "\n".join(f"- {name}" for name in names))
    return [*mentions, MinutesEntry(key=MinutesEntryKind.ANNEXES.value, blocks=blocks)]


def _format_late_item_note(item: ItemFact) -> str:
    """State that an agenda item was announced late or not at all (AG-10)."""
    sentence = _("This item was added to the agenda after the convocations had been sent.")
    if item.announced_on is None or item.last_sending_on is None:
        return sentence
    corrected = _(
        "A corrected convocation announced it on {date}, after the deadline of {last} set by the statutes.",
        date=format_date(item.announced_on),
        last=format_date(item.last_sending_on),
    )
    return f"{sentence} {corrected}"


def build_decision_blocks(decisions: tuple[DecisionFact, ...]) -> list[str]:
    """Write a Markdown heading and table of the decisions, with person in charge and due date."""
    titles = (_("No."), _("Decision"), _("In charge"), pgettext("decision", "Due"))
    rows = [
        f"| {' | '.join(titles)} |",
        "|---|---|---|---|",
    ]
    for decision in decisions:
        due_on = format_date(decision.due_on) if decision.due_on else ""
        rows.append(f"| {decision.reference} | {decision.text} | {decision.responsible} | {due_on} |")
    return [format_markdown_heading(_("Decisions")), "\n".join(rows)]


def _format_presenters(names: str) -> str:
    """Name the presenters, in the plural only if « et » joins two capitalised names."""
    conjunction = format_list(("", ""))
    first, _conjunction, last = names.partition(conjunction)
    if first[:1].isupper() and last[:1].isupper():
        return pgettext("several", "Presented by: {name}.", name=escape_markdown_inline(names))
    return _("Presented by: {name}.", name=escape_markdown_inline(names))
