"""Show the scale sub-tab: choose a dues scale, edit its amounts and see its expected total."""

from __future__ import annotations

from datetime import date, timedelta

from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QLineEdit, QPushButton, QWidget

from secretariat.core.date_parsing import DateTense
from secretariat.core.errors import StaleRecordError, UserError, ValidationError
from secretariat.core.i18n import _, for_document
from secretariat.core.money import get_currency
from secretariat.core.roles import Permission
from secretariat.features.dues.commands import DeleteScale, SaveScale, SimulateScale
from secretariat.features.dues.rows.scales import ExpectedTotal, ScaleDetail, ScaleRow
from secretariat.features.dues.rules.scale_brackets import ScaleLineRow
from secretariat.features.dues.rules.settlement import Prorata
from secretariat.features.dues.text.scale_phrases import (
    format_expected_total,
    format_unpriced_count,
    list_prorata_options,
)
from secretariat.features.dues.ui.activity_prices_dialog import open_activities_dialog
from secretariat.features.dues.ui.new_rate_dialog import NewRateDialog
from secretariat.features.dues.ui.scale_amounts_editor import Amounts, ScaleAmountsEditor
from secretariat.features.dues.ui.scale_category_card import MISSING_AMOUNT, ScaleCategoryCard
from secretariat.features.dues.ui.scale_frame import ScaleFrame
from secretariat.features.dues.ui.shared.family_discount_field import FamilyDiscountField
from secretariat.features.ledger.ui.shared.price_fields import PriceTaxField
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.ui.actions import act, submit_form_command
from secretariat.ui.context import UiContext
from secretariat.ui.debounce import make_debounce_timer
from secretariat.ui.live_query import LiveQuery
from secretariat.ui.permissions import needs, restrict
from secretariat.ui.theme import set_prop
from secretariat.ui.widgets.basic_controls import button, column, row
from secretariat.ui.widgets.combo_field import ComboField
from secretariat.ui.widgets.date_time_fields import DateEdit
from secretariat.ui.widgets.form_to_command import is_submit_key
from secretariat.ui.widgets.layout_containers import CardPanel, Panel
from secretariat.ui.widgets.result_strip import ResultStrip
from secretariat.ui.widgets.validated_form_grid import FormWidget

_TOTAL_DELAY_MS = 200


def _get_day_in_season(year: int) -> date:
    """Return a day that lies in the season that starts in ``year``, whatever its first month."""
    return date(year, 12, 31)


class ScaleView(QWidget):
    """Choose and edit a dues scale; one that a campaign has used can only be viewed and duplicated."""

    def __init__(self, context: UiContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self._app = context.opened
        self._detail: ScaleDetail | None = None
        self._current_scale: ScaleRow | None = None
        self._is_dirty = False
        self._was_validated = False
        self._next_scale_id: int | None = None
        self._initial_amounts: Amounts = ((), ())

        self.form = FormWidget()
        self.name = QLineEdit()
        self.effective_on = DateEdit(DateTense.ENTRY, today=context.today)
        self.prorata = ComboField()
        self.family_discount = FamilyDiscountField()
        self.family_link = button(_("Family discount") + "…", "link", on=self._reveal_family_discount, compact=True)
        self.strip = ResultStrip("info")
        self.measure = ComboField(
            [(SizeMeasure.HEADCOUNT, _("By headcount")), (SizeMeasure.TURNOVER, _("By turnover"))]
        )
        self.taxes = PriceTaxField()
        self.amounts = ScaleAmountsEditor(self.taxes)
        self.taxes.govern(self.amounts.set_taxation)

        # Unsaved input is kept when the scales are reloaded.
        self.live = LiveQuery(self, context, lambda app: app.dues.scale_detail(), self._show_detail)
        self._total_query = LiveQuery(self, context)
        self._total_timer = make_debounce_timer(self, _TOTAL_DELAY_MS, self._request_total)

        self._build()
        self._connect()

    def _build(self) -> None:
        self.form.add("name", _("Name of the scale"), self.name, 3, missing=_("Give the scale a name."))
        self.form.add(
            "effective_on", _("In force from"), self.effective_on, 3, missing=_("Enter the date from which it applies.")
        )
        self.form.add("prorata", _("Rate for those who join during the year"), self.prorata, 6)
        self.form.add("measure", _("Brackets"), self.measure, 6)
        self.form.add("taxation", _("Tax"), self.taxes, 6)
        self.form.add("family_discount", _("Family discount"), self.family_discount, 6)
        self.form.fields["family_discount"].hide()
        self._set_source(None)

        head = CardPanel(margins=(16, 10, 16, 12))
        head.add(self.form, row(None, self.family_link))
        body = Panel("window", margins=(16, 12, 16, 12), spacing=10)
        restrict(Permission.MONEY, self.form, self.family_link, self.amounts)
        body.add(self.strip, head, self.amounts, None)
        self.frame = ScaleFrame(body, head)
        self.setLayout(column(self.frame, spacing=0))

    def _connect(self) -> None:
        frame = self.frame
        self.form.changed.connect(lambda _key: self._on_edited())
        self.form.submitted.connect(self.save)
        self.name.textChanged.connect(frame.set_draft_name)
        self.measure.currentIndexChanged.connect(self._show_measure)
        self.amounts.changed.connect(self._on_edited)
        self.amounts.add_rate.clicked.connect(self.open_new_rate_dialog)
        self.amounts.activities_link.clicked.connect(self._edit_activities)

        frame.chosen.connect(self._choose)
        frame.new_requested.connect(self.new_record)
        frame.save_requested.connect(self.save)
        frame.delete_requested.connect(self.remove)
        frame.copy_requested.connect(self.duplicate)

    @property
    def cards(self) -> list[ScaleCategoryCard]:
        return self.amounts.cards

    @property
    def save_button(self) -> QPushButton:
        return self.frame.save_button

    # Reading

    def _show_detail(self, detail: ScaleDetail) -> None:
        self._detail = detail
        self._show_list()
        if self._is_dirty:
            return

        scale_id = self._next_scale_id
        if scale_id is None and self._current_scale is not None:
            scale_id = self._current_scale.id
        self._next_scale_id = None
        selected = next((scale for scale in detail.scales if scale.id == scale_id), None)
        if selected is None and detail.scales:
            selected = detail.scales[0]

        if selected is None:
            self._start_scale()
        else:
            self._open_scale(selected)

    def _show_list(self) -> None:
        assert self._detail is not None
        self.frame.show_scales(self._detail.scales, self._current_scale)

    def _choose(self, scale: ScaleRow) -> None:
        if self._confirm_discard():
            self._open_scale(scale)
        else:
            self._show_list()

    def _confirm_discard(self) -> bool:
        """Return whether there are no unsaved edits or the user agrees to discard them."""
        if not self._is_dirty or not (self.form.build_draft() or self.amounts.value() != self._initial_amounts):
            return True
        return self._context.ask(
            self,
            _("Discard the changes?"),
            _("Your changes to “{name}” are not saved.", name=self.name.text()),
            verb=_("Do not save"),
            safe=_("Keep editing"),
        )

    # Editing

    @needs(Permission.MONEY)
    def new_record(self) -> None:
        self._start_scale()

    def _start_scale(self) -> None:
        """Start a scale from the amounts of the latest one, or with one amount per category."""
        if self._detail is None or not self._confirm_discard():
            return
        latest = self._detail.scales[0] if self._detail.scales else None
        if latest is not None:
            self._begin_copy(latest)
            return

        lines = tuple(
            ScaleLineRow(category_id=category.id, category=category.name, amount=MISSING_AMOUNT)
            for category in self._detail.categories
            if not category.is_honorary
        )
        self._begin_new_scale(self._context.today(), Prorata.NONE, (lines, ()))

    @needs(Permission.MONEY)
    def open_new_rate_dialog(self) -> None:
        """Ask for a rate and add it to the scale shown. If that has unsaved edits, the amount joins them."""
        if self._detail is not None:
            scale = None if self._is_dirty else self._current_scale
            dialog = NewRateDialog(
                self, self._context, self._detail.currency, scale.id if scale else None, self.taxes.value()
            )
            dialog.added.connect(self._show_added_rate)
            dialog.open()

    def _edit_activities(self) -> None:
        if self._detail is not None:
            day = max(self.effective_on.value() or date.min, self._context.today())
            open_activities_dialog(self, self._context, self._detail.get_membership_year(day).year)

    def _set_source(self, scale: ScaleRow | None) -> None:
        """Take the rules of the scale shown or copied. Its discount from a date can be chosen here, but not edited."""
        self._family_rule = scale.family_discount if scale else None
        self._taxation = scale.taxation if scale else None
        self._measure = scale.measure if scale else SizeMeasure.HEADCOUNT
        self._late_percent = scale.late_percent if scale else None
        self._late_from = scale.late_from if scale else None
        self.prorata.set_options(list_prorata_options(scale))

    def _show_added_rate(self, line: ScaleLineRow) -> None:
        def append_line() -> None:
            assert self._detail is not None
            lines, rules = self.amounts.value()
            self.amounts.set_amounts(self._detail, ((*lines, line), rules), is_used=False)
            self._on_edited()

        if self._is_dirty:
            self.live.reload()
            self.live.call_when_loaded(append_line)

    @needs(Permission.MONEY)
    def duplicate(self) -> None:
        """Start a new scale from the one shown."""
        if self._current_scale is not None and self._confirm_discard():
            self._begin_copy(self._current_scale)

    def _begin_copy(self, scale: ScaleRow) -> None:
        """Start a copy of a scale for the first year that has neither a scale nor a campaign."""
        detail = self._detail
        assert detail is not None
        latest = detail.scales[0]
        called_days = (_get_day_in_season(year) for other in detail.scales for year in other.years)
        last = detail.get_membership_year(max((latest.effective_on, *called_days)))
        self._set_source(scale)
        self._begin_new_scale(last.ends_on + timedelta(days=1), scale.prorata, (scale.lines, scale.reductions))

    def _begin_new_scale(self, day: date, prorata: Prorata, amounts: Amounts) -> None:
        """Start a new scale, effective from the start of the membership year that contains ``day``."""
        assert self._detail is not None
        self._current_scale = None
        year = self._detail.get_membership_year(day)
        self._show_list()
        self._fill(for_document(_("Scale {year}", year=year.label)), year.starts_on, prorata, amounts, is_used=False)
        self._is_dirty = True
        first_field = next((bracket.amount for bracket in self.amounts.rows()), self.name)
        first_field.setFocus()

    def _open_scale(self, scale: ScaleRow) -> None:
        self._set_source(scale)
        self._current_scale = scale
        self._is_dirty = False
        amounts = (scale.lines, scale.reductions)
        self._fill(scale.name, scale.effective_on, scale.prorata, amounts, is_used=bool(scale.years))
        self._show_list()
        if scale.years and self._detail is not None:
            years = ", ".join(self._detail.get_membership_year(_get_day_in_season(year)).label for year in scale.years)
            self.strip.set_result(
                "info",
                _("This scale was used to request the {years} dues. It can no longer be changed.", years=years),
                _("To prepare another year, click “Duplicate”."),
            )

    def _fill(self, name: str, effective_on: date, prorata: Prorata, amounts: Amounts, *, is_used: bool) -> None:
        assert self._detail is not None
        self._was_validated = False
        self.strip.set_result("info", "")
        self.family_discount.set_currency(get_currency(self._detail.currency))
        values = {"name": name, "effective_on": effective_on, "prorata": prorata, "family_discount": self._family_rule}
        self.taxes.set_currency(get_currency(self._detail.currency))
        self.form.set_values(values | {"taxation": self._taxation, "measure": self._measure})
        self.form.fields["family_discount"].setVisible(self._family_rule is not None)
        self.family_link.setVisible(self._context.member_kind.has_persons and not (self._family_rule or is_used))

        for edit in (self.name, self.effective_on):
            set_prop(edit, readOnly=is_used)  # before setReadOnly, after which nothing is left to restyle
            edit.setReadOnly(is_used)
        self.prorata.setEnabled(not is_used)
        self.family_discount.setEnabled(not is_used)
        self.measure.setEnabled(not is_used)
        self.form.fields["measure"].setVisible(self._context.member_kind.has_organisations)
        self.taxes.setEnabled(not is_used)
        self.form.fields["taxation"].setVisible("invoices" in self._context.features or bool(self._taxation))

        self.amounts.set_amounts(self._detail, amounts, is_used=is_used)
        self._initial_amounts = self.amounts.value()
        self.frame.update_buttons(is_saved=self._current_scale is not None, is_used=is_used)
        self._request_total()

    def _show_measure(self) -> None:
        self.amounts.set_measure(self.measure.value())

    def _reveal_family_discount(self) -> None:
        self.form.fields["family_discount"].show()
        self.family_discount.setFocus()
        self.family_link.hide()

    def _on_edited(self) -> None:
        self._is_dirty = True
        self.amounts.validate(with_amounts=self._was_validated)
        self._total_query.clear()  # a pending total would be for the old amounts
        self._total_timer.start()

    def _request_total(self) -> None:
        """Show the total that the scale being typed would ask."""
        self._total_timer.stop()
        self._total_query.clear()
        if not self.frame.can_save:  # a total for today's members would contradict what was asked with this scale
            self.frame.show_total("")
        elif problem := self.amounts.describe_bounds_error():
            self.frame.show_total(_("Correct the brackets first."), problem)
        else:
            lines, rules = self.amounts.value()
            draft = SimulateScale(
                lines=tuple(line for line in lines if line.amount != MISSING_AMOUNT),
                reductions=rules,
                measure=self.measure.value(),
                family_discount=self.family_discount.value(),
                effective_on=self.effective_on.value() or self._context.today(),
            )
            self._total_query.set_query(lambda app: app.dues.simulate_scale(draft), self._show_total)

    def _show_total(self, total: ExpectedTotal) -> None:
        self.frame.show_total(format_expected_total(total), format_unpriced_count(total))

    # Recording

    def _build_command(self) -> SaveScale | None:
        """Build the save command; if the input is invalid, focus the first error and return None."""
        self._was_validated = True
        invalid_field = self.amounts.validate(with_amounts=True)
        if not self.form.validate_all():
            self.form.focus(self.form.invalid_keys()[0])
            return None
        if invalid_field is not None:
            invalid_field.setFocus()
            return None

        lines, rules = self.amounts.value()
        scale = self._current_scale
        try:
            return SaveScale(
                id=scale.id if scale is not None else None,
                version=scale.version if scale is not None else None,
                lines=lines,
                reductions=rules,
                late_percent=self._late_percent,
                late_from=self._late_from,
                **self.form.values(),
            )
        except UserError as error:
            self._show_error(error)
            return None

    @needs(Permission.MONEY)
    def save(self) -> None:
        """Save the scale, or go to the first bracket to correct."""
        if self.frame.can_save and (command := self._build_command()) is not None:
            submit_form_command(
                self._context,
                self.form,
                command,
                self._app.dues.save_scale,
                on_done=self._on_saved,
                on_refused=self._show_error,
                owner=self,
            )

    def _on_saved(self, scale_id: int) -> None:
        self._is_dirty = False
        self._next_scale_id = scale_id
        self.live.reload()

    @needs(Permission.MONEY)
    def remove(self) -> None:
        """Delete the displayed scale; the notification offers to undo this."""
        if self._current_scale is None:
            return
        app = self._app
        command = DeleteScale(id=self._current_scale.id, version=self._current_scale.version)
        self._is_dirty = False
        act(self._context, lambda _progress: app.dues.delete_scale(command), on_refused=self._show_error, owner=self)

    def _show_error(self, failure: UserError) -> None:
        if isinstance(failure, StaleRecordError):
            act(self._context, lambda _progress: self._app.dues.scale_detail(), on_done=self._reapply_edits, owner=self)
            return

        field_errors = failure.errors if isinstance(failure, ValidationError) else {}
        is_shown = False
        for key, error in field_errors.items():
            if self.amounts.show_error(key, error) or self.form.set_error(key, str(error)):
                is_shown = True
        if not is_shown:
            self.strip.set_result("bad", str(failure))

    def _reapply_edits(self, detail: ScaleDetail) -> None:
        """Reapply the user's edits on top of a scale that someone else changed meanwhile."""
        edited = self._current_scale
        amounts = self.amounts.value()
        edits = self.form.build_draft()
        amounts_changed = amounts != self._initial_amounts
        self._detail = detail

        stored = next((scale for scale in detail.scales if edited is not None and scale.id == edited.id), None)
        if stored is None or stored.years:
            self.strip.set_result("bad", str(StaleRecordError()))
            return

        self._open_scale(stored)
        if amounts_changed:
            self._fill(stored.name, stored.effective_on, stored.prorata, amounts, is_used=False)
            self._initial_amounts = (stored.lines, stored.reductions)
        self.form.restore_draft(edits)
        self._on_edited()

        self.strip.set_result(
            "warn",
            _("Somebody else changed this scale meanwhile: read it again, then save it."),
            _("Your changes are kept and will replace theirs."),
        )

    def focus_areas(self) -> list[QWidget]:
        """Return the widgets that F6 cycles through."""
        return [self]

    def on_escape(self) -> bool:
        """Revert to the saved scale; return whether Escape was used."""
        if not self._is_dirty or self._current_scale is None:
            return False
        if self._confirm_discard():
            self._open_scale(self._current_scale)
        return True

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Save the scale on Ctrl+Enter."""
        if is_submit_key(event):
            self.save()
            return
        super().keyPressEvent(event)
