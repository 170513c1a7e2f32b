"""Show the centre of the live meeting: the opening, the current vote or item, or the closing."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QStackedWidget, QWidget

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.association.rules import ASSEMBLIES, MAJORITY_BASE_LABELS, MajorityBase
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules.states import AssemblyPart
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, VoteProcedure
from secretariat.features.meetings.text.meeting_phrases import join_clauses
from secretariat.features.meetings.ui.live_meeting import captions
from secretariat.features.meetings.ui.live_meeting.election_view import ElectionView
from secretariat.features.meetings.ui.live_meeting.meeting_state import AgendaPoint, LiveMeetingData, LiveMeetingState
from secretariat.features.meetings.ui.live_meeting.opening_discussion_closing_cards import (
    DiscussionCard,
    MeetingClosedCard,
    OpeningCard,
)
from secretariat.features.meetings.ui.live_meeting.resolution_card import DisputedBallotsStrip, NoCandidatesStrip
from secretariat.features.meetings.ui.live_meeting.vote_prompts import RecusalPanel, SecretBallotRequestPanel
from secretariat.features.meetings.ui.live_meeting.vote_view import VoteView
from secretariat.features.meetings.ui.live_meeting.voting_method_popup import VotingMethodPopup
from secretariat.features.meetings.ui.resolution_editor import AS_STATUTES, list_majority_options, parse_majority_key
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import add_page, column, label, wrap_layout
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.validated_form_grid import FormWidget

_NO_ITEM = 0
_MAX_UNPINNED_CANDIDATES = 5  # With more, the result no longer fits a small screen.


class NewResolutionEditor(FormPanel):
    """Build the command for a new resolution, with or without an agenda item. The caller runs it."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._detail: MeetingDetail | None = None
        self._rules: Mapping[AssemblyPart, MajorityRule] = {}
        self.late_warning = label("", "small", wrap=True, tone="warn")
        self.default_rule_label = label("", "small", wrap=True)

        form = FormWidget()
        form.add_widget(self.late_warning)
        form.add_text("title", _("Title"), required=True)
        form.add("item", _("Agenda item"), ComboField())
        form.add_paragraphs("text", _("Text of the resolution"))
        form.add_text("explanation", _("Reason for this vote, which was not in the convocation"))
        form.add(
            "method",
            _("Voting procedure"),
            ComboField([(method, _(METHOD_LABELS[method])) for method in VoteProcedure]),
            6,
        )
        form.add("part", _("Part of the meeting"), ComboField([(part, _(part.label)) for part in AssemblyPart]), 6)
        form.add("fraction", _("Majority"), ComboField(list_majority_options()), 6)
        form.add(
            "base",
            _("Base of the majority"),
            ComboField([(base, _(MAJORITY_BASE_LABELS[base])) for base in MajorityBase]),
            6,
        )
        form.add_widget(self.default_rule_label)

        super().__init__(
            form, self._build_command, title=_("Add a resolution"), verb=_("Add"), drafts=drafts, parent=parent
        )
        for key in ("item", "part", "fraction"):
            control = form.fields[key].control
            assert isinstance(control, ComboField)
            control.currentIndexChanged.connect(lambda _index: self._update_fields())

    def open_for(
        self, detail: MeetingDetail, rules: Mapping[AssemblyPart, MajorityRule], item_id: int | None = None
    ) -> None:
        """Start an empty resolution on ``item_id``, if any, with the default rule of each part."""
        self._detail = detail
        self._rules = rules

        items = self.form.fields["item"].control
        assert isinstance(items, ComboField)
        items.set_options(
            [(_NO_ITEM, _("None (not in the convocation)"))]
            + [(item.id, f"{item.position}. {item.title}") for item in detail.agenda]
        )
        self.late_warning.setText(_("This resolution was not in the convocation. The minutes will say so."))
        self.form.fields["part"].setVisible(len(rules) > 1)

        part = next(iter(rules))
        self.begin(
            {
                "title": "",
                "item": _NO_ITEM if item_id is None else item_id,
                "text": "",
                "explanation": "",
                "part": part,
                "method": VoteProcedure.SHOW_OF_HANDS,
                "fraction": AS_STATUTES,
                "base": rules[part].base,
            },
            draft_name=f"sitting:new:{detail.id}",
        )
        self._update_fields()

    @property
    def _default_rule(self) -> MajorityRule:
        return self._rules.get(self.form.value("part")) or next(iter(self._rules.values()))

    def _update_fields(self) -> None:
        """Lock the base while the majority is the statutory one, and warn about an off-agenda resolution."""
        if not self._rules or self._detail is None:
            return

        is_sent = self._detail.convened_on is not None or self._detail.kind in ASSEMBLIES
        is_late = is_sent and not self.form.value("item")
        self.late_warning.setVisible(is_late)
        self.form.fields["explanation"].setVisible(is_late)

        rule = self._default_rule
        as_statutes = self.form.value("fraction") == AS_STATUTES
        base = self.form.fields["base"].control
        assert isinstance(base, ComboField)
        if as_statutes:
            base.set_value(rule.base)
        base.setEnabled(not as_statutes)

        rule_text = _("Rule set by the statutes: {rule}", rule=captions.format_majority_name(rule).lower())
        base_text = _(MAJORITY_BASE_LABELS[rule.base]).lower()
        self.default_rule_label.setText(join_clauses((rule_text, base_text, rule.article)))

    def _build_command(self, values: dict[str, Any]) -> SaveResolution:
        detail = self._detail
        assert detail is not None
        lacks_reason = not values["item"] and not values["explanation"]
        if detail.kind in ASSEMBLIES and lacks_reason and values["title"]:
            raise ValidationError(
                {"explanation": UserError(N_("Enter the reason for this vote, as it was not in the convocation."))}
            )

        part = values["part"] if len(self._rules) > 1 else next(iter(self._rules))
        proposed = self._default_rule
        rule = None
        if values["fraction"] != AS_STATUTES:
            fraction, is_strict = parse_majority_key(values["fraction"])
            rule = MajorityRule(
                fraction=fraction,
                is_strict=is_strict,
                base=MajorityBase(values["base"]),
                has_casting_vote=proposed.has_casting_vote,
                article="",
            )

        return SaveResolution(
            meeting_id=detail.id,
            title=values["title"],
            text=values["text"],
            part=part,
            method=VoteProcedure(values["method"]),
            rule=rule,
            agenda_item_id=values["item"] or None,
            explanation="" if values["item"] else values["explanation"],
        )


class CurrentItemPane(QStackedWidget):
    """Show one view at a time, with temporary prompts above the vote."""

    resolution_submitted = Signal(object)
    editor_closed = Signal()

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.opening = OpeningCard()
        self.closed = MeetingClosedCard()
        self.discussion = DiscussionCard()
        self.vote = VoteView()
        self.election = ElectionView()
        self.recusal = RecusalPanel()
        self.secrecy = SecretBallotRequestPanel()
        self.prompts = (self.recusal, self.secrecy)
        self.no_candidates = NoCandidatesStrip()
        self.doubt = DisputedBallotsStrip()

        self._columns: dict[QWidget, ScrollColumn] = {}
        self._pages: dict[QWidget, QWidget] = {}
        self._holders: dict[QWidget, Panel] = {}
        self._is_compact = False
        self._point_key = ""

        for view in (self.opening, self.vote, self.election, self.discussion, self.closed):
            holder = Panel("window", margins=(24, 16, 24, 12), spacing=12)
            self._holders[view] = holder
            if view is self.vote:
                holder.add(*self.prompts, self.no_candidates)
            holder.add(view, None)
            self._columns[view] = ScrollColumn(holder)
            self._pages[view] = self._columns[view]
            if isinstance(view, (OpeningCard, VoteView, ElectionView)):
                self._pages[view] = wrap_layout(column((self._columns[view], 1), view.strip_slot.foot, spacing=0))
            add_page(self, self._pages[view])
        self._holders[self.vote].content.insertWidget(0, self.doubt)

        self.popups: list[VotingMethodPopup] = []
        self._drafts = drafts
        self._resolution_id = 0

    @cached_property
    def resolution_editor(self) -> NewResolutionEditor:
        """Return the form for a new resolution, built on first use."""
        editor = NewResolutionEditor(self._drafts)
        editor.setMinimumWidth(1)  # The editor must not raise the window's minimum width.
        editor.recorded.connect(self.resolution_submitted)
        editor.closed.connect(self.editor_closed)
        self.addWidget(editor)
        return editor

    @property
    def is_editing(self) -> bool:
        """Return whether a resolution is being edited."""
        return isinstance(self.currentWidget(), FormPanel)

    def show_view(self, view: QWidget) -> None:
        """Switch the centre pane to the given view."""
        if self.currentWidget() is not self._pages[view]:
            self.setCurrentWidget(self._pages[view])

    def is_showing(self, view: QWidget) -> bool:
        return self.currentWidget() is self._pages[view]

    def set_compact(self, *, is_narrow: bool, is_low: bool) -> None:
        """Adapt the layout to a narrow or low window."""
        self._is_compact = is_narrow or is_low
        self.vote.set_compact(self._is_compact)
        self.election.set_compact(is_narrow)
        margins = (24, 8, 24, 4) if is_low else (24, 16, 24, 12)
        for holder in self._holders.values():
            holder.content.setContentsMargins(*margins)
        self._pin_result_strips()

    def _pin_result_strips(self) -> None:
        """Keep the result strips visible, so that Enter never proclaims a result out of sight."""
        lines = len(self.election.candidates.lines)
        self.vote.strip_slot.pin(self._is_compact)
        self.opening.strip_slot.pin(self._is_compact)
        self.election.strip_slot.pin(self._is_compact or lines > _MAX_UNPINNED_CANDIDATES)

    def act(self) -> bool:
        """Trigger the default (Enter) action of the current view; return whether there was one."""
        if self.is_editing:
            return True
        if self.doubt.act():
            return True
        if self.is_showing(self.vote) and not self.secrecy.isHidden():
            self.secrecy.act()
            return True
        if self.is_showing(self.vote) and not self.no_candidates.isHidden():
            self.no_candidates.enter.click()
            return True
        for view in (self.opening, self.vote, self.election, self.discussion, self.closed):
            if self.is_showing(view):
                view.act()
                return True
        return False

    def close_prompt(self) -> bool:
        """Close the open editor, popup or prompt; return False if none is open."""
        editor = self.currentWidget()
        if isinstance(editor, FormPanel):
            editor.close_keeping()
            return True
        prompts: list[VotingMethodPopup | RecusalPanel | SecretBallotRequestPanel] = [*self.popups, *self.prompts]
        for prompt in prompts:
            if not prompt.isHidden():
                prompt.leave()
                return True
        return False

    def show_data(
        self, data: LiveMeetingData, live: LiveMeetingState, point: AgendaPoint | None, following: str
    ) -> None:
        """Show freshly loaded meeting data; ``following`` names the next point."""
        for view in (self.vote, self.election):
            view.voters.codes = live.detail.codes
        self.no_candidates.show_point(point)
        self.vote.enter_key.setVisible(self.no_candidates.isHidden())
        self.vote.card.point = point.number if point is not None else 0

        holder = self._holders[self.vote if data.vote is not None else self.election]
        if self.doubt.parentWidget() is not holder:
            holder.content.insertWidget(0, self.doubt)
        self.doubt.show_doubt(data.doubt)

        if data.vote is not None:
            is_done = data.vote.resolution.closed_at is not None or data.vote.has_ended
            snapshot = live.detail.snapshot(data.vote.at) if is_done else live.snapshot
            self.vote.show_detail(
                data.vote,
                snapshot,
                count=len(data.resolutions),
                following=following,
                is_paused=live.is_paused,
                statutes=live.detail.statutes,
                allows_import=live.can_import_votes,
                slate=point.slate if point is not None else None,
            )
            self._update_prompts(data.vote.resolution)

        if point is not None and point.election is not None:
            self.election.show_election(
                point.election,
                live,
                is_paused=live.is_paused,
                following=following,
                preview=data.preview,
                voters=data.round_voters,
                has_item=point.item is not None,
            )
        elif point is not None and point.resolution is None:
            self.discussion.show_point(point, following=following)

        self._pin_result_strips()
        self.select_view(live, point)

        if data.current != self._point_key:  # Show a new point from the top.
            self._point_key = data.current
            for scroll_area in self._columns.values():
                scroll_area.verticalScrollBar().setValue(0)

    def select_view(self, live: LiveMeetingState, point: AgendaPoint | None, *, closes_editor: bool = False) -> None:
        """Switch to the view for a point and the state of the meeting. An open editor stays by default."""
        if self.is_editing and live.is_open and not closes_editor:
            return
        if live.detail.closed_at is not None and (point is None or not (point.is_done or point.is_running)):
            self.closed.show_live(live)
            self.show_view(self.closed)
        elif not live.is_open and live.detail.closed_at is None:
            self.show_view(self.opening)
        elif point is None:
            self.discussion.show_end()
            self.show_view(self.discussion)
        elif point.resolution is not None:
            self.show_view(self.vote)
        else:
            self.show_view(self.election if point.election is not None else self.discussion)

    def _update_prompts(self, resolution: ResolutionRow) -> None:
        self.recusal.show_resolution(resolution)
        if resolution.id != self._resolution_id:
            self._resolution_id = resolution.id
            for prompt in self.prompts:
                prompt.hide()
