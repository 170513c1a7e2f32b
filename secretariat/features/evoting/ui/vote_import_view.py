"""Review a vote import: the file's lines, the prompts about them and the provisional results."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from functools import partial

from PySide6.QtCore import Signal

from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.features.evoting.rules.ballot_lines import (
    SET_ASIDE,
    UNRESOLVED_BALLOT_STATUSES,
    BallotLine,
    BallotStatus,
    find_same_voter_line_ids,
)
from secretariat.features.evoting.rules.column_meanings import COLUMN_KEY_PREFIX, VoteColumnRole, build_column_key
from secretariat.features.evoting.rules.import_analysis import (
    VoteFileKind,
    classify_vote_file,
    is_result_mapping_key,
    preview_vote_import,
)
from secretariat.features.evoting.rules.import_checks import TIE_KEY_PREFIX
from secretariat.features.evoting.rules.import_context import VoteImportContext
from secretariat.features.evoting.rules.import_preview import VoteImportBlocker, VoteImportOptions, VoteImportPreview
from secretariat.features.evoting.rules.poll_titles import TOPIC_KEY_PREFIX
from secretariat.features.evoting.rules.value_matching import WORD_KEY_PREFIX
from secretariat.features.evoting.ui.import_banner import VoteImportBanner
from secretariat.features.evoting.ui.import_preview import EvotingQuorumCard, MinutesCard, ResultCard
from secretariat.features.evoting.ui.import_texts import format_file_summary
from secretariat.features.evoting.ui.line_texts import FILTERS, build_line_prompt
from secretariat.features.evoting.ui.lines_table import BallotLinesTable
from secretariat.features.evoting.ui.mapping import MappingPromptBar
from secretariat.features.evoting.ui.totals_form import VoteTotalsCard
from secretariat.features.evoting.ui.two_pane_layout import EvotingSplitView
from secretariat.features.evoting.ui.voter_prompt_bar import VoterPromptBar
from secretariat.features.meetings.rules.vote_enums import ADVANCE_CHANNELS, VoteChannel
from secretariat.features.meetings.ui.shared.voter_search_index import VoterSearchIndex
from secretariat.features.meetings.voting.rules.electorate import get_allowed_advance_channels
from secretariat.formats.table_types import VoteFile
from secretariat.ui.widgets.basic_controls import (
    IconTile,
    button,
    column,
    label,
    row,
    with_accessible_name,
    wrap_layout,
)
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.filter_chips import ChipBar
from secretariat.ui.widgets.layout_containers import CardPanel, make_centred_panel
from secretariat.ui.widgets.result_strip import ResultStrip


class VoteImportView(EvotingSplitView):
    """Hold the vote files and the user's options, and emit ``changed`` when the ``preview`` changes."""

    changed = Signal()
    file_requested = Signal()
    cards_requested = Signal(bool)
    ready = Signal()

    def __init__(self, current_poll_key: str) -> None:
        super().__init__()
        self.files: tuple[VoteFile, ...] = ()
        self.answers = VoteImportOptions(current_poll_key=current_poll_key)
        self.import_context: VoteImportContext | None = None
        self.preview: VoteImportPreview | None = None
        self._shows_unread = False

        self._build_work_area()
        self._build_cards()
        self._connect()

    def _build_work_area(self) -> None:
        self.name_label = ElidedLabel("", "strong")
        self.summary_label = ElidedLabel("", "small")
        self.channel = with_accessible_name(
            ComboField([(channel, _(channel.label)) for channel in ADVANCE_CHANNELS]),
            _("Votes cast in advance"),
            min_width=180,
        )
        self.filter = with_accessible_name(ComboField(), _("Lines shown"), min_width=150)
        self.unread_button = button("", "link", icon="columns", compact=True, on=self._toggle_unread)
        self.change_file_button = button(
            _("Change file"), icon="upload", compact=True, on=self.file_requested.emit, needs=Permission.SECRETARIAT
        )

        self.chips = ChipBar(wraps=True)
        for key, line_filter in FILTERS.items():
            self.chips.add_state(key, _(line_filter.title))

        self.note = VoteImportBanner()
        self.lines = BallotLinesTable()
        self.bar = VoterPromptBar()
        self.prompt_bar = MappingPromptBar()
        self._no_names = make_centred_panel(
            EmptyState("lock", _("This file has only totals, without names"), has_help=False)
        )

        self.head = row(
            IconTile("table", "ok"),
            (column(self.name_label, self.summary_label, spacing=0), 1),
            self.channel,
            self.filter,
            self.unread_button,
            self.change_file_button,
            spacing=10,
        )
        self.work.add(wrap_layout(self.head), self.chips, self.note, (self.lines, 1), (self._no_names, 1))
        self.work.add(self.prompt_bar, self.bar)

    def _build_cards(self) -> None:
        self.totals = VoteTotalsCard()
        self.result = ResultCard()
        self.quorum = EvotingQuorumCard()
        self.minutes = MinutesCard()

        self._result_file_card = CardPanel(
            _("Result file"), link=_("Choose…"), on_link=self.file_requested.emit, spacing=4
        )
        self._result_file_label = label("", "small", wrap=True)
        self._result_file_card.add(self._result_file_label)
        self.voter_list_note = ResultStrip()

        self.cards.add(
            self.voter_list_note, self._result_file_card, self.totals, self.result, self.quorum, self.minutes, None
        )

    def _connect(self) -> None:
        table = self.lines.table
        self.channel.activated.connect(lambda _index: self.update_options(counted_as=VoteChannel(self.channel.value())))
        self.filter.activated.connect(lambda _index: self.chips.choose(self.filter.value()))
        self.chips.chosen.connect(self._apply_filter)
        self.note.options_chosen.connect(lambda options: self.update_options(**options))

        self.lines.column_mapped.connect(lambda index, meaning: self._add_mappings({build_column_key(index): meaning}))
        self.prompt_bar.answered.connect(self._add_mappings)
        for answered in (self.note.options_chosen, self.prompt_bar.answered):
            answered.connect(lambda _options: self.take_focus())

        table.current_changed.connect(lambda _line: self._update_line_prompt())
        table.activated_row.connect(self._on_line_activated)
        table.remove_requested.connect(lambda _lines: self._assign_voter(SET_ASIDE))
        table.voter_search_requested.connect(self._open_voter_picker)

        self.bar.agreed.connect(self._confirm_line)
        self.bar.voter_chosen.connect(self._assign_voter)
        self.bar.set_aside.connect(partial(self._assign_voter, SET_ASIDE))
        self.bar.all_set_aside.connect(self._set_all_aside)
        self.bar.picker_closed.connect(table.setFocus)

        self.totals.totals_edited.connect(
            lambda key, counts: self.update_options(totals={**self.answers.totals, key: counts})
        )
        self.totals.ended.connect(self.ready)
        self.totals.field_focused.connect(self.scroller.ensureWidgetVisible)

    # Display

    def show_context(self, import_context: VoteImportContext) -> None:
        """Refresh the import preview with the meeting's current polls and voters."""
        self.import_context = import_context
        channels = get_allowed_advance_channels(import_context.live_meeting.statutes)
        self.channel.setVisible(len(channels) > 1)
        self.bar.set_finder(VoterSearchIndex(import_context.live_meeting.electors, import_context.live_meeting.codes))
        self.update_options(counted_as=channels[0] if len(channels) == 1 else self.answers.counted_as)

    def add_files(self, files: Sequence[VoteFile]) -> None:
        """Add vote files, replacing those of the same kind and the options chosen for them.

        A file of individual ballots is always replaced, never combined with later files.
        """
        context = self.import_context
        if context is None:  # Nothing was shown or chosen yet, and the preview takes the last file of each kind.
            self.files = (*self.files, *files)
            self.update_options()
            return

        kinds = {classify_vote_file(file, context) for file in files}
        has_votes = self.preview is not None and not self.preview.needs_totals
        kept_files = (
            [] if has_votes else [file for file in self.files if classify_vote_file(file, context) not in kinds]
        )
        self.files = (*kept_files, *files)

        if VoteFileKind.VOTERS in kinds or has_votes:
            meanings = {
                key: meaning for key, meaning in self.answers.meanings.items() if not key.startswith(COLUMN_KEY_PREFIX)
            }
            self.answers = replace(self.answers, people={}, meanings=meanings, is_confirmed=False, replaces=False)
            self._shows_unread = False
        if VoteFileKind.TOTALS in kinds:
            meanings = {
                key: meaning for key, meaning in self.answers.meanings.items() if not is_result_mapping_key(key)
            }
            self.answers = replace(self.answers, totals={}, meanings=meanings)

        self.update_options()

    def update_options(self, **changes: object) -> None:
        """Change fields of the import options, then recompute and show the preview."""
        self.answers = replace(self.answers, **changes)  # type: ignore[arg-type]
        if self.import_context is not None and self.files:
            self.preview = preview_vote_import(self.import_context, self.files, self.answers)
            self._show_preview(self.preview, self.import_context)
        self.changed.emit()

    def _show_preview(self, preview: VoteImportPreview, import_context: VoteImportContext) -> None:
        file = preview.table or preview.result or self.files[-1]
        self.name_label.setText(file.name)
        self.summary_label.setText(format_file_summary(file, preview))

        self.lines.setVisible(preview.has_voter_list)
        self._no_names.setVisible(not preview.has_voter_list)
        self._show_lines(preview, import_context)
        self.note.show_preview(preview, import_context, self.answers)

        self.prompt_bar.setVisible(bool(preview.prompts))
        if preview.prompts:
            self.prompt_bar.show_prompts(preview.prompts, _format_prompts_heading(preview, self.files))
        self._update_line_prompt()

        for card in (self.totals, self._result_file_card):
            card.setVisible(preview.needs_totals)
        if preview.needs_totals:
            self.totals.show_preview(preview, import_context, frozenset(self.answers.totals))
            self._result_file_label.setText(
                preview.result.name if preview.result else _("Drop the file here to fill in the totals.")
            )

        has_totals = preview.blocker is None and any(box.total_counts for box in preview.boxes)
        self.result.setVisible(has_totals or bool(preview.barred) or not preview.needs_totals)
        self.result.show_preview(preview)
        self.quorum.show_preview(preview, import_context)
        self.minutes.show_preview(preview, import_context, self.answers.counted_as)

    def _show_lines(self, preview: VoteImportPreview, import_context: VoteImportContext) -> None:
        unread = [index for index, meaning in enumerate(preview.columns.meanings) if meaning == VoteColumnRole.UNREAD]
        mapped_keys = {*self.answers.meanings, *(prompt.key for prompt in preview.prompts)}
        shows_all = self._shows_unread or preview.blocker is VoteImportBlocker.COLUMNS
        visible_unread = [index for index in unread if shows_all or build_column_key(index) in mapped_keys]

        hidden_count = len(unread) - len(visible_unread)
        text = ngettext("{count} ignored column", "{count} ignored columns", hidden_count)
        self.unread_button.setText(_("Hide the ignored columns") if self._shows_unread else text)
        self.unread_button.setVisible(bool(hidden_count) or self._shows_unread)

        self._show_filters(preview.lines)
        if preview.has_voter_list:
            self.lines.show_preview(preview, import_context, visible_unread)

    def _show_filters(self, lines: Sequence[BallotLine]) -> None:
        """Offer the filters that match a line, and leave the chosen one if it no longer does."""
        status_counts = Counter(line.status for line in lines)
        counts = {
            key: sum(status_counts[status] for status in line_filter.statuses) for key, line_filter in FILTERS.items()
        }
        self.chips.set_counts(counts)
        for key, count in counts.items():
            self.chips.chip(key).setVisible(bool(count))
        self.filter.set_options([(key, self.chips.chip(key).accessibleName()) for key in counts if counts[key]])

        if not counts[self.chips.current()]:
            self.chips.choose("all")
        self._update_filter_visibility()

    def arrange(self, *, is_narrow: bool, shows_cards: bool) -> None:
        """Lay out the two panes, then show or hide the filters to match."""
        super().arrange(is_narrow=is_narrow, shows_cards=shows_cards)
        self._update_filter_visibility()

    def _update_filter_visibility(self) -> None:
        has_list = self.preview is not None and self.preview.has_voter_list
        has_filters = has_list and not self._needs_totals
        self.chips.setVisible(has_filters and not self.is_narrow)
        self.filter.setVisible(has_filters and self.is_narrow)
        # A narrow window shows the totals without the list's banner, so its note is repeated here.
        is_list = self.is_narrow and has_list and not has_filters
        self.voter_list_note.set_result("info", _("This list has the voters, but not their votes") if is_list else "")

    @property
    def _needs_totals(self) -> bool:
        return self.preview is not None and self.preview.needs_totals

    def _apply_filter(self, key: str) -> None:
        self.filter.set_value(key)
        statuses = FILTERS[key].statuses
        self.lines.model.set_filter("standing", None if key == "all" else lambda line: line.status in statuses)

    def _toggle_unread(self) -> None:
        self._shows_unread = not self._shows_unread
        self.update_options()

    def _add_mappings(self, meanings: Mapping[str, str]) -> None:
        self.update_options(meanings={**self.answers.meanings, **meanings})

    def take_focus(self) -> None:
        """Focus the first widget that needs the user's input, else the table of lines."""
        preview = self.preview
        if preview is None:
            return

        has_no_totals = preview.blocker is None and not any(box.total_counts for box in preview.boxes)
        lacks_totals = preview.blocker is VoteImportBlocker.TOTALS or has_no_totals
        must_type_totals = (
            preview.needs_totals and lacks_totals and not preview.unresolved_lines and bool(self.totals.fields)
        )
        self.cards_requested.emit(must_type_totals)

        if preview.blocker is VoteImportBlocker.COLUMNS and self.lines.combos:
            self.lines.combos[0].setFocus()
        elif preview.prompts:
            self.prompt_bar.take_focus()
        elif self.note.has_question:
            self.note.action.setFocus()
        elif preview.unresolved_lines:
            first = min(preview.unresolved_lines, key=lambda line: line.status)
            if not self.lines.table.select_id(first.id):
                self.chips.choose("all")
                self.lines.table.select_id(first.id)
            self.lines.table.setFocus()
        elif must_type_totals:
            self.totals.take_focus()
        elif preview.has_voter_list:
            self.lines.table.setFocus()  # Not the button: one Enter too many must not record the votes.
        else:
            self.ready.emit()

    # Selected line

    def _get_current_line(self) -> BallotLine | None:
        line: BallotLine | None = self.lines.table.current_row() if self.preview and self.preview.table else None
        return line

    def _is_set_aside(self, line: BallotLine) -> bool:
        return self.answers.people.get(line.id) == SET_ASIDE

    def _update_line_prompt(self) -> None:
        line = self._get_current_line()
        preview = self.preview
        is_mapping = preview is not None and (bool(preview.prompts) or preview.blocker is VoteImportBlocker.COLUMNS)
        if line is None or preview is None or self.import_context is None or is_mapping:
            self.bar.hide()
            return

        text, detail, verb = build_line_prompt(line, preview, self.import_context)
        if self._is_set_aside(line):
            verb = _("Stop ignoring")
        self.bar.show_prompt(
            text,
            detail,
            verb,
            is_waiting=line.status in UNRESOLVED_BALLOT_STATUSES,
            unresolved_count=len(preview.unresolved_lines),
        )
        self.bar.setVisible(line.status not in (BallotStatus.COUNTED, BallotStatus.ABSENT))

    def _open_voter_picker(self) -> None:
        if self._get_current_line() is not None and self.preview is not None and not self.preview.prompts:
            self.bar.open_voter_picker()

    def _on_line_activated(self, line: BallotLine) -> None:
        """Confirm only an unresolved line, so that an extra press of Enter changes nothing."""
        if line.status in UNRESOLVED_BALLOT_STATUSES:
            self._confirm_line()

    def _confirm_line(self) -> None:
        """Apply the suggested action to the selected line."""
        line = self._get_current_line()
        preview = self.preview
        if line is None or preview is None:
            return

        if preview.prompts:
            self.prompt_bar.take_focus()
        elif self._is_set_aside(line):
            self.update_options(
                people={line_id: party_id for line_id, party_id in self.answers.people.items() if line_id != line.id}
            )
        elif line.status is BallotStatus.REPLACED:
            # This answer counts once the voter's other answers are set aside.
            voter_lines = [
                other for other in preview.lines if (other.party_id, other.topic) == (line.party_id, line.topic)
            ]
            self._assign_lines((other.id for other in voter_lines if other.id != line.id), SET_ASIDE)
        elif line.status in UNRESOLVED_BALLOT_STATUSES and (party_id := line.party_id or line.likely_party_id):
            self._assign_voter(party_id)
        elif line.status is BallotStatus.UNKNOWN:
            self.bar.open_voter_picker()

    def _assign_voter(self, party_id: int) -> None:
        line = self._get_current_line()
        preview = self.preview
        if line is not None and preview is not None:
            was_waiting = line.status in UNRESOLVED_BALLOT_STATUSES
            line_ids = find_same_voter_line_ids(preview.lines, line) if was_waiting else [line.id]
            self._assign_lines(line_ids, party_id)
            if was_waiting:
                self.take_focus()

    def _set_all_aside(self) -> None:
        if self.preview is not None:
            self._assign_lines((line.id for line in self.preview.unresolved_lines), SET_ASIDE)
            self.take_focus()

    def _assign_lines(self, line_ids: Iterable[int], party_id: int) -> None:
        self.update_options(people={**self.answers.people, **dict.fromkeys(line_ids, party_id)})


def _format_prompts_heading(preview: VoteImportPreview, files: Sequence[VoteFile]) -> str:
    key = preview.prompts[0].key
    if key.startswith(TIE_KEY_PREFIX):
        return _("How should the tie be broken?")
    if preview.result is not None and preview.result.results and not any(file.questions for file in files):
        if key.startswith(TOPIC_KEY_PREFIX):
            return _("Choose which vote each question is about, or add the file election.json.")
        return _(
            "The answers have no names in this file. Check them on the voting site, or add the file election.json."
        )
    return _("What do these answers mean?") if key.startswith(WORD_KEY_PREFIX) else _("Which vote is this file for?")
