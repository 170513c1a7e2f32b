"""Show a grant's progress steps and its cards for funding, narrative, deadline and dossier."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Signal

from secretariat.core import locale_formatting
from secretariat.core.i18n import _, ngettext
from secretariat.core.roles import Permission
from secretariat.core.tones import Tone
from secretariat.features.grants import text as grants_text
from secretariat.features.grants.rows import DossierDocumentRow, GrantDetail, GrantDossier, GrantRow
from secretariat.features.grants.rules import (
    PAYMENT_STEPS,
    STORY_KEY,
    DocumentReadiness,
    GrantDocumentKind,
    GrantStepKind,
)
from secretariat.features.grants.text import format_document_readiness
from secretariat.ui import chart_painting, indicator_painting
from secretariat.ui.widgets.basic_controls import button, label, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.inspector_items import EntryList, ListEntry, WrappedEntryButton
from secretariat.ui.widgets.layout_containers import CardPanel
from secretariat.ui.widgets.progress_stepper import ProgressStep, StepState

_MARGINS = (16, 10, 16, 12)


def build_grant_progress_steps(detail: GrantDetail) -> list[ProgressStep]:
    """Build the six steps of a grant's progress rail, each with its date or amount."""
    return [
        _build_payment_step(detail, kind) if kind in PAYMENT_STEPS else _build_dated_step(detail.row, kind)
        for kind in GrantStepKind
    ]


def _get_step_state(grant: GrantRow, kind: GrantStepKind, *, is_done: bool) -> StepState:
    if is_done:
        return "done"
    if kind is grant.current:
        return "current"
    return "later"


def _build_dated_step(grant: GrantRow, kind: GrantStepKind) -> ProgressStep:
    step = grant.step(kind)
    today = grant.today
    due_on = grant.report_due_on if kind is GrantStepKind.REPORT and grant.granted else step.due_on

    detail = ""
    if step.done_on:
        detail = locale_formatting.format_short_day_month(step.done_on, today)
    elif due_on and not grant.is_over:
        detail = _("no later than {day}", day=locale_formatting.format_short_day_month(due_on, today))
    elif kind is GrantStepKind.CONVENTION and grant.granted and not grant.needs_convention:
        detail = _("not required")

    return ProgressStep(
        key=kind, name=_(kind.label), detail=detail, state=_get_step_state(grant, kind, is_done=bool(step.done_on))
    )


def _build_payment_step(grant_detail: GrantDetail, kind: GrantStepKind) -> ProgressStep:
    grant = grant_detail.row
    instalments = [instalment for instalment in grant.instalments if instalment.kind is kind]
    received = [instalment.amount for instalment in instalments if instalment.done_on and instalment.amount]
    name = _(kind.label)
    if len(instalments) > 1:
        name = _("Advances {count} of {all}", count=len(received), all=len(instalments))

    awaited = sum(instalment.amount or 0 for instalment in instalments)
    if kind is GrantStepKind.BALANCE and (grant_detail.withheld or not instalments):
        awaited = grant_detail.expected_balance
    amount = sum(received) or awaited
    detail = grants_text.format_grant_amount(amount, grant.currency) if amount else ""

    # A step without any payment is done once the other step has paid the whole grant.
    is_grant_paid = bool(grant.received) and not grant.awaited
    is_done = len(received) == len(instalments) if instalments else is_grant_paid
    return ProgressStep(
        key=kind,
        name=name,
        detail=_("{amount} came", amount=detail) if received else detail,
        state=_get_step_state(grant, kind, is_done=is_done),
    )


def build_readiness_pill(document: DossierDocumentRow) -> indicator_painting.PillSpec:
    """Build the status badge of a dossier document."""
    styles: dict[DocumentReadiness, tuple[Tone, str]] = {
        DocumentReadiness.READY: ("ok", "done"),
        DocumentReadiness.AWAITED: ("warn", "part"),
        DocumentReadiness.MISSING: ("bad", "wait"),
    }
    tone, sign = styles.get(document.readiness, ("warn", "act"))
    return indicator_painting.PillSpec(text=format_document_readiness(document), tone=tone, sign=sign)


def _build_entry(document: DossierDocumentRow) -> ListEntry:
    return ListEntry(
        title=document.title,
        detail=document.detail,
        pills=(build_readiness_pill(document),),
        icon="file",
        tip="\n".join(document.lacks),
    )


class FundingSourcesCard(CardPanel):
    """Show the funding sources of a grant's action (« Qui la paie »)."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=6)
        self.sentence = ElidedLabel("", "small")
        self.bar = StackBar()
        self.legend = Legend()
        self.add(row(label(_("Funding of the action"), "sub"), None, self.sentence), self.bar, self.legend)

    def show_detail(self, detail: GrantDetail) -> None:
        """Show how the cost is split between the grant, other funders and the association's own funds."""
        grant = detail.row
        grant_amount = grant.received + grant.awaited - detail.withheld if grant.granted else grant.asked
        to_come = _("{amount} to come") if grant.granted else _("{amount} requested")
        sources = (
            (grant.received, "ok_fill", _("{amount} came")),
            (grant_amount - grant.received, "info_fill", to_come),
            (detail.co_funding_total, "plum_fill", _("{amount} from other funders")),
            (detail.cost - grant_amount - detail.co_funding_total, "neutral_fill", _("{amount} from our own funds")),
        )

        parts = []
        for amount, token, template in sources:
            if amount > 0:
                text = template.format(amount=grants_text.format_grant_amount(amount, grant.currency))
                parts.append(chart_painting.BarPart(value=float(amount), token=token, text=text))

        self.bar.set_parts(parts, sentence=", ".join(part.text for part in parts))
        self.legend.set_parts(parts)
        self.sentence.setText(grants_text.format_funder_share(detail))


class GrantNarrativeCard(CardPanel):
    """Show a grant's narrative report (« Récit de l'action »)."""

    def __init__(self, edit: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.origin = label("", "small")
        self.text = label("", wrap=True)
        self.edit_button = button(
            _("Review the text"), "link", icon="edit", on=edit, compact=True, needs=Permission.MONEY
        )
        self.add(row(label(_("Narrative report"), "sub"), self.origin, None, self.edit_button), self.text)

    def show_dossier(self, dossier: GrantDossier, *, is_editable: bool) -> None:
        """Show the dossier's narrative, and say if it was proposed from the figures."""
        is_proposed = dossier.story and dossier.story != dossier.detail.answers.get(STORY_KEY)
        self.origin.setText(_("suggested from the figures") if is_proposed else "")
        self.text.setText(dossier.story or _("Describe the work carried out in a few lines."))
        self.edit_button.setVisible(is_editable)


class GrantDeadlineCard(CardPanel):
    """Show the due date of the financial report and how it is computed."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.day_label = label("", "strong", wrap=True)
        self.explanation = label("", "small", wrap=True)
        self.calculation = label("", "small", wrap=True)
        self.calculation_button = button(_("Show the calculation"), "link", on=self._toggle_calculation, compact=True)
        self.add(row((self.day_label, 1), self.calculation_button), self.explanation, self.calculation)
        self.calculation.hide()

    def _toggle_calculation(self) -> None:
        self.calculation.setVisible(self.calculation.isHidden())

    def show_detail(self, detail: GrantDetail) -> None:
        """Show when the grant report is due and how that date is calculated."""
        self.day_label.setText(locale_formatting.format_long_date(detail.row.report_due_on).capitalize())
        self.explanation.setText(grants_text.format_report_deadline(detail))
        self.calculation.setText("\n".join(grants_text.format_deadline_calculation(detail.row)))


class GrantDossierCard(CardPanel):
    """List the documents of a dossier (« Le dossier »). ``chosen`` emits the kind that was clicked."""

    chosen = Signal(object)

    def __init__(self, on_sent: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=8)
        self.count_label = label("", "small")
        self.entries = EntryList(spacing=8, line=WrappedEntryButton)
        self.sent_button = button(
            _("Mark as sent…"), "link", icon="send", on=on_sent, compact=True, needs=Permission.MONEY
        )
        self._documents: tuple[DossierDocumentRow, ...] = ()
        self.saved_copy_label = label("", "small", wrap=True)
        self.add(
            row(label(_("Grant file"), "sub"), None, self.count_label),
            self.entries,
            self.saved_copy_label,
            row(self.sent_button, None),
        )

    def show_dossier(self, dossier: GrantDossier) -> None:
        """List the required documents with their readiness, or show the sending date once sent."""
        self._documents = dossier.required_documents
        ready = sum(document.readiness is DocumentReadiness.READY for document in self._documents)
        self.count_label.setText(
            ngettext("{count} document of {all}", "{count} documents of {all}", ready, all=len(self._documents))
        )

        # The list reuses its lines, so only the new ones need connecting.
        connected_count = len(self.entries.lines())
        self.entries.set_entries([_build_entry(document) for document in self._documents])
        for index, entry_line in enumerate(self.entries.lines()[connected_count:], connected_count):
            entry_line.clicked.connect(partial(self._on_entry_clicked, index))

        saved_names = [
            file.name
            for file in dossier.detail.files
            if (file.step, file.paper) == (dossier.step, GrantDocumentKind.DOSSIER)
        ]
        if saved_names:
            self.saved_copy_label.setText(
                _("The file that was sent, “{name}”, is kept in Files.", name=saved_names[-1])
            )
        else:
            self.saved_copy_label.setText(_("The grant file has been sent."))

        sent_on = dossier.detail.row.step(dossier.step).done_on
        self.saved_copy_label.setVisible(sent_on is not None)
        for part in (self.count_label, self.entries):
            part.setVisible(sent_on is None)
        if sent_on:
            self.sent_button.setText(_("Grant file sent on {day}", day=locale_formatting.format_date(sent_on)))
        else:
            self.sent_button.setText(_("Mark as sent…"))

    def _on_entry_clicked(self, index: int, _checked: bool = False) -> None:
        self.chosen.emit(self._documents[index].kind)
