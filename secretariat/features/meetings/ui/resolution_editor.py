"""Provide the forms of a resolution and of the way in which it is voted."""

from __future__ import annotations

import re
from collections.abc import Mapping
from fractions import Fraction
from typing import Any

from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.i18n import _
from secretariat.features.association.rules import MAJORITY_BASE_LABELS, MajorityBase
from secretariat.features.meetings.rows import AgendaRow, MeetingDetail
from secretariat.features.meetings.rules import Ballot
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.features.meetings.voting.rules.enums import METHOD_LABELS, VoteProcedure, VotingMethod
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.features.meetings.voting.rules.resolution_question_types import (
    MIN_PROPOSALS,
    VoteQuestion,
    get_default_grades,
)
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import button, row, wrap_layout
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.validated_form_grid import FormWidget


def add_question_fields(form: FormWidget) -> None:
    """Add the voting method fields to a form. Each field is visible only for the methods that use it."""
    method_field = ComboField([(method, _(method.label)) for method in (VotingMethod.FOR_AGAINST, *MIN_PROPOSALS)])
    form.add("way", _("Voting method"), method_field)
    form.add(
        "proposals",
        _("Proposals (one per line)"),
        QPlainTextEdit(),
        help=_("The proposals will be labelled A, B, C… in this order."),
    )
    form.add("has_final_vote", _("Final vote"), QCheckBox(_("Add a for-or-against vote on the selected version")))
    form.add("mentions", _("The five grades, from best to worst"), QLineEdit())
    missing = [(False, _("counts as the worst grade")), (True, _("spoils the ballot"))]
    form.add("missing_is_null", _("Missing grade on a ballot"), ComboField(missing))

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
            form, parse_question_values, title=_("Voting method"), verb=_("Save"), drafts=drafts, parent=parent
        )

    def open_question(self, resolution: ResolutionRow, question: VoteQuestion) -> None:
        """Fill the form with the voting method and proposals of a resolution."""
        self.begin(build_question_values(question), subtitle=resolution.title, draft_name=f"question:{resolution.id}")
        self.form.focus("proposals")


AS_STATUTES = ""
HALF = "1/2+"


class ResolutionEditor(RecordEditor):
    """Edit a resolution and emit a ``SaveResolution`` for the caller to run."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._item: AgendaRow | None = None
        self._resolution: ResolutionRow | None = None
        self._meeting_id = 0
        form = FormWidget()
        form.add("title", _("Title"), QLineEdit(), required=True)
        form.add("text", _("Text of the resolution"), QPlainTextEdit())
        add_question_fields(form)
        form.add(
            "method",
            _("Voting procedure"),
            ComboField([(method, _(METHOD_LABELS[method])) for method in VoteProcedure]),
            6,
        )
        form.add("fraction", _("Majority"), ComboField(list_majority_options()), 6)
        form.add(
            "base",
            _("Base of the majority"),
            ComboField([(base, _(MAJORITY_BASE_LABELS[base])) for base in MajorityBase]),
            12,
        )
        form.add("article", _("Article of the statutes"), QLineEdit(), 6)
        form.add("explanation", _("Reason for this vote, which was not in the convocation"), QLineEdit())
        other_methods = button(_("Other voting methods…"), "link", compact=True)
        form.add_widget(wrap_layout(row(other_methods, None)))
        super().__init__(form, self._build_command, title=_("Resolution"), verb=_("Save"), drafts=drafts, parent=parent)
        self.other_methods = other_methods
        other_methods.clicked.connect(self._offer_other_methods)
        fraction = form.fields["fraction"].control
        assert isinstance(fraction, ComboField)
        fraction.currentIndexChanged.connect(lambda _index: self._update_rule_fields(fraction.value()))

    def open_resolution(self, detail: MeetingDetail, item: AgendaRow, resolution: ResolutionRow | None) -> None:
        """Fill the form with an agenda item's resolution, or with defaults if ``resolution`` is None."""
        self._meeting_id, self._item, self._resolution = detail.id, item, resolution
        is_late = resolution.is_late if resolution is not None else item.is_late
        self.form.fields["explanation"].setVisible(is_late)
        if resolution is None:
            values: dict[str, Any] = {
                "title": item.title,
                "text": item.details,
                "method": VoteProcedure.SECRET if item.ballot is Ballot.SECRET else VoteProcedure.SHOW_OF_HANDS,
                "fraction": AS_STATUTES,
                "base": detail.statutes.majority_base,
                "article": detail.statutes.articles.get("majority", ""),
                "explanation": "",
            }
        else:
            rule = resolution.rule
            values = {
                "title": resolution.title,
                "text": resolution.text,
                "method": resolution.method,
                "fraction": format_majority_key(rule),
                "base": rule.base,
                "article": rule.article,
                "explanation": resolution.explanation,
            }
        values |= build_question_values(resolution.question if resolution is not None else VoteQuestion())
        self.begin(values, title=_("Resolution"), draft_name=f"resolution:{item.id}")
        self._update_rule_fields(values["fraction"])
        has_choice = resolution is None or resolution.election_id is None
        is_plain = self.form.value("way") == VotingMethod.FOR_AGAINST
        self.form.fields["way"].setVisible(has_choice and not is_plain)
        self.other_methods.setVisible(has_choice and is_plain)

    def _offer_other_methods(self) -> None:
        self.form.fields["way"].show()
        self.form.focus("way")
        self.other_methods.hide()

    def _update_rule_fields(self, fraction: object) -> None:
        """Hide the base and article fields when the majority is left to the statutes."""
        for key in ("base", "article"):
            self.form.fields[key].setVisible(fraction != AS_STATUTES)

    def _build_command(self, values: dict[str, Any]) -> SaveResolution:
        item, resolution = self._item, self._resolution
        assert item is not None
        rule = None
        if values["fraction"] != AS_STATUTES:
            fraction, is_strict = parse_majority_key(values["fraction"])
            rule = MajorityRule(
                fraction=fraction,
                is_strict=is_strict,
                base=MajorityBase(values["base"]),
                has_casting_vote=resolution.rule.has_casting_vote if resolution is not None else False,
                article=values["article"].strip(),
            )
        return SaveResolution(
            meeting_id=self._meeting_id,
            title=values["title"],
            text=values["text"],
            agenda_item_id=item.id,
            part=item.part,
            method=VoteProcedure(values["method"]),
            rule=rule,
            question=parse_question_values(values),
            explanation=values["explanation"],
            resolution_id=resolution.id if resolution is not None else None,
            version=resolution.version if resolution is not None else None,
        )


def list_majority_options() -> list[tuple[str, str]]:
    """Return ``(key, label)`` for each majority that can be chosen, that of the statutes first."""
    return [
        (AS_STATUTES, _("As the statutes say")),
        (HALF, _("More than half")),
        ("2/3", _("Two thirds at least")),
        ("2/3+", _("More than two thirds")),
        ("3/4", _("Three quarters at least")),
        ("3/4+", _("More than three quarters")),
        ("1", _("Unanimity")),
    ]


def format_majority_key(rule: MajorityRule) -> str:
    """Return the option key of a majority rule, e.g. ``2/3+``, or ``AS_STATUTES`` if no option matches."""
    fraction = Fraction(1, 2) if rule.fraction is None else rule.fraction
    key = f"{fraction}{'+' if rule.is_strict else ''}"
    return key if key in dict(list_majority_options()) else AS_STATUTES


def parse_majority_key(key: str) -> tuple[Fraction, bool]:
    """Parse an option key such as ``2/3+`` into ``(fraction, whether it must be exceeded)``."""
    return Fraction(key.removesuffix("+")), key.endswith("+")
