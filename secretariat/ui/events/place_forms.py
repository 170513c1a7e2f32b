"""The small forms about places: a registration, its money, and the tariffs and options of an event."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.base import formats
from secretariat.base.dates import Tense
from secretariat.base.errors import Invalid
from secretariat.base.i18n import _, pgettext
from secretariat.base.money import currency
from secretariat.base.text import bare
from secretariat.dues.phrases import METHODS
from secretariat.dues.rules import PaymentMethod
from secretariat.events.commands.tickets import EditRegistration, NotePayment, Renaming, SetOffers
from secretariat.events.rows import EventSheet, RegistrationRow
from secretariat.events.rules.catering import answer_to, questions
from secretariat.events.rules.tickets import HANDED, YES, ZERO, Offer, is_taken
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import label
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField
from secretariat.ui.widgets.form import Form, write
from secretariat.ui.widgets.values import MoneyEdit

_AT_THE_DOOR = (*HANDED, PaymentMethod.TRANSFER)
_EMPTY_LINES = 3
_LONGEST_LABEL = 40
_FRAME, _LINE = 190, 66


class _Registration:
    """The form of one registration; its price follows tariff and options until one is typed."""

    def __init__(self, sheet: EventSheet, row: RegistrationRow) -> None:
        self._row, self._prices, self._answers = row, sheet.prices, dict(row.options)
        self._is_price_typed = False
        self._asked = questions(sheet.offers, (dict(each.options) for each in sheet.registrations))
        self.values = {key: getattr(row, key) for key in EditRegistration.__dataclass_fields__ if hasattr(row, key)}
        form = self.form = Form()
        form.add("name", _("Name"), QLineEdit(), 6, required=True)
        form.add("organisation_name", _("Organisation"), QLineEdit(), 6)
        if row.person_id is not None:
            why = (
                (None, _("To choose")),
                (Renaming.MISSPELT, _("It was misspelt: correct their record too")),
                (Renaming.REPLACED, _("Somebody else comes in their place")),
            )
            form.add("renaming", _("Why does the name change?"), ComboField(why)).hide()
        form.add("email", _("E-mail"), QLineEdit(), 6)
        form.add("note", _("Notes"), QLineEdit(), 6)
        self._add_options(sheet)
        tariffs = {each.name: _priced(each, sheet) for each in self._prices.tariffs}
        if tariffs := ({row.tariff: row.tariff} if row.tariff else {}) | tariffs:
            form.add("tariff", _("Tariff"), ComboField([("", _("Member or guest")), *tariffs.items()]), 6)
        price = MoneyEdit(currency=currency(sheet.currency))
        price.setPlaceholderText(_("That of a member, or of a guest"))
        paid = _("paid {amount}", amount=formats.money(row.paid, sheet.currency)) if row.paid else ""
        form.add("price", _("Price"), price, 6, help=paid)
        form.changed.connect(self._follow)

    def _add_options(self, sheet: EventSheet) -> None:
        priced = {each.name: each for each in self._prices.options if each.price}
        for at, question in enumerate(self._asked):
            answer, key = answer_to(question, self._answers), f"option_{at}"
            if question in priced:
                said = _priced(priced[question], sheet).replace("&", "&&")
                self.form.add(key, _("Option"), QCheckBox(said), 6).control.setAccessibleName(question)
            else:
                title = question if len(question) < _LONGEST_LABEL else f"{question[:_LONGEST_LABEL]}…"
                self.form.add(key, title, QLineEdit(), 6).setToolTip(question)
            self.values[key] = is_taken(answer) if question in priced else answer

    def _options(self, values: Mapping[str, Any]) -> dict[str, str]:
        found = {}
        for at, question in enumerate(self._asked):
            typed, before = values[f"option_{at}"], answer_to(question, self._answers)
            if isinstance(typed, bool):
                typed = before if typed == is_taken(before) else _(YES) if typed else ""
            found[next((each for each in self._answers if bare(each) == bare(question)), question)] = typed
        return found

    def _follow(self, key: str) -> None:
        values, row, prices = self.form.values(), self._row, self._prices
        if "renaming" in values:
            self.form.fields["renaming"].setVisible(values["name"] != row.name)
        self._is_price_typed |= key == "price"
        if self._is_price_typed:
            return
        place: Decimal | None = row.price - prices.of_options(self._answers)
        is_other = bare(values["name"]) != bare(row.name) and values.get("renaming") != Renaming.MISSPELT
        is_other |= values["organisation_name"] != row.organisation_name
        if values.get("tariff", "") != row.tariff:
            own = prices.tariff(values["tariff"])
            place = own.price if own else None
        elif is_other and not row.tariff and prices.member != prices.guest and place in (prices.member, prices.guest):
            place = None
        price = None if place is None else max(ZERO, place + prices.of_options(self._options(values)))
        write(self.form.fields["price"].control, price)

    def command(self, values: dict[str, Any]) -> EditRegistration:
        """What was typed."""
        told = {key: value for key, value in values.items() if not key.startswith("option_")}
        told["renaming"] = Renaming(told["renaming"]) if told.get("renaming") else None
        return EditRegistration(
            registration_id=self._row.id, version=self._row.version, options=self._options(values), **told
        )

    def begin(self, dialog: FormDialog) -> None:
        """Open on the name, which is what is corrected most often."""
        dialog.begin(self.values)
        self._is_price_typed = self.form.value("price") != self._row.price
        self._follow("")
        self.form.focus("name")


def edit_registration(page: Page, sheet: EventSheet, row: RegistrationRow) -> None:
    """Correct a name, or change what somebody takes and pays."""
    made = _Registration(sheet, row)
    dialog = FormDialog(
        page,
        made.form,
        title=_("Registration of {name}", name=row.name),
        subtitle=sheet.row.title,
        verb=_("Save"),
        make=made.command,
        send=page.context.opened.tickets.edit_registration,
        size=_size(made.form, 2),
        draft_name=f"registration:{row.id}",
    )
    made.begin(dialog)


def note_payment(page: Page, sheet: EventSheet, row: RegistrationRow, *, is_refund: bool = False) -> None:
    """Note money that came for a place, or that was given back; what is left is proposed."""
    context, form = page.context, Form()
    form.add("amount", _("Amount"), MoneyEdit(currency=currency(sheet.currency)), 4, required=True)
    means = [(None, _("To choose")), *((each, _(METHODS[each])) for each in _AT_THE_DOOR)]
    form.add("method", _("Means of payment"), ComboField(means), 4, missing=_("Say how it was paid."))
    form.add("paid_on", _("Date"), DateEdit(Tense.PAST, today=context.today), 4, required=True)
    said = _("This is noted on the registration. It enters the accounts with its line of the bank statement.")
    form.add_widget(label(said, "small", wrap=True))
    title = _("Refund to {name}", name=row.name) if is_refund else _("Payment of {name}", name=row.name)
    price, paid = (formats.money(each, sheet.currency) for each in (row.price, row.paid))
    stands = _("price {price}, paid {paid}", price=price, paid=paid)
    FormDialog(
        page,
        form,
        title=title,
        subtitle=f"{sheet.row.title} · {stands}",
        verb=pgettext("place", "Note the refund") if is_refund else _("Note the payment"),
        make=lambda values: NotePayment(registration_id=row.id, is_refund=is_refund, paid=row.paid, **values),
        send=context.opened.tickets.note_payment,
        size=QSize(640, 300),
        draft_name=f"place-paid:{row.id}:{is_refund}",
    ).begin({"amount": max(ZERO, -row.left if is_refund else row.left) or None, "paid_on": context.today()})


def edit_offers(page: Page, sheet: EventSheet, late_pay_as_guests: bool) -> None:
    """The tariffs and the options of an event, with empty lines for new ones."""
    form, values = Form(), dict[str, Any](late=late_pay_as_guests)
    # Not by rank: a draft finds its line again when a colleague has added or removed another.
    lines = {f"of_{bare(each.name)}": each for each in sheet.offers}
    lines |= {str(at): Offer("") for at in range(_EMPTY_LINES)}
    for at, offer in lines.items():
        name = QLineEdit()
        name.setPlaceholderText(_("Lunch, Student…") if at == "0" else "")
        form.add(f"name_{at}", _("Name"), name, 4)
        kinds = ComboField([(False, _("Option, added to the price")), (True, _("Tariff, instead of the price"))])
        form.add(f"is_tariff_{at}", _("What it is"), kinds, 5)
        form.add(f"price_{at}", _("Price"), MoneyEdit(currency=currency(sheet.currency)), 3)
        values |= {f"name_{at}": offer.name, f"is_tariff_{at}": offer.is_tariff, f"price_{at}": offer.price or None}
    form.add("late", _("For all events"), QCheckBox(_("Members who are late with their dues pay the guest price")))

    def make(typed: dict[str, Any]) -> SetOffers:
        offers = (Offer(typed[f"name_{at}"], typed[f"price_{at}"] or ZERO, typed[f"is_tariff_{at}"]) for at in lines)
        try:
            return SetOffers(
                event_id=sheet.row.id,
                offers=tuple(offers),
                late_pay_as_guests=typed["late"],
                over=(sheet.offers, late_pay_as_guests),
            )
        except Invalid as wrong:
            keys = {f"{part}_{rank}": f"{part}_{at}" for rank, at in enumerate(lines) for part in ("name", "price")}
            raise Invalid({keys[key]: said for key, said in wrong.errors.items()}) from wrong

    FormDialog(
        page,
        form,
        title=_("Tariffs and options"),
        verb=_("Save"),
        make=make,
        size=_size(form, 3),
        subtitle=_("Beside the prices for members and guests. Those who are registered keep their price."),
        send=page.context.opened.tickets.set_offers,
        draft_name=f"offers:{sheet.row.id}",
    ).begin(values)


def _size(form: Form, abreast: int) -> QSize:
    """Room for all the lines of a form, and for one more."""
    return QSize(680, _FRAME + _LINE * (len(form.fields) // abreast + 1))


def _priced(offer: Offer, sheet: EventSheet) -> str:
    return f"{offer.name} · {formats.money(offer.price, sheet.currency)}"
