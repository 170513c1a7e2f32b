"""Edit a resolution proposed during the meeting, with the statutory majority as default."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QWidget

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_, _
from secretariat.features.association.rules import ASSEMBLIES, MAJORITY_BASE_LABELS, MajorityBase
from secretariat.features.meetings.rows import MeetingDetail
from secretariat.features.meetings.rules import AssemblyPart
from secretariat.features.meetings.text import join_clauses
from secretariat.features.meetings.ui.live_meeting import attendance_and_results_text as live_meeting_text
from secretariat.features.meetings.ui.resolution_editor import AS_STATUTES, list_majority_options, parse_majority_key
from secretariat.features.meetings.voting.commands import SaveResolution
from secretariat.features.meetings.voting.rules.enums import METHOD_LABELS, VoteProcedure
from secretariat.features.meetings.voting.rules.for_against_majority import MajorityRule
from secretariat.ui.form_drafts import FormDrafts
from secretariat.ui.widgets.basic_controls import label
from secretariat.ui.widgets.labelled_search_combo_fields import ComboField
from secretariat.ui.widgets.record_editor import RecordEditor
from secretariat.ui.widgets.validated_form_grid import FormWidget

_PARTS = {AssemblyPart.ORDINARY: N_("Ordinary part"), AssemblyPart.EXTRAORDINARY: N_("Extraordinary part")}


class NewResolutionEditor(RecordEditor):
    """Build the command for a new resolution, with or without an agenda item. The caller runs it."""

    def __init__(self, drafts: FormDrafts, parent: QWidget | None = None) -> None:
        self._detail: MeetingDetail | None = None
        self._rules: Mapping[AssemblyPart, MajorityRule] = {}
        self.late_warning = label("", "small", wrap=True, tone="warn")
        self.default_rule_label = label("", "small", wrap=True)
        form = FormWidget()
        form.add_widget(self.late_warning)
        form.add("title", _("Title"), QLineEdit(), required=True)
        form.add("item", _("Item of the agenda"), ComboField())
        form.add("text", _("Text of the resolution"), QPlainTextEdit())
        form.add("explanation", _("Why it is put to the vote though not on the convocation"), QLineEdit())
        form.add(
            "method",
            _("How it is voted"),
            ComboField([(method, _(METHOD_LABELS[method])) for method in VoteProcedure]),
            6,
        )
        form.add("part", _("Part of the meeting"), ComboField([(part, _(_PARTS[part])) for part in AssemblyPart]), 6)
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

    def open_for(self, detail: MeetingDetail, rules: Mapping[AssemblyPart, MajorityRule], item_id: int = 0) -> None:
        """Start an empty resolution on ``item_id`` (0 for none), with the default rule of each part."""
        self._detail, self._rules = detail, rules
        items = self.form.fields["item"].control
        assert isinstance(items, ComboField)
        items.set_options(
            [(0, _("None: it was not on the agenda sent"))]
            + [(item.id, f"{item.position}. {item.title}") for item in detail.agenda]
        )
        self.late_warning.setText(_("It was not on the agenda sent: the window and the minutes say so."))
        self.form.fields["part"].setVisible(len(rules) > 1)
        part = next(iter(rules))
        self.begin(
            {
                "title": "",
                "item": item_id,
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
        rule, as_statutes = self._default_rule, self.form.value("fraction") == AS_STATUTES
        base = self.form.fields["base"].control
        assert isinstance(base, ComboField)
        if as_statutes:
            base.set_value(rule.base)
        base.setEnabled(not as_statutes)
        self.default_rule_label.setText(
            join_clauses(
                (
                    _("Proposed by the statutes: {rule}", rule=live_meeting_text.format_majority_name(rule).lower()),
                    _(MAJORITY_BASE_LABELS[rule.base]).lower(),
                    rule.article,
                )
            )
        )

    def _build_command(self, values: dict[str, Any]) -> SaveResolution:
        detail = self._detail
        assert detail is not None
        if detail.kind in ASSEMBLIES and not (values["item"] or values["explanation"]) and values["title"]:
            raise ValidationError(
                {"explanation": UserError(N_("Say why: only what was on the agenda sent is voted otherwise."))}
            )
        part = values["part"] if len(self._rules) > 1 else next(iter(self._rules))
        proposed, rule = self._default_rule, None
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
