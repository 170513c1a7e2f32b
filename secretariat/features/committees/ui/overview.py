"""Show one card per committee, with its seats and warnings, and the declaration to make."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from secretariat.core.i18n import _, ngettext, pgettext
from secretariat.core.locale_formatting import format_list, format_short_date, join_details
from secretariat.core.roles import Permission
from secretariat.core.structs import Struct
from secretariat.features.association.rules.statutes_in_force import SINCE_ALWAYS
from secretariat.features.committees.rows import (
    CommitteeDetail,
    CommitteeWarning,
    CommitteeWarningKind,
    DeclarationRow,
    MandateRow,
)
from secretariat.features.committees.rules import (
    GOVERNING_KINDS,
    ORIGIN_LABELS,
    SIGNATURE_LABELS,
    CommitteeKind,
    MandateOrigin,
    compute_renewal_lots,
)
from secretariat.ui import indicator_painting
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    Pill,
    ThemedIcon,
    button,
    clear_layout,
    column,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.empty_state import EmptyState
from secretariat.ui.widgets.layout_containers import CardPanel, Panel, ScrollColumn
from secretariat.ui.widgets.result_strip import ResultStrip

_MAX_NAMES = 8


class CommitteeOverviewData(Struct, frozen=True, kw_only=True):
    """Hold the data of the committee overview for one date."""

    today: date
    details: tuple[CommitteeDetail, ...]
    declarations: tuple[DeclarationRow, ...]
    has_officers: bool


class CommitteeOverviewPage(QWidget):
    """Show one card per committee; actions are emitted as signals for the parent view."""

    ratify_requested = Signal(int)
    mandate_requested = Signal(int)
    committee_requested = Signal(int)
    write_requested = Signal(int)
    list_requested = Signal(object)
    declared = Signal(object)  # the days of the undeclared changes, oldest first
    officers_requested = Signal()
    move_requested = Signal(object)  # the day of a change

    def __init__(self, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._unfolded_ids: set[int] = set()  # of the committees whose warnings are shown
        self._cards = Panel("window", margins=(0, 0, 8, 0), spacing=12)
        self.setLayout(column(ScrollColumn(self._cards), spacing=0))

    def show_overview(self, data: CommitteeOverviewData) -> None:
        """Show the committees, preceded by any pending declaration."""
        clear_layout(self._cards.content)
        if not data.has_officers:
            name_officers = button(
                _("Enter the officers"), "primary", on=self.officers_requested.emit, needs=Permission.SECRETARIAT
            )
            text = _("Name the president, the treasurer and the secretary. The president will sign your letters.")
            self._cards.add(40, EmptyState("people", _("Who are the officers?"), text, [name_officers]), None)
            return

        pending = [declaration for declaration in data.declarations if declaration.declared_on is None]
        if pending:
            pending.reverse()  # declarations come latest first
            self._cards.add(self._build_pending_declaration(pending))

        for detail, seats in list_shown_seats(data.details):
            self._cards.add(self._build_committee_card(detail, seats))

        if not pending:
            last = next((declaration for declaration in data.declarations if declaration.declared_on is not None), None)
            self._cards.add(self._build_last_declaration(last, data.today))
        self._cards.add(None)

    def _build_pending_declaration(self, pending: Sequence[DeclarationRow]) -> QWidget:
        """Show the undeclared changes, given oldest first, with the deadline of the oldest."""
        oldest = pending[0]
        days = [change.changed_on for change in pending]

        later_changes = ""
        if later_days := days[1:]:
            later_changes = ngettext(
                "The change of {dates} must also be declared.",
                "The changes of {dates} must also be declared.",
                len(later_days),
                dates=format_list([format_short_date(day) for day in later_days]),
            )

        if oldest.is_late:
            time_left = _("The deadline has passed. Declare this change as soon as possible.")
        else:
            time_left = ngettext("{count} day left.", "{count} days left.", oldest.days_left)

        target = oldest.deadline.target
        rolled = oldest.deadline.rolled
        if target == rolled or oldest.is_late:
            postponement = ""
        else:
            postponement = _(
                "The registry is closed that day, so you have until {date}.", date=format_short_date(rolled)
            )

        strip = ResultStrip(
            "bad" if oldest.is_late else "warn",
            _(
                "The change of officers on {date} must be declared by {target}.",
                date=format_short_date(oldest.changed_on),
                target=format_short_date(target),
            ),
            " ".join(part for part in (time_left, postponement, later_changes) if part),
        )

        move = partial(self.move_requested.emit, days[-1])
        strip.add_action(button(_("Correct the date"), "link", on=move, needs=Permission.SECRETARIAT))
        strip.add_action(button(_("List of officers"), icon="printer", on=lambda: self.list_requested.emit(days[-1])))
        strip.add_action(
            button(_("Mark as declared"), on=lambda: self.declared.emit(days), needs=Permission.SECRETARIAT)
        )
        return strip

    def _build_last_declaration(self, declaration: DeclarationRow | None, today: date) -> QWidget:
        text = _("There is no change of officers to declare.")
        if declaration is not None and declaration.declared_on is not None:
            text = _(
                "Change of {date} declared on {declared}",
                date=format_short_date(declaration.changed_on),
                declared=format_short_date(declaration.declared_on),
            )
            text = join_details(text, declaration.receipt)

        changed_on = declaration.changed_on if declaration is not None else today
        print_list = button(_("List of officers"), "link", on=lambda: self.list_requested.emit(changed_on))
        return wrap_layout(row((label(text, "muted", wrap=True), 1), print_list))

    def _build_committee_card(self, detail: CommitteeDetail, seats: Sequence[MandateRow]) -> CardPanel:
        committee = detail.committee
        card = CardPanel(margins=(16, 10, 16, 12), spacing=6)

        count = len(detail.seats)
        if committee.seats is None:
            seats_text = ngettext("{count} person in office", "{count} persons in office", count)
        else:
            seats_text = _("{count} of {seats} seats", count=count, seats=committee.seats)
        is_short = committee.seats is not None and count < committee.seats

        edit = button(
            _("Committee settings"),
            "link",
            compact=True,
            on=lambda: self.committee_requested.emit(committee.id),
            needs=Permission.SECRETARIAT,
        )
        edit.setAccessibleName(_("Edit “{name}”", name=committee.name))
        write = button(
            pgettext("mail", "Write"),
            "link",
            compact=True,
            on=lambda: self.write_requested.emit(committee.id),
            needs=Permission.COMMON,
        )
        write.setAccessibleName(_("Write to the group “{name}”", name=committee.name))
        card.add(
            row(
                label(committee.name, "sub"),
                Pill(seats_text, "warn" if is_short else "neutral", small=True),
                None,
                write,
                edit,
            )
        )

        if len(seats) < count:
            card.add(label(_("The officers sit on the board"), "muted"))
        if seats:
            card.add(self._build_seats_grid(seats))
        elif not count:
            card.add(label(_("No members in this committee yet"), "muted"))

        if committee.kind in GOVERNING_KINDS and detail.to_fill_count:
            card.add(label(_format_seats_to_fill(detail), "small", wrap=True))
        if detail.warnings:
            self._add_folded_warnings(card, detail)
        return card

    def _add_folded_warnings(self, card: CardPanel, detail: CommitteeDetail) -> None:
        warnings = wrap_layout(column(*map(self._build_warning, detail.warnings), spacing=6))

        def toggle() -> None:
            self._unfolded_ids ^= {detail.committee.id}
            warnings.setVisible(detail.committee.id in self._unfolded_ids)

        text = ngettext("{count} point to check", "{count} points to check", len(detail.warnings))
        card.add(row(button(text, "link", icon="alert", compact=True, on=toggle), None), warnings)
        warnings.setVisible(detail.committee.id in self._unfolded_ids)

    def _build_warning(self, warning: CommitteeWarning) -> QWidget:
        """Build a warning's row, with an action link if it concerns one mandate."""
        text = _(warning.message, **warning.values)
        items: list[LayoutItem] = [
            ThemedIcon("alert", indicator_painting.get_tone_text_token("warn"), 16),
            (label(text, "small", wrap=True), 1),
        ]

        if warning.kind is CommitteeWarningKind.TO_RATIFY:
            signal = self.ratify_requested
            name = _("Mark as ratified")
        else:
            signal = self.mandate_requested
            name = _("Edit")

        mandate_id = warning.mandate_id
        if mandate_id is not None:
            link = button(name, "link", compact=True, on=lambda: signal.emit(mandate_id), needs=Permission.SECRETARIAT)
            link.setAccessibleName(f"{name} – {text}")
            items.append(link)
        return wrap_layout(row(*items))

    def _build_seats_grid(self, seats: Sequence[MandateRow]) -> QWidget:
        holder = QWidget()
        grid = QGridLayout(holder)
        set_layout_spacing(grid, 0, 4, 0, 0, spacing=4)
        grid.setHorizontalSpacing(16)

        for row_index, seat in enumerate(seats):
            person = f"{seat.person} — {seat.organisation}" if seat.organisation else seat.person
            grid.addWidget(label(seat.title, "small", wrap=True), row_index, 0)
            grid.addWidget(label(person, "strong", wrap=True), row_index, 1)
            grid.addWidget(label(_format_term(seat), "small", wrap=True), row_index, 2)

        for column_index, stretch in enumerate((3, 5, 4)):
            grid.setColumnStretch(column_index, stretch)
        return holder


def list_shown_seats(details: Sequence[CommitteeDetail]) -> list[tuple[CommitteeDetail, list[MandateRow]]]:
    """Pair each committee with its seats, the bureau first. A board that includes the officers does not repeat them."""
    bureaus = [detail for detail in details if detail.committee.kind is CommitteeKind.BUREAU]
    officer_ids: set[int] = set()
    for detail in bureaus:
        officer_ids.update(seat.person_id for seat in detail.seats)

    shown_seats = [(detail, list(detail.seats)) for detail in bureaus]
    for detail in details:
        if detail not in bureaus:
            repeated_ids = officer_ids if detail.committee.includes_officers else set()
            shown_seats.append((detail, [seat for seat in detail.seats if seat.person_id not in repeated_ids]))
    return shown_seats


def _format_term(seat: MandateRow) -> str:
    """Describe a mandate's term, e.g. « du 12/06/2024 au 12/06/2027 · lot 2 · coopté »."""
    end = seat.last_on
    if seat.held_since == SINCE_ALWAYS:
        text = "" if end is None else _("until {date}", date=format_short_date(end))
    elif end is None:
        text = _("since {date}", date=format_short_date(seat.held_since))
    else:
        text = _("from {start} to {end}", start=format_short_date(seat.held_since), end=format_short_date(end))

    parts = [text]
    if seat.is_overdue:
        parts.append(_("in office until the next election"))
    if seat.lot is not None:
        parts.append(_("renewal group {number}", number=seat.lot))
    if seat.signature is not None:
        parts.append(_(SIGNATURE_LABELS[seat.signature]).lower())
    if seat.origin is not MandateOrigin.ELECTED:
        parts.append(_(ORIGIN_LABELS[seat.origin]).lower())
    return join_details(*parts)


def _format_seats_to_fill(detail: CommitteeDetail) -> str:
    """Describe the seats to fill at the next assembly, with the outgoing holders and the vacancies."""
    count = detail.to_fill_count
    if detail.has_assembly:
        text = ngettext(
            "To fill at the assembly of {date}: {count} seat",
            "To fill at the assembly of {date}: {count} seats",
            count,
            date=format_short_date(detail.assembly_on),
        )
    else:
        last_on = max((mandate.last_on for mandate in detail.ending if mandate.last_on), default=detail.assembly_on)
        text = ngettext(
            "To fill by {date}: {count} seat",
            "To fill by {date}: {count} seats",
            count,
            date=format_short_date(last_on),
        )

    names = [mandate.person for mandate in detail.ending[:_MAX_NAMES]]
    if len(detail.ending) > _MAX_NAMES:
        names.append(ngettext("{count} other", "{count} others", len(detail.ending) - _MAX_NAMES))
    parts = [format_list(names)] if names else []
    if detail.vacancy_count:
        parts.append(ngettext("{count} already vacant", "{count} already vacant", detail.vacancy_count))

    if detail.committee.lots and detail.committee.seats:
        sizes = compute_renewal_lots(detail.committee.seats, detail.committee.lots)
        parts.append(_("renewal groups of {sizes} seats", sizes=" / ".join(str(size) for size in sizes)))
    return f"{text} ({' ; '.join(parts)})" if parts else text
