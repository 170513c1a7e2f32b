"""The way of voting on a resolution and its texts, as the agenda and the sitting ask for them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.base.i18n import _
from secretariat.meetings.voting.rows import ResolutionRow
from secretariat.meetings.voting.rules.questions import FEWEST, Question, usual_mentions
from secretariat.meetings.voting.rules.words import Way
from secretariat.ui.drafts import Drafts
from secretariat.ui.widgets.editor import Editor
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form


def add_question(form: Form) -> None:
    """The fields of a question; each shows in the ways that need it."""
    way = ComboField([(each, _(each.label)) for each in (Way.FOR_AGAINST, *FEWEST)])
    form.add("way", _("Way of voting"), way)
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

    def follow(_at: int = 0) -> None:
        chosen = way.value()
        form.fields["proposals"].setVisible(chosen in FEWEST)
        form.fields["has_final_vote"].setVisible(chosen is Way.VERSIONS)
        for key in ("mentions", "missing_is_null"):
            form.fields[key].setVisible(chosen is Way.MENTIONS)

    way.currentIndexChanged.connect(follow)
    follow()


def question_values(question: Question) -> dict[str, Any]:
    """What those fields show of a question."""
    return {
        "way": question.way,
        "proposals": "\n".join(question.proposals),
        "has_final_vote": question.has_final_vote,
        "mentions": ", ".join(question.mentions or usual_mentions()),
        "missing_is_null": question.missing_is_null,
    }


def question_of(values: Mapping[str, Any]) -> Question:
    """The question that they say; raises ``Invalid``."""
    way = Way(values["way"])
    return Question(
        way=way,
        proposals=tuple(values["proposals"].splitlines()),
        mentions=tuple(re.split("[,;]", values["mentions"])) if way is Way.MENTIONS else (),
        missing_is_null=way is Way.MENTIONS and bool(values["missing_is_null"]),
        has_final_vote=values["has_final_vote"],
    ).checked()


class QuestionEditor(Editor):
    """Gives a ``Question``; whoever opened it records it."""

    def __init__(self, drafts: Drafts, parent: QWidget | None = None) -> None:
        form = Form()
        add_question(form)
        super().__init__(form, question_of, title=_("Way of voting"), verb=_("Record"), drafts=drafts, parent=parent)

    def open_question(self, resolution: ResolutionRow, question: Question) -> None:
        """Begin with the texts of a resolution, in the way that was chosen."""
        self.begin(question_values(question), subtitle=resolution.title, draft_name=f"question:{resolution.id}")
        self.form.focus("proposals")
