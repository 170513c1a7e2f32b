"""Ask what a certified extract of the minutes contains, and who certifies it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import TypeVar

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QWidget

from secretariat.application import Application
from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list
from secretariat.features.association.rows import SignerRow
from secretariat.features.association.signers import select_signers
from secretariat.features.meetings.minutes.documents.certified_extract import (
    WHOLE_TEXT_NOTICE,
    format_plain_text,
    list_optional_paragraphs,
    list_preamble,
    needs_whole_text,
)
from secretariat.features.meetings.minutes.documents.quotable_minutes import QuotableMinutes, VotePassage
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.ui.icon_row import build_icon_row
from secretariat.ui.dialogs.base import ModalDialog
from secretariat.ui.pdf_output import PdfWriteFunction
from secretariat.ui.widgets.basic_controls import button, column, divider_line, fill_layout, label, row, wrap_layout
from secretariat.ui.widgets.layout_containers import Panel, ScrollColumn
from secretariat.ui.widgets.name_picker import build_text_picker
from secretariat.ui.widgets.validated_form_grid import FormWidget

_SIZE = QSize(640, 560)

_MAX_CHECKBOX_LENGTH = 72

Key = TypeVar("Key")


class ExtractDialog(ModalDialog):
    """A dialog that asks for the contents and the signatory of a certified extract of the minutes."""

    def __init__(
        self,
        parent: QWidget,
        detail: MeetingDetail,
        minutes: QuotableMinutes,
        signers: Sequence[SignerRow],
    ) -> None:
        super().__init__(parent, _("Certified extract"), detail.title, size=_SIZE)
        self._meeting_id = detail.id
        votes = minutes.votes
        usual = select_signers(signers)
        usual_names = format_list([signer.name for signer in usual])
        self._signatory_titles = {signer.name: signer.title for signer in signers}
        if len(usual) > 1:
            self._signatory_titles[usual_names] = format_list([signer.title for signer in usual])
        secretary = minutes.secretary
        if secretary:
            self._signatory_titles.setdefault(secretary, _("Secretary of the meeting"))

        # Each resolution has its own box, by number. The elections, which have no number, share one.
        self.boxes = {
            vote.number: _build_checkbox(
                _("No. {number}: {title}", number=vote.number, title=vote.title),
                format_plain_text(vote.text) or vote.title,
            )
            for vote in votes
            if vote.number is not None
        }
        self._all_boxes = list(self.boxes.values())
        self._elections_box: QCheckBox | None = None
        if election_titles := [vote.title for vote in votes if vote.number is None]:
            self._elections_box = _build_checkbox(
                format_list(election_titles), _("Candidates, votes, and who is elected")
            )
            self._all_boxes.append(self._elections_box)

        self.decision_boxes = {text: _build_checkbox(text, text) for text in minutes.decisions}
        self._all_boxes += self.decision_boxes.values()

        self._votes = votes
        self.whole_text_warning = wrap_layout(column(build_icon_row("alert", "warn", _(WHOLE_TEXT_NOTICE))))
        holder = Panel("card", margins=(12, 8, 12, 8), spacing=6)
        self.preamble = label(format_plain_text("\n\n".join(list_preamble(minutes))), wrap=True)
        if self.preamble.text():
            introduction = _("The extract gives the attendance, the quorum and this text of yours:")
            holder.add(label(introduction, "field"), self.preamble, divider_line())
        holder.add(*self._all_boxes)

        self.paragraph_boxes = {}
        for passage in list_optional_paragraphs(minutes):
            text = format_plain_text(passage.text) or _("Picture")
            self.paragraph_boxes[passage] = _build_checkbox(" ".join(text.split()), text)
        if self.paragraph_boxes:
            holder.add(divider_line(), label(_("Other paragraphs"), "field"), *self.paragraph_boxes.values())
        holder.add(None)

        self.all_button = button(pgettext("resolutions", "All"), "link", compact=True)
        self.none_button = button(pgettext("resolutions", "None"), "link", compact=True)
        self.all_button.clicked.connect(lambda: self._set_all_checked(is_ticked=True))
        self.none_button.clicked.connect(lambda: self._set_all_checked(is_ticked=False))
        self.all_button.setAccessibleName(_("Select all resolutions"))
        self.none_button.setAccessibleName(_("Deselect all resolutions"))
        self.count_label = label("", "small")

        self.name = build_text_picker(self._signatory_titles)
        self.quality = QLineEdit()
        self.name.value_changed.connect(lambda: self._fill_signatory_title(self.name.text()))
        self.name.editingFinished.connect(lambda: self._fill_signatory_title(self.name.text()))
        form = FormWidget()
        form.add("name", _("Certified by"), self.name, 6, required=True)
        form.add("quality", _("Position held"), self.quality, 6)
        self.form = form

        fill_layout(
            self.body,
            row(label(_("Resolutions"), "field"), self.count_label, None, self.all_button, self.none_button),
            (ScrollColumn(holder), 1),
            self.whole_text_warning,
            form,
        )
        self.submit_button = self.add_form_buttons(_("Show the extract"), icon="file", on=self.submit, is_default=True)

        # Who was elected is public. Any other choice is hers, since the extract leaves the association.
        if proposed_box := self._all_boxes[0] if len(self._all_boxes) == 1 else self._elections_box:
            proposed_box.setChecked(True)

        form.submitted.connect(self.submit)
        for box in (*self._all_boxes, *self.paragraph_boxes.values()):
            box.toggled.connect(lambda _is_on: self._update_count())

        form.set_values({"name": usual_names, "quality": self._signatory_titles.get(usual_names, "")})
        self._update_count()
        self._all_boxes[0].setFocus()

    def selected_numbers(self) -> tuple[int, ...]:
        """Return the numbers of the ticked resolutions."""
        return _list_ticked(self.boxes)

    @property
    def _includes_elections(self) -> bool:
        return self._elections_box is not None and self._elections_box.isChecked()

    def _is_chosen(self, vote: VotePassage) -> bool:
        return self._includes_elections if vote.number is None else self.boxes[vote.number].isChecked()

    def submit(self) -> None:
        """Accept the dialog if the form is valid and at least one box is ticked."""
        if self.form.validate_all() and self.submit_button.isEnabled():
            self.accept()

    def bind_choices(self, app: Application) -> PdfWriteFunction:
        """Return the function that writes the extract as it is chosen now."""
        print_extract = partial(
            app.minute_book.print_extract,
            self._meeting_id,
            self.selected_numbers(),
            with_elections=self._includes_elections,
            decisions=_list_ticked(self.decision_boxes),
            paragraphs=_list_ticked(self.paragraph_boxes),
            name=self.name.text().strip(),
            quality=self.quality.text().strip(),
        )
        return lambda target, progress: print_extract(target, progress=progress)

    def _set_all_checked(self, *, is_ticked: bool) -> None:
        for box in self._all_boxes:
            box.setChecked(is_ticked)

    def _fill_signatory_title(self, name: str) -> None:
        title = self._signatory_titles.get(name.strip())
        if title is not None:
            self.quality.setText(title)

    def _update_count(self) -> None:
        count = sum(box.isChecked() for box in self._all_boxes)
        self.count_label.setText(ngettext("{count} resolution selected", "{count} resolutions selected", count))
        self.submit_button.setEnabled(bool(count or _list_ticked(self.paragraph_boxes)))
        self.whole_text_warning.setVisible(needs_whole_text(filter(self._is_chosen, self._votes)))


def _list_ticked(boxes: Mapping[Key, QCheckBox]) -> tuple[Key, ...]:
    return tuple(key for key, box in boxes.items() if box.isChecked())


def _build_checkbox(text: str, tip: str) -> QCheckBox:
    elided = text if len(text) <= _MAX_CHECKBOX_LENGTH else f"{text[: _MAX_CHECKBOX_LENGTH - 1].rstrip()}…"
    checkbox = QCheckBox(elided.replace("&", "&&"))
    checkbox.setToolTip(tip)
    checkbox.setAccessibleName(text)
    return checkbox
