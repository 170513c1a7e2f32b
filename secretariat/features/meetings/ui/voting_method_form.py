"""Provide the form fields for a resolution's voting method and proposals, before or during a meeting."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.features.meetings.voting.rules.enums import VotingMethod
from secretariat.features.meetings.voting.rules.resolution_question_types import (
    MIN_PROPOSALS,
    VoteQuestion,
    get_default_grades,
)
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.validated_form_grid import FormWidget


def add_question_fields(form: FormWidget) -> None:
    """Add the voting method fields to a form. Each field is visible only for the methods that use it."""
    method_field = ComboField([(method, _(method.label)) for method in (VotingMethod.FOR_AGAINST, *MIN_PROPOSALS)])
    form.add("way", _("Way of voting"), method_field)
    form.add(
        "proposals",
        _("The texts, one on each line"),
        QPlainTextEdit(),
        help=_("They bear the letters A, B, C… in this order."),
    )
    form.add("has_final_vote", _("Final vote"), QCheckBox(_("Vote also on the one retained, for or against")))
    form.add("mentions", _("The five mentions, from the best"), QLineEdit())
    missing = [(False, _("counts as the worst")), (True, _("makes the ballot null"))]
    form.add("missing_is_null", _("A mention that is missing on a ballot"), ComboField(missing))

    def update_visibility(_index: int = 0) -> None:
        chosen = method_field.value()
        form.fields["proposals"].setVisible(chosen in MIN_PROPOSALS)
        form.fields["has_final_vote"].setVisible(chosen is VotingMethod.VERSIONS)
        for key in ("mentions", "missing_is_null"):
            form.fields[key].setVisible(chosen is VotingMethod.MENTIONS)

    method_field.currentIndexChanged.connect(update_visibility)
    update_visibility()


def build_question_values(question: VoteQuestion) -> dict[str, Any]:
    """Convert a ``VoteQuestion`` to the values of the voting method fields."""
    return {
        "way": question.way,
        "proposals": "\n".join(question.proposals),
        "has_final_vote": question.has_final_vote,
        "mentions": ", ".join(question.mentions or get_default_grades()),
        "missing_is_null": question.missing_is_null,
    }


def parse_question_values(values: Mapping[str, Any]) -> VoteQuestion:
    """Build a ``VoteQuestion`` from the values of the voting method fields. Raises ``ValidationError`` if invalid."""
    method = VotingMethod(values["way"])
    return VoteQuestion(
        way=method,
        proposals=tuple(values["proposals"].splitlines()),
        mentions=tuple(re.split("[,;]", values["mentions"])) if method is VotingMethod.MENTIONS else (),
        missing_is_null=method is VotingMethod.MENTIONS and bool(values["missing_is_null"]),
        has_final_vote=values["has_final_vote"],
    ).validate()


class VotingMethodEditor(RecordEditor):
    """Edit a resolution's voting method and emit a ``VoteQuestion`` for the caller to save."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        form = FormWidget()
        add_question_fields(form)
        super().__init__(
            form, parse_question_values, title=_("Way of voting"), verb=_("Record"), drafts=drafts, parent=parent
        )

    def open_question(self, resolution: ResolutionRow, question: VoteQuestion) -> None:
        """Fill the form with the voting method and proposals of a resolution."""
        self.begin(build_question_values(question), subtitle=resolution.title, draft_name=f"question:{resolution.id}")
        self.form.focus("proposals")
