"""Edit the statute rules outside the questionnaire, with their article and effective date."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QLineEdit, QWidget

from secretariat.core import locale_formatting
from secretariat.core.date_parsing_and_holidays import DateTense
from secretariat.core.i18n import _
from secretariat.core.roles import Permission
from secretariat.core.routes import StatutesRoute
from secretariat.core.text_normalization import search_key
from secretariat.features.association.commands import SetStatute
from secretariat.features.association.rows import StatuteRow
from secretariat.features.association.rules import (
    PARAMETERS,
    PARAMETERS_BY_NAME,
    RULE_GROUP_LABELS,
    MeetingKind,
    StatuteParameterSpec,
    StatuteRuleGroup,
    Statutes,
    resolve_statutes,
)
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.meetings.statutes.rules.questions import INTERVIEW_RULE_KEYS
from secretariat.features.meetings.ui.labels_and_status_pills import list_meeting_kinds
from secretariat.features.meetings.ui.statutes.rule_explanations import (
    RollSize,
    explain_statute_rule,
    format_statute_value,
    has_explanation,
)
from secretariat.features.meetings.ui.statutes.rule_fields import build_statute_control
from secretariat.ui.context import UiContext
from secretariat.ui.kit.settings_section import SettingsSection
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.widgets.basic_controls import (
    button,
    clear_layout,
    column,
    fill_layout,
    icon_button,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.draft_autosave_badge import DraftAutosavePill
from secretariat.ui.widgets.form_to_command import build_command_from_form, show_field_errors
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField, SearchField
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.notice_and_footer_bars import ResultStrip
from secretariat.ui.widgets.table_column import TableColumn
from secretariat.ui.widgets.table_model import RowTableModel
from secretariat.ui.widgets.table_view import RowTableView
from secretariat.ui.widgets.validated_form_grid import FormWidget

if TYPE_CHECKING:
    from secretariat.application import Application

_NARROW = 700
# Height of seven rules and a heading; the list scrolls independently of the selected rule.
_MIN_LIST_HEIGHT = 264
_ADVISED = ("notice_days", "documents_days", "days_to_pay", "admissions_watch", "proxies_watch")
_ADVANCE_VOTE_RULES = ("quorum_counts_advance", "advance_for_elections_only", "advance_vote_prevails")
_ORGANISATION_RULES = ("votes_by_college", "empty_college", "seats_per_organisation", "seats_per_group")
_CHAPTERS = {group: rank for rank, group in enumerate(StatuteRuleGroup)}


@dataclass(frozen=True, slots=True, kw_only=True)
class StatuteRuleLine:
    """Hold a rule and its value in force, as a table row."""

    id: str
    parameter: StatuteParameterSpec
    label: str
    value: str
    article: str
    chapter: tuple[int, str]
    search_key: str


@dataclass(frozen=True, slots=True, kw_only=True)
class _StatutesData:
    rows: tuple[StatuteRow, ...]
    counts: RollSize
    today: date


COLUMNS = (
    TableColumn(
        key="label",
        title=lambda: _("Rule"),
        kind="strong",
        width=190,
        stretch=1,
        is_sortable=False,
    ),
    TableColumn(key="value", title=lambda: _("Value"), width=142, is_sortable=False),
    TableColumn(
        key="article",
        title=lambda: _("Article"),
        text=lambda line: line.article or "—",
        width=68,
        kind="muted",
        is_sortable=False,
    ),
)


class StatutesSection(SettingsSection):
    """List the rules of a meeting kind beside the history and the editor of the selected rule."""

    def __init__(self, context: UiContext) -> None:
        super().__init__(
            context,
            _("Statutes"),
            _("This page holds the less common rules. The usual ones are in “Your statutes”."),
        )
        self._data: _StatutesData | None = None
        self._selected_name = PARAMETERS[0].name
        self.last_effective_on: date | None = None  # default date for the next change
        self.body.add(row(button(_("Your statutes…"), "primary", icon="vote", on=self._open_questionnaire), None))
        self.kind = ComboField(list_meeting_kinds(context.features))
        self.kind.setMinimumContentsLength(24)
        self.kind.setAccessibleName(_("Kind of meeting"))
        self.kind.activated.connect(lambda _index: self._show_rules())
        self.head.addWidget(self.kind)
        self.filter = SearchField(_("Quorum, proxies…"))
        self.filter.setFixedWidth(190)
        self.filter.setAccessibleName(_("Find a rule"))
        self.head.insertWidget(self.head.count() - 1, self.filter)
        self.model = RowTableModel(COLUMNS, group=lambda line: line.chapter)
        self.filter.searched.connect(self.model.set_search)
        self.view = RowTableView(self.model, row_height=32, lead=12, name=_("Rules of the statutes"))
        self.view.setMinimumSize(320, _MIN_LIST_HEIGHT)
        self.view.current_changed.connect(self._on_current_changed)
        self.filter.list_focus_requested.connect(self.view.setFocus)
        self.card = StatuteRuleCard(self)
        holder = QWidget()
        self._sides = QBoxLayout(QBoxLayout.Direction.LeftToRight, holder)
        set_layout_spacing(self._sides, spacing=16)
        fill_layout(self._sides, (self.view, 7), (self.card, 4))
        self.body.add((holder, 1))

    def _open_questionnaire(self) -> None:
        self.window().close()
        self.context.go_to(StatutesRoute())

    def load(self) -> None:
        self.run_query(_load_data, self._on_loaded)

    def _on_loaded(self, data: _StatutesData) -> None:
        self._data = data
        self._show_rules()

    def _show_rules(self) -> None:
        if self._data is None:
            return
        kind: MeetingKind = self.kind.value()
        statutes = resolve_statutes(self._data.rows, kind, self._data.today)
        hidden = (
            *(() if "evoting" in self.context.features else _ADVANCE_VOTE_RULES),
            *(() if self.context.member_kind.has_organisations else _ORGANISATION_RULES),
        )
        rarer = (
            parameter
            for parameter in PARAMETERS
            if kind in parameter.kinds
            and (kind, parameter.name) not in INTERVIEW_RULE_KEYS
            and parameter.name not in hidden
        )
        lines = [self._build_line(parameter, statutes) for parameter in rarer if has_explanation(parameter)]
        self.model.replace(lines)
        if not self.view.select_id(self._selected_name):
            self.view.select_id(lines[0].id)
        self._on_current_changed(self.view.current_row())

    def _build_line(self, parameter: StatuteParameterSpec, statutes: Statutes) -> StatuteRuleLine:
        label_, value = _(parameter.label), format_statute_value(parameter, getattr(statutes, parameter.name))
        chapter, article = _(RULE_GROUP_LABELS[parameter.group]), statutes.articles.get(parameter.name, "")
        if not statutes.specifies(parameter.name):
            article = _("recommended") if parameter.name in _ADVISED else _("by default")
        return StatuteRuleLine(
            id=parameter.name,
            parameter=parameter,
            label=label_,
            value=_("not recorded") if self._has_draft(parameter) else value,
            article=article,
            chapter=(_CHAPTERS[parameter.group], chapter),
            search_key=search_key(chapter, label_, value, article),
        )

    def _has_draft(self, parameter: StatuteParameterSpec) -> bool:
        """Return whether a rule other than the selected one has an unsaved value."""
        return (
            parameter.name != self._selected_name
            and _draft_name(self.kind.value(), parameter) in self.context.drafts.names()
        )

    def _get_history(self, name: str, kind: MeetingKind) -> list[StatuteRow]:
        """Return the recorded values of a rule, latest first."""
        assert self._data is not None
        history = [statute for statute in self._data.rows if statute.name == name and statute.meeting_kind is kind]
        return sorted(history, key=lambda statute: statute.effective_on, reverse=True)

    def _on_current_changed(self, line: StatuteRuleLine | None) -> None:
        if line is None or self._data is None:
            return
        previous_name, self._selected_name = self._selected_name, line.id
        drafted = (_draft_name(self.kind.value(), PARAMETERS_BY_NAME[name]) for name in (previous_name, line.id))
        if previous_name != line.id and not set(self.context.drafts.names()).isdisjoint(drafted):
            self._show_rules()
            return
        kind: MeetingKind = self.kind.value()
        statutes = resolve_statutes(self._data.rows, kind, self._data.today)
        self.card.show_rule(
            line.parameter, kind, statutes, self._get_history(line.id, kind), self._data.counts, self._data.today
        )

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Stack the two panes vertically when the section is narrow."""
        super().resizeEvent(event)
        self._sides.setDirection(
            QBoxLayout.Direction.TopToBottom if self.width() < _NARROW else QBoxLayout.Direction.LeftToRight
        )


class StatuteRuleCard(CardPanel):
    """Show a rule's explanation and history, and a form for a new value with its effective date."""

    def __init__(self, section: StatutesSection) -> None:
        super().__init__(margins=(16, 14, 16, 14), spacing=10)
        self._section = section
        self._parameter: StatuteParameterSpec | None = None
        self._kind = MeetingKind.ORDINARY
        self.setMinimumWidth(300)
        self.heading = label("", "sub", wrap=True)
        self.meaning = ResultStrip("info")
        self._history = column(spacing=2)
        self._form_layout = column(spacing=6)
        self._pill_layout = row()  # separate, so that the draft badge never moves the button
        self.form: FormWidget | None = None
        self.record = button(_("Record this value"), "primary", on=self.save)
        self.add(self.heading, self.meaning, label(_("Value history"), "strong"), self._history)
        self.add(label(_("New value"), "strong"), self._form_layout, row(self._pill_layout, None, self.record), None)

    def show_rule(
        self,
        parameter: StatuteParameterSpec,
        kind: MeetingKind,
        statutes: Statutes,
        values: Sequence[StatuteRow],
        counts: RollSize,
        today: date,
    ) -> None:
        """Show the explanation, past values and editor of a rule for a meeting kind."""
        self._parameter, self._kind = parameter, kind
        self.heading.setText(_(parameter.label))
        self.meaning.set_result("info", explain_statute_rule(parameter, statutes, counts))
        self._show_history(parameter, values)
        self._show_form(parameter, getattr(statutes, parameter.name), values, today)

    def _show_history(self, parameter: StatuteParameterSpec, values: Sequence[StatuteRow]) -> None:
        clear_layout(self._history)
        for statute in values:
            day = locale_formatting.format_short_date(statute.effective_on)
            value = _("by default") if statute.is_silent else format_statute_value(parameter, statute.value)
            text, name = _("from {day}: {value}", day=day, value=value), _("Remove the value of {day}", day=day)
            if statute.effective_on == SINCE_ALWAYS:
                text, name = _("from the start: {value}", value=value), _("Remove the first value")
            remove = icon_button(
                "trash",
                name,
                on=lambda row_id=statute.id: self._remove(row_id),
                compact=True,
                needs=Permission.SECRETARIAT,
            )
            article = f" · {statute.article}" if statute.article else ""
            self._history.addWidget(wrap_layout(row((label(text + article, "small", wrap=True), 1), remove)))
        if not values:
            self._history.addWidget(
                label(_("This rule is not recorded. It does not appear on any document."), "small", wrap=True)
            )

    def _show_form(
        self, parameter: StatuteParameterSpec, value: Any, values: Sequence[StatuteRow], today: date
    ) -> None:
        clear_layout(self._form_layout)
        form = self.form = FormWidget()
        restrict(Permission.SECRETARIAT, form)
        control = build_statute_control(parameter)
        form.add("value", _("Value"), control, 7)
        form.add("article", _("Article"), QLineEdit(values[0].article if values else ""), 5)
        form.add(
            "effective_on",
            _("From"),
            DateEdit(DateTense.ENTRY, self._section.last_effective_on if values else None, today=lambda: today),
            12,
            required=bool(values),
            help=_("Date of the assembly that adopted this rule.")
            if values
            else _("Leave empty if the rule has always applied."),
        )
        control.set_value(value)
        form.submitted.connect(self.save)
        fill_layout(self._form_layout, form)
        clear_layout(self._pill_layout)
        fill_layout(
            self._pill_layout, DraftAutosavePill(self._section.context.drafts, _draft_name(self._kind, parameter), form)
        )

    @needs(Permission.SECRETARIAT)
    def save(self) -> None:
        """Validate and save the rule's new value."""
        form, parameter = self.form, self._parameter
        if form is None or parameter is None:
            return
        command = build_command_from_form(
            form,
            lambda values: SetStatute(
                meeting_kind=self._kind,
                name=parameter.name,
                **values | {"effective_on": values["effective_on"] or SINCE_ALWAYS},
            ),
            on_refused=partial(show_field_errors, form),
        )
        if command is None:
            return
        drafts, name = self._section.context.drafts, _draft_name(self._kind, parameter)
        if command.effective_on != SINCE_ALWAYS:
            self._section.last_effective_on = command.effective_on
        self._section.submit(
            form,
            command,
            lambda app, submitted: app.association.set_statute(submitted),
            lambda _result: drafts.discard(name),
        )

    @needs(Permission.SECRETARIAT)
    def _remove(self, row_id: int) -> None:
        self._section.run_change(lambda app: app.association.remove_statute(row_id))


def _draft_name(kind: MeetingKind, parameter: StatuteParameterSpec) -> str:
    return f"statute:{kind}:{parameter.name}"


def _load_data(app: Application) -> _StatutesData:
    zone = app.association.detail().time_zone
    counts = app.overview.counts()
    return _StatutesData(
        rows=app.association.statute_rows(),
        counts=RollSize(counts.members, counts.up_to_date),
        today=app.clock.today(zone),
    )
