"""Prepare a vote for or against, or enter or correct its result."""

from __future__ import annotations

from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QSizePolicy, QWidget

from secretariat.core.i18n import _
from secretariat.core.name_matching import NameChoice
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import MAJORITY_BASE_LABELS, MajorityBase
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.vote_enums import BallotChoice, ResolutionState, VoteProcedure
from secretariat.features.meetings.rules.vote_keys import build_vote_key, split_vote_key
from secretariat.features.meetings.ui.agenda_item_fields import format_majority_hint
from secretariat.features.meetings.ui.ballot_dialog import BallotDialog, BallotRequest, build_count_field
from secretariat.features.meetings.ui.majority_options import list_majority_options, parse_majority_key
from secretariat.features.meetings.voting.choices import VoteChoices
from secretariat.features.meetings.voting.commands import RecordVote
from secretariat.features.meetings.voting.rules.for_against_majority import COUNT_KEYS, VoteTally
from secretariat.features.meetings.voting.rules.resolution_outcome import sum_by_college
from secretariat.features.meetings.voting.rules.result_snapshots import NO_COLLEGE, GroupTally
from secretariat.ui.actions import act
from secretariat.ui.page_base import find_parent_page
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.control_values import set_control_value
from secretariat.ui.widgets.enter_key_filter import EnterKeyFilter
from secretariat.ui.widgets.name_picker import NamePicker

_OUTCOMES = (ResolutionState.ADOPTED, ResolutionState.REJECTED, ResolutionState.WITHDRAWN, ResolutionState.NOT_PUT)
_NOT_VOTED = (ResolutionState.WITHDRAWN, ResolutionState.NOT_PUT)
_SPOILT = (BallotChoice.BLANK, BallotChoice.NULL)
_SPARE_RECUSAL_LINES = 8


def open_vote_dialog(owner: QWidget, meeting_id: int, key: str | None = None, **options: Any) -> None:
    """Open the dialog on the vote with this key, or on a new one. ``options`` are those of ``BallotRequest``."""
    context = find_parent_page(owner).context
    voting = context.opened.voting
    request = BallotRequest(**options)
    resolution_id = split_vote_key(key)[0] if key else None

    def save(command: RecordVote) -> str:
        return build_vote_key(voting.record_vote(command))

    def show(choices: VoteChoices) -> None:
        subtitle = _("Resolution {number}", number=choices.number) if choices.number else ""
        dialog = BallotDialog(owner, _("Vote"), subtitle, choices.context, size=QSize(820, 620))
        form = _VoteForm(dialog, choices, request)
        dialog.start(key, request, form.initial_values, form.build_command, save, voting.preview_vote)
        form.show_fields()
        form.focus_first_field()

    act(context, lambda _progress: voting.vote_choices(meeting_id, resolution_id), on_done=show, owner=owner)


def _name_count_field(choice: BallotChoice, college_rank: int) -> str:
    return f"{choice.value}_{college_rank}"


class _VoteForm:
    """Fill a dialog with the fields of a vote. Those that few votes need wait behind « More options »."""

    def __init__(self, dialog: BallotDialog, choices: VoteChoices, request: BallotRequest) -> None:
        self._dialog = dialog
        self._form = dialog.form
        self._choices = choices
        self._position = request.position
        self._colleges = choices.context.colleges or (NO_COLLEGE,)
        self._proposed_item_id = request.item_id
        self._count_keys: dict[str, BallotChoice] = {}
        self._recusal_count = len(choices.typed.recusals or ()) if choices.typed else 0
        self.initial_values: dict[str, Any] = {"item_id": request.item_id, **self._propose(request.item_id)}
        if request.item_id is None:
            self.initial_values["title"] = request.heading

        self._form.add_text("title", _("Title"), required=True, span=7 if choices.context.agenda else 12)
        dialog.add_item_field(5)
        self._form.add_paragraphs("text", _("Text of the resolution"), height=84)
        subjects = [(AgendaSubject.OTHER, _("No change to declare"))]
        subjects += [(subject, _(subject.label)) for subject in choices.possible_subjects]
        self._form.add("subject", _("Change to declare to the prefecture"), ComboField(subjects))
        self.initial_values["subject"] = choices.subject
        self._add_result_fields()
        self._add_options()
        for key in (*self._count_keys, "is_unanimous", "outcome", "method"):
            EnterKeyFilter(self._form.fields[key].control, partial(self._go_on_from, key))
        if choices.typed is not None:
            self._load(choices.typed)

        self._form.changed.connect(lambda key: self._follow_item() if key == "item_id" else self.show_fields())
        dialog.previewed.connect(lambda _preview: self.show_fields())

    def _go_on_from(self, key: str) -> None:
        """Focus the next empty box of the figures, or else save."""
        form = self._form
        keys = list(self._count_keys)
        later_keys = keys[keys.index(key) + 1 :] if key in keys else []
        empty_keys = [other for other in later_keys if not form.fields[other].isHidden() and form.value(other) is None]
        if empty_keys:
            form.focus(empty_keys[0])
        else:
            form.submitted.emit()

    def _add_result_fields(self) -> None:
        form = self._form
        if not self._choices.context.is_ahead:
            for rank, college in enumerate(self._colleges):
                if college != NO_COLLEGE:
                    form.add_section(college, rule=False)
                for choice in BallotChoice:
                    key = _name_count_field(choice, rank)
                    title = self._dialog.format_count_title(_(choice.label).capitalize())
                    form.add(key, title, build_count_field(), 6 if choice in _SPOILT else 4)
                    self._count_keys[key] = choice
        self._dialog.add_casting_field()

        form.add_checkbox("is_unanimous", _("Without figures"), text=_("Unanimously"), span=4)
        # Qt ignores clicks beyond the text of a check box, so the box must not stretch further.
        form.fields["is_unanimous"].control.setSizePolicy(QSizePolicy.Policy.Maximum, QSizePolicy.Policy.Fixed)
        outcomes = [(state, capitalise_first(_(state.label))) for state in _OUTCOMES]
        form.add("outcome", _("Result"), ComboField([(None, _("Calculated from the votes")), *outcomes]), 4)
        self._dialog.add_method_field(4)
        form.add_text("explanation", _("Reason"))

        self._print_button = self._dialog.build_print_button()
        form.add_widget(self._print_button)
        self._majority_hint = label("", "small", wrap=True)
        form.add_widget(self._majority_hint, 8)
        form.add("shows_more", _("More options"), QCheckBox(_("More options")), 4).title.hide()

    def _add_options(self) -> None:
        form = self._form
        common_count = len(form.fields)
        unchanged = (None, _("Keep the majority applied"))
        form.add("majority", _("Majority"), ComboField([unchanged, *list_majority_options()]), 6)
        bases = [(base, _(MAJORITY_BASE_LABELS[base])) for base in MajorityBase]
        form.add("base", _("Base of the majority"), ComboField([unchanged, *bases]), 6)

        typed = self._choices.typed
        self.initial_values |= self._dialog.add_totals_fields(typed.totals if typed else None)
        self._option_keys = list(form.fields)[common_count:]

        voters = [NameChoice(party_id, name) for party_id, name in self._choices.voters.items()]
        for line in self._list_recusal_lines():
            form.add(f"recused_{line}", _("Takes no part in the vote"), NamePicker(voters), 6)
            form.add_text(f"reason_{line}", _("Reason"), span=6)
        form.add("recused_proxy_votes", _("Votes of the proxies that they hold"), build_count_field(), 6)

    def _list_recusal_lines(self) -> range:
        return range(self._recusal_count + _SPARE_RECUSAL_LINES)

    def _propose(self, item_id: int | None) -> dict[str, str]:
        """Return the title and the text of an agenda item, for its first vote only."""
        if item_id is None or item_id not in self._choices.item_texts or self._choices.typed is not None:
            return {"title": "", "text": ""}
        return {"title": dict(self._choices.context.agenda)[item_id], "text": self._choices.item_texts[item_id]}

    def _follow_item(self) -> None:
        """Replace what was proposed for the previous agenda item."""
        item_id = self._form.value("item_id")
        for key, text in self._propose(item_id).items():
            if self._form.value(key) == self._propose(self._proposed_item_id)[key]:
                set_control_value(self._form.fields[key].control, text)
        self._proposed_item_id = item_id

    def _load(self, typed: RecordVote) -> None:
        values = self.initial_values
        values |= {
            "item_id": typed.agenda_item_id,
            "title": typed.title,
            "text": typed.text,
            "is_unanimous": typed.is_unanimous,
            "outcome": typed.outcome,
            "method": typed.method,
            "casting": typed.casting,
            "explanation": typed.explanation,
            "recused_proxy_votes": typed.recused_proxy_votes or None,
            "shows_more": bool(typed.recusals or typed.totals),
        }

        tallies = sum_by_college(typed.counts)
        for rank, college in enumerate(self._colleges):
            for choice in BallotChoice:
                votes = tallies[college].get_votes(choice) if college in tallies else None
                is_unknown = not votes and (choice in typed.empty_boxes or choice in _SPOILT)
                values[_name_count_field(choice, rank)] = None if is_unknown else votes

        for line, (party_id, reason) in enumerate((typed.recusals or {}).items()):
            values |= {f"recused_{line}": party_id, f"reason_{line}": reason}

    def focus_first_field(self) -> None:
        has_title = bool(self._form.value("title"))
        self._form.focus(next(iter(self._count_keys), "text") if has_title else "title")

    def show_fields(self) -> None:
        """Show the fields that apply, and any that holds something."""
        form = self._form
        shows_more = form.value("shows_more")
        is_written = form.value("method") in (VoteProcedure.SECRET, VoteProcedure.PAPER)
        spoilt_keys = [key for key, choice in self._count_keys.items() if choice in _SPOILT]

        shown = dict.fromkeys(self._option_keys, shows_more)
        shown |= dict.fromkeys(spoilt_keys, shows_more or is_written or any(map(form.value, spoilt_keys)))
        shown |= dict.fromkeys(("is_unanimous", "outcome"), not self._choices.context.is_ahead)
        shown["casting"] = self._dialog.preview.is_tied
        shown["explanation"] = shows_more or form.value("outcome") in _NOT_VOTED

        lines = self._list_recusal_lines()
        last_line = max((line + 1 for line in lines if form.value(f"recused_{line}")), default=0)
        for line in lines:
            shown |= dict.fromkeys((f"recused_{line}", f"reason_{line}"), shows_more and line <= last_line)
        shown["recused_proxy_votes"] = bool(last_line and self._choices.context.totals)

        for key, is_shown in shown.items():
            form.fields[key].setVisible(is_shown or bool(form.value(key)))
        # A new vote is asked about when it is saved.
        has_answer = self._choices.mentions_subject or form.value("subject") is not AgendaSubject.OTHER
        form.fields["subject"].setVisible(self._choices.typed is not None and (shows_more or has_answer))
        self._print_button.setVisible(is_written and not self._choices.context.is_past)
        rule = self._dialog.preview.rule
        self._majority_hint.setText(format_majority_hint(rule) if rule else "")

    def build_command(self, typed: dict[str, Any]) -> RecordVote:
        former = self._choices.typed
        filled = {choice for key, choice in self._count_keys.items() if typed[key] is not None}
        lines = self._list_recusal_lines()
        return RecordVote(
            meeting_id=self._choices.context.meeting_id,
            resolution_id=former.resolution_id if former else None,
            version=former.version if former else None,
            agenda_item_id=typed["item_id"],
            is_off_agenda=typed["item_id"] is None,
            title=typed["title"],
            text=typed["text"],
            subject=None if typed["subject"] is self._choices.subject else typed["subject"],
            counts=self._read_counts(typed),
            empty_boxes=tuple(choice for choice in BallotChoice if choice not in filled),
            is_unanimous=typed["is_unanimous"],
            outcome=typed["outcome"],
            method=typed["method"],
            casting=typed["casting"],
            majority=parse_majority_key(typed["majority"]) if typed["majority"] else None,
            base=typed["base"],
            recusals={typed[f"recused_{line}"]: typed[f"reason_{line}"] for line in lines if typed[f"recused_{line}"]},
            recused_proxy_votes=typed["recused_proxy_votes"] or 0,
            totals=self._dialog.read_totals(typed),
            explanation=typed["explanation"],
            position=self._position,
        )

    def _read_counts(self, typed: dict[str, Any]) -> tuple[GroupTally, ...]:
        counts = []
        for rank, college in enumerate(self._colleges):
            votes = {COUNT_KEYS[choice]: typed.get(_name_count_field(choice, rank)) or 0 for choice in BallotChoice}
            counts.append(GroupTally(college=college, tally=VoteTally.from_json(votes)))
        return tuple(counts)
