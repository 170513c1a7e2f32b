"""Provide the form of a resolution."""

from __future__ import annotations

from typing import Any

from PySide6.QtWidgets import QWidget

from secretariat.core.i18n import _
from secretariat.features.association.rules import MAJORITY_BASE_LABELS, MajorityBase
from secretariat.features.meetings.rows import AgendaRow, MeetingDetail
from secretariat.features.meetings.rules.states import Ballot
from secretariat.features.meetings.rules.vote_enums import METHOD_LABELS, VoteProcedure
from secretariat.features.meetings.ui.majority_options import (
    AS_STATUTES,
    format_majority_key,
    list_majority_options,
    parse_majority_key,
)
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rows import ResolutionRow
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.form_panel import FormPanel
from secretariat.ui.widgets.validated_form_grid import FormWidget


class ResolutionEditor(FormPanel):
    """Edit a resolution and emit a ``SaveResolution`` for the caller to run."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._item: AgendaRow | None = None
        self._resolution: ResolutionRow | None = None
        self._meeting_id = 0  # set by ``open_resolution``, before the form is shown

        form = FormWidget()
        form.add_text("title", _("Title"), required=True)
        form.add_paragraphs("text", _("Text of the resolution"))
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
        form.add_text("article", _("Article of the statutes"), span=6)
        form.add_text("explanation", _("Reason for this vote, which was not in the convocation"))

        super().__init__(form, self._build_command, title=_("Resolution"), verb=_("Save"), drafts=drafts, parent=parent)
        fraction = form.fields["fraction"].control
        assert isinstance(fraction, ComboField)
        fraction.currentIndexChanged.connect(lambda _index: self._update_rule_fields(fraction.value()))

    def open_resolution(self, detail: MeetingDetail, item: AgendaRow, resolution: ResolutionRow | None) -> None:
        """Fill the form with an agenda item's resolution, or with defaults if ``resolution`` is None."""
        self._meeting_id = detail.id
        self._item = item
        self._resolution = resolution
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

        self.begin(values, title=_("Resolution"), draft_name=f"resolution:{item.id}")
        self._update_rule_fields(values["fraction"])

    def _update_rule_fields(self, fraction: object) -> None:
        """Hide the base and article fields when the majority is left to the statutes."""
        for key in ("base", "article"):
            self.form.fields[key].setVisible(fraction != AS_STATUTES)

    def _build_command(self, values: dict[str, Any]) -> SaveResolution:
        item = self._item
        resolution = self._resolution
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
            explanation=values["explanation"],
            resolution_id=resolution.id if resolution is not None else None,
            version=resolution.version if resolution is not None else None,
        )
