"""What is being planned: the way, its rule, and what was typed, ticked and moved over what is proposed."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date, time

from secretariat.seasons.rules import Rank, Season, plans
from secretariat.seasons.rules.judging import Ground, Line, Wish, judge
from secretariat.seasons.rules.occasions import Occasion
from secretariat.seasons.rules.plans import Way
from secretariat.ui.drafts import Draft


@dataclass(frozen=True, slots=True)
class Edit:
    """What somebody decided of one line; nothing where the proposal stands."""

    theme: str | None = None
    chosen: date | None = None
    is_ticked: bool | None = None


class Plan:
    """``lines`` are those of the way that is chosen, ``watched`` the ids of those that had something to be said.

    Of one model any way may be chosen; several, or none, are done again as a season. ``day`` tells which that is.
    """

    def __init__(self, ground: Ground, models: tuple[Occasion, ...], day: date) -> None:
        self.ground = ground
        self.model = models[0] if len(models) == 1 else None
        self.only = models if len(models) > 1 else ()
        self.way = Way.SEASON
        self.sort = ""
        self.rank, self.hour = Rank.of(day), time()
        self.lines: tuple[Line, ...] = ()
        self.watched: set[str] = set()
        self._wishes: list[Wish] = []
        self._edits: dict[str, Edit] = {}
        self._made: set[str] = set()
        self._first_days: dict[str, date] = {}  # a line that is moved keeps its place in the list
        coming = plans.season_to_plan(ground, self.model.day if self.model else day, self.only)
        self._seasons = dict.fromkeys(Way, coming)
        self.has_season = bool(plans.whole_season(ground, coming, self.only))
        if self.model is not None:
            self.way, self.hour = plans.suggested_way(ground, self.model), self.model.starts.time()
            self.rank = plans.habit_of(ground, self.model).rank or Rank.of(self.model.day)
            self._seasons[Way.SERIES] = plans.season_of_series(ground, self.model, self.rank)
        self.begin()

    @property
    def season(self) -> Season:
        """The one that is planned; for one date, the one that is looked at."""
        return self._seasons[self.way]

    @property
    def first_season(self) -> Season:
        """Nothing is planned in one that is over."""
        return self.ground.calendar.season(self.ground.calendar.today)

    @property
    def ticked(self) -> list[Line]:
        return [line for line in self.lines if line.is_ticked]

    @property
    def sorts(self) -> dict[str, str]:
        """The kinds among which a season may be narrowed, with their names."""
        return {wish.model.sort: wish.model.kind_name for wish in self._wishes}

    def begin(self) -> None:
        """Make the lines anew, after another way, rule or season was chosen."""
        self.watched, self._first_days = set(), {}
        self.stand_on(self.ground)

    def stand_on(self, ground: Ground) -> None:
        """Follow what was recorded meanwhile."""
        self.ground = ground
        if self.way is Way.SEASON or self.model is None:
            self._wishes = plans.whole_season(ground, self.season, self.only)
        elif self.way is Way.SERIES:
            self._wishes = plans.series(ground, self.model, self.season, self.rank, self.hour)
        else:
            self._wishes = [plans.once(ground, self.model, self.hour)]
        if self.sort not in self.sorts:
            self.sort = ""
        self.judge()

    def judge(self) -> None:
        """Make the lines again from all that was decided."""
        wishes = (wish for wish in self._wishes if wish.id not in self._made and self.sort in ("", wish.model.sort))
        lines = judge([self._edited(wish) for wish in wishes], self.ground)
        self.lines = tuple(sorted(lines, key=lambda line: self._first_days.setdefault(line.id, line.day)))
        self.watched |= {line.id for line in self.lines if line.needs_a_look}
        if self.way is Way.ONCE and self.lines:
            self._seasons[Way.ONCE] = self.ground.calendar.season(self.lines[0].day)

    def set_way(self, way: Way) -> None:
        """Plan otherwise; the themes that were typed for a series are those of its months in the season, and back."""
        typed = {_month(line): edit.theme for line in self.lines if (edit := self._edits.get(line.id)) and edit.theme}
        is_carried = Way.ONCE not in (self.way, way)
        self.way, self.sort = way, ""
        self.begin()
        for line in self.lines if is_carried else ():
            if theme := typed.pop(_month(line), None):
                self._edit(line, theme=theme)
        self.judge()

    def set_rank(self, rank: Rank) -> None:
        """Another day of the month for a series."""
        self.rank = rank
        self._forget_days()

    def turn(self, by: int) -> None:
        """Go to the next season (1), or to the one before (-1)."""
        self._seasons[self.way] = max(self.season.after(by), self.first_season)
        if self.way is Way.SERIES:  # its lines are others in another season, and keep their days
            self.begin()
        elif self.way is Way.SEASON:
            self._forget_days()

    def theme(self, line: Line) -> str:
        """As it was typed, up to the last letter."""
        return self._edited(line.wish).theme

    def set_theme(self, line: Line, theme: str) -> bool:
        """Who gives a line a theme wants it: it is ticked. Whether the lines had to be made again."""
        was_empty, is_empty = not self.theme(line).strip(), not theme.strip()
        self._edit(line, theme=theme)
        if was_empty and not is_empty:
            self._edit(line, is_ticked=True)
        if was_empty != is_empty:
            self.judge()
        return was_empty != is_empty

    def tick(self, lines: list[Line], is_ticked: bool) -> None:
        for line in lines:
            self._edit(line, is_ticked=is_ticked)
        self.judge()

    def move(self, line: Line, day: date) -> None:
        """Put a line on another day."""
        self._edit(line, chosen=day)
        self.judge()

    def keep_only(self, ids: tuple[str, ...]) -> None:
        """All that was ticked is made, but these."""
        self._made |= {line.id for line in self.ticked} - {*ids}
        self._edits = {key: edit for key, edit in self._edits.items() if key not in self._made}
        self.judge()

    def draft(self) -> Draft:
        """What was decided, as plain values; empty where nothing was."""
        lines = {
            key: [edit.theme, edit.chosen and edit.chosen.isoformat(), edit.is_ticked]
            for key, edit in self._edits.items()
        }
        rule = [self.way.value, self.season.starts_on.isoformat(), self.rank.number, self.rank.weekday, str(self.hour)]
        return {"rule": rule, "lines": lines} if lines else {}

    def take_draft(self, draft: Draft) -> None:
        """Go on where a :meth:`draft` was left; one that cannot be read is passed over."""
        with suppress(AttributeError, KeyError, TypeError, ValueError):
            way, first, number, weekday, hour = draft["rule"]
            edits = {
                key: Edit(theme, date.fromisoformat(day) if day else None, is_ticked)
                for key, (theme, day, is_ticked) in draft["lines"].items()
            }
            season = max(self.ground.calendar.season(date.fromisoformat(first)), self.first_season)
            self.way, self.rank, self.hour = Way(way), Rank(number, weekday), time.fromisoformat(hour)
            self._seasons[self.way], self._edits = season, edits
            self.begin()

    def _edit(self, line: Line, **decided: object) -> None:
        self._edits[line.id] = replace(self._edits.get(line.id, Edit()), **decided)  # type: ignore[arg-type]

    def _edited(self, wish: Wish) -> Wish:
        edit = self._edits.get(wish.id)
        if edit is None:
            return wish
        theme = wish.theme if edit.theme is None else edit.theme
        return replace(wish, theme=theme, chosen=edit.chosen, is_ticked=edit.is_ticked)

    def _forget_days(self) -> None:
        for line in self.lines:
            if line.wish.chosen is not None:
                self._edit(line, chosen=None)
        self.begin()


def _month(line: Line) -> object:
    wish = line.wish
    return wish.model.sort, wish.model.body_id, wish.habit.beginning, wish.asked.replace(day=1)
