"""Hold the state of the repeat dialog: mode, rule and the user's edits to the proposed dates."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, time

from secretariat.features.recurrence.rules import NthWeekday, Season, date_proposals
from secretariat.features.recurrence.rules.date_conflicts import (
    OccurrenceRequest,
    PlannedOccurrence,
    RecurrenceContext,
    schedule_occurrences,
)
from secretariat.features.recurrence.rules.date_proposals import RepeatMode
from secretariat.features.recurrence.rules.monthly_pattern_detection import ScheduledOccasion
from secretariat.ui.form_drafts import Draft


@dataclass(frozen=True, slots=True)
class OccurrenceEdit:
    """Hold the user's overrides for one line; None keeps the proposal."""

    theme: str | None = None
    chosen: date | None = None
    is_ticked: bool | None = None


class RecurrencePlan:
    """Hold the planned ``lines`` of the current mode; ``flagged_ids`` are those that had remarks.

    One original allows any mode. Several or none are repeated as a season, derived from ``day``.
    """

    def __init__(self, context: RecurrenceContext, models: tuple[ScheduledOccasion, ...], day: date) -> None:
        self.context = context
        self.model = models[0] if len(models) == 1 else None
        self.only = models if len(models) > 1 else ()
        self.mode = RepeatMode.SEASON
        self.kind_filter = ""
        self.rank, self.hour = NthWeekday.from_date(day), time()
        self.lines: tuple[PlannedOccurrence, ...] = ()
        self.flagged_ids: set[str] = set()
        self._requests: list[OccurrenceRequest] = []
        self._edits: dict[str, OccurrenceEdit] = {}
        self._created_ids: set[str] = set()
        self._first_days: dict[str, date] = {}  # a moved line keeps its position in the list
        coming = date_proposals.suggest_season(context, self.model.day if self.model else day, self.only)
        self._seasons = dict.fromkeys(RepeatMode, coming)
        self.has_season = bool(date_proposals.propose_season(context, coming, self.only))
        if self.model is not None:
            self.mode, self.hour = date_proposals.suggest_repeat_mode(context, self.model), self.model.starts.time()
            self.rank = date_proposals.find_recurrence_pattern(context, self.model).rank or NthWeekday.from_date(
                self.model.day
            )
            self._seasons[RepeatMode.SERIES] = date_proposals.suggest_series_season(context, self.model, self.rank)
        self.rebuild()

    @property
    def season(self) -> Season:
        """Return the season being planned or, for a single copy, the one displayed."""
        return self._seasons[self.mode]

    @property
    def first_season(self) -> Season:
        """Return the earliest season that can be planned, which is the current one."""
        return self.context.calendar.season(self.context.calendar.today)

    @property
    def ticked(self) -> list[PlannedOccurrence]:
        return [line for line in self.lines if line.is_ticked]

    @property
    def kind_names(self) -> dict[str, str]:
        """Return the names of the event kinds that can filter the plan, by key."""
        return {request.model.sort: request.model.kind_name for request in self._requests}

    def rebuild(self) -> None:
        """Rebuild the lines after the mode, rule or season changed."""
        self.flagged_ids, self._first_days = set(), {}
        self.set_context(self.context)

    def set_context(self, context: RecurrenceContext) -> None:
        """Recompute the proposed dates from freshly loaded data, keeping the user's edits."""
        self.context = context
        if self.mode is RepeatMode.SEASON or self.model is None:
            self._requests = date_proposals.propose_season(context, self.season, self.only)
        elif self.mode is RepeatMode.SERIES:
            self._requests = date_proposals.propose_monthly_series(
                context, self.model, self.season, self.rank, self.hour
            )
        else:
            self._requests = [date_proposals.propose_single_copy(context, self.model, self.hour)]
        if self.kind_filter not in self.kind_names:
            self.kind_filter = ""
        self.reschedule()

    def reschedule(self) -> None:
        """Recompute the lines from the proposals and the user's edits."""
        requests = (
            request
            for request in self._requests
            if request.id not in self._created_ids and self.kind_filter in ("", request.model.sort)
        )
        lines = schedule_occurrences([self._apply_edit(request) for request in requests], self.context)
        self.lines = tuple(sorted(lines, key=lambda line: self._first_days.setdefault(line.id, line.day)))
        self.flagged_ids |= {line.id for line in self.lines if line.needs_review}
        if self.mode is RepeatMode.ONCE and self.lines:
            self._seasons[RepeatMode.ONCE] = self.context.calendar.season(self.lines[0].day)

    def set_mode(self, mode: RepeatMode) -> None:
        """Switch the repeat mode; typed themes carry over by month between a series and a season."""
        themes = {
            _build_month_key(line): edit.theme
            for line in self.lines
            if (edit := self._edits.get(line.id)) and edit.theme
        }
        is_carried = RepeatMode.ONCE not in (self.mode, mode)
        self.mode, self.kind_filter = mode, ""
        self.rebuild()
        for line in self.lines if is_carried else ():
            if theme := themes.pop(_build_month_key(line), None):
                self._edit(line, theme=theme)
        self.reschedule()

    def set_nth_weekday(self, rank: NthWeekday) -> None:
        """Set the nth weekday of a series and discard manually chosen dates."""
        self.rank = rank
        self._clear_chosen_dates()

    def shift_season(self, by: int) -> None:
        """Move to the next (1) or previous (-1) season."""
        self._seasons[self.mode] = max(self.season.shift(by), self.first_season)
        if self.mode is RepeatMode.SERIES:  # series lines have per-month ids, so their chosen dates can stay
            self.rebuild()
        elif self.mode is RepeatMode.SEASON:
            self._clear_chosen_dates()

    def theme(self, line: PlannedOccurrence) -> str:
        """Return a line's theme as currently typed."""
        return self._apply_edit(line.request).theme

    def set_theme(self, line: PlannedOccurrence, theme: str) -> bool:
        """Set a line's theme, ticking the line on first input; return whether the lines were recomputed."""
        was_empty, is_empty = not self.theme(line).strip(), not theme.strip()
        self._edit(line, theme=theme)
        if was_empty and not is_empty:
            self._edit(line, is_ticked=True)
        if was_empty != is_empty:
            self.reschedule()
        return was_empty != is_empty

    def set_ticked(self, lines: list[PlannedOccurrence], is_ticked: bool) -> None:
        """Include or exclude these dates, then recompute the schedule."""
        for line in lines:
            self._edit(line, is_ticked=is_ticked)
        self.reschedule()

    def move(self, line: PlannedOccurrence, day: date) -> None:
        """Move a planned line to another date."""
        self._edit(line, chosen=day)
        self.reschedule()

    def mark_created_except(self, ids: tuple[str, ...]) -> None:
        """Remove the ticked lines from the plan as created, except those with these ids."""
        self._created_ids |= {line.id for line in self.ticked} - {*ids}
        self._edits = {key: edit for key, edit in self._edits.items() if key not in self._created_ids}
        self.reschedule()

    def draft(self) -> Draft:
        """Return the rule and the user's edits as JSON-compatible values; empty without edits."""
        lines = {
            key: [edit.theme, edit.chosen and edit.chosen.isoformat(), edit.is_ticked]
            for key, edit in self._edits.items()
        }
        rule = [self.mode.value, self.season.starts_on.isoformat(), self.rank.number, self.rank.weekday, str(self.hour)]
        return {"rule": rule, "lines": lines} if lines else {}

    def restore_draft(self, draft: Draft) -> None:
        """Restore the state saved by ``to_draft``; a malformed draft is ignored."""
        with suppress(AttributeError, KeyError, TypeError, ValueError):
            mode, first, number, weekday, hour = draft["rule"]
            edits = {
                key: OccurrenceEdit(theme, date.fromisoformat(day) if day else None, is_ticked)
                for key, (theme, day, is_ticked) in draft["lines"].items()
            }
            season = max(self.context.calendar.season(date.fromisoformat(first)), self.first_season)
            self.mode, self.rank, self.hour = RepeatMode(mode), NthWeekday(number, weekday), time.fromisoformat(hour)
            self._seasons[self.mode], self._edits = season, edits
            self.rebuild()

    def _edit(self, line: PlannedOccurrence, **changes: object) -> None:
        self._edits[line.id] = replace(self._edits.get(line.id, OccurrenceEdit()), **changes)  # type: ignore[arg-type]

    def _apply_edit(self, request: OccurrenceRequest) -> OccurrenceRequest:
        edit = self._edits.get(request.id)
        if edit is None:
            return request
        theme = request.theme if edit.theme is None else edit.theme
        return replace(request, theme=theme, chosen_date=edit.chosen, is_ticked=edit.is_ticked)

    def _clear_chosen_dates(self) -> None:
        for line in self.lines:
            if line.request.chosen_date is not None:
                self._edit(line, chosen=None)
        self.rebuild()


def _build_month_key(line: PlannedOccurrence) -> object:
    request = line.request
    return request.model.sort, request.model.body_id, request.pattern.prefix, request.asked.replace(day=1)
