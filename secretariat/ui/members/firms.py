"""A contact changes firm or has died; one who is a member by himself becomes the contact of one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Mapping
from functools import partial
from typing import TYPE_CHECKING, Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.base.dates import Tense
from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _, pgettext
from secretariat.base.identifiers import check_email
from secretariat.base.text import bare
from secretariat.directory.rows import MemberRow
from secretariat.lives.commands import BecomeContact, ChangeFirm, RecordDeath
from secretariat.lives.rows import Departure
from secretariat.members.rules import PartyKind
from secretariat.ui import theme
from secretariat.ui.act import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.live import Live
from secretariat.ui.members.controls import CodeEdit, MemberField
from secretariat.ui.members.firms_belongings import Belongings
from secretariat.ui.widgets.basics import Avatar, Item, KeyCap, Picture, boxed, column, label, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Panel

if TYPE_CHECKING:
    from secretariat.ui.members.page import MembersPage

_SETTLED = "settled"
_LINE = 52  # pixels for each thing to settle


def open_change(
    page: MembersPage, contact_id: int, given: Mapping[str, Any] | None = None, then: Callable[[], Any] | None = None
) -> None:
    """Let the person of a contact change firm; ``given`` are values of the form that are known already."""
    lives = page.app.lives
    act(
        page.context,
        lambda _progress: lives.departure(contact_id),
        owner=page,
        on_done=lambda had: _change(page, had, given or {}, then),
    )


def _change(page: MembersPage, had: Departure, given: Mapping[str, Any], then: Callable[[], Any] | None) -> None:
    form, belongings, leaves = Form(), Belongings(), had.leaves
    left = Panel("soft", margins=(14, 8, 14, 8))
    words = column(
        label(pgettext("firm", "Leaves"), "small"),
        ElidedLabel(leaves.name, "strong"),
        ElidedLabel(leaves.detail, "small"),
        spacing=0,
    )
    left.add(row(Avatar(leaves.name, 36, square=True), (column(None, words, None, spacing=0), 1), spacing=12))
    _add_arrival(page, form, pgettext("firm", "Joins"), (left, 1), Picture("right"), but_id=leaves.id)
    form.add(_SETTLED, _("To settle at {name}", name=leaves.name), belongings)
    belongings.set_departure(had)

    def make(values: dict[str, Any]) -> ChangeFirm:
        settled, shown = values.pop(_SETTLED), belongings.had or had
        return ChangeFirm(contact_id=had.contact_id, version=shown.version, **values, **settled)

    dialog = FormDialog(
        page,
        form,
        title=_("{name} changes organisation", name=had.name),
        verb=_("Change organisation"),
        subtitle=_("The past stays whole: attendances until then still count for {name}.", name=leaves.name),
        size=_size(880, 364, belongings),
        make=make,
        send=page.app.lives.change_firm,
        then=then,
        draft_name=f"firm:{had.contact_id}",
    )
    values = {"since": page.setting.today, **given}
    _begin(
        page, dialog, belongings, values, partial(page.app.lives.departure, had.contact_id), "since", "organisation_id"
    )
    if form.value("organisation_id"):
        form.validate("organisation_id")


def open_death(page: MembersPage, contact_id: int, then: Callable[[], Any] | None = None) -> None:
    """Record that the person of a contact has died, with what is to be settled."""
    lives = page.app.lives
    act(
        page.context,
        lambda _progress: lives.bereavement(contact_id),
        owner=page,
        on_done=lambda had: _death(page, had, then),
    )


def _death(page: MembersPage, had: Departure, then: Callable[[], Any] | None) -> None:
    form, belongings = Form(), Belongings(is_death=True)
    form.add("died_on", _("Date of death"), DateEdit(Tense.PAST, today=lambda: page.setting.today), 4, required=True)
    form.add(_SETTLED, _("To settle at {name}", name=had.leaves.name), belongings)
    belongings.set_departure(had)

    def make(values: dict[str, Any]) -> RecordDeath:
        return RecordDeath(
            contact_id=had.contact_id,
            version=(belongings.had or had).version,
            died_on=values["died_on"],
            successor_id=values[_SETTLED]["successor_id"],
        )

    dialog = FormDialog(
        page,
        form,
        title=_("Death of {person}", person=had.name),
        verb=_("Record the death"),
        subtitle=_("The past stays whole, and nothing changes in the membership of {name}.", name=had.leaves.name),
        size=_size(780, 270, belongings),
        make=make,
        send=page.app.lives.record_death,
        then=then,
        draft_name=f"death:{had.contact_id}",
    )
    values = {"died_on": page.setting.today}
    _begin(page, dialog, belongings, values, partial(page.app.lives.bereavement, had.contact_id), "died_on")


def _size(width: int, above: int, belongings: Belongings) -> QSize:
    """As high as what there is to settle."""
    return QSize(width, theme.current().px(above + _LINE * belongings.line_count))


def _begin(
    page: MembersPage,
    dialog: FormDialog,
    belongings: Belongings,
    values: dict[str, Any],
    read: Callable[..., Departure],
    *keys: str,
) -> None:
    """What is to be settled is ``read`` from the fields of these ``keys``; the foot says that nothing is final."""
    for at, part in enumerate((Picture("undo"), label(_("Can be undone"), "small"))):
        dialog.footer.insertWidget(at, part)
    dialog.footer.addWidget(KeyCap("Ctrl+Return"))
    live = Live(dialog, page.context)

    def ask(key: str) -> None:
        if key in keys:
            typed = [dialog.form.value(each) for each in keys]
            live.ask(lambda _app: read(*typed), belongings.set_departure, on_refused=_say_nothing)

    dialog.form.changed.connect(ask)
    dialog.begin(values)
    ask(keys[0])


def open_becoming(page: MembersPage, person: MemberRow, organisation_id: int | None = None) -> FormDialog:
    """Make a person who has a record a contact of an organisation."""
    form = Form()
    _add_arrival(page, form, _("Organisation"))
    if not person.has_left:
        form.add("resigns", _("Membership period"), QCheckBox(_("Stops being a member in person on that day")))
    dialog = FormDialog(
        page,
        form,
        title=_("{name} becomes a contact", name=person.name),
        verb=_("Add the contact"),
        subtitle=_("The record keeps its history, and nobody is typed twice."),
        size=QSize(720, 430),
        make=lambda values: BecomeContact(person_id=person.id, **values),
        send=page.app.lives.become_contact,
        draft_name=f"becoming:{person.id}",
    )
    dialog.begin({"since": page.setting.today, "organisation_id": organisation_id})
    return dialog


def _add_arrival(page: MembersPage, form: Form, title: str, *before: Item, but_id: int = 0) -> None:
    """Where somebody goes, on a card that faces what stands ``before`` it, from when, and as what."""
    firms = {row.id: row for row in page.model.rows if row.kind is PartyKind.ORGANISATION and row.id != but_id}
    counts = Counter(bare(row.name) for row in firms.values())
    names = {id_: row.name + f" ({row.number})" * (counts[bare(row.name)] > 1) for id_, row in firms.items()}

    def found(id_: int) -> tuple[str, str]:
        return "ok", " · ".join(filter(None, (_("No. {number}", number=firms[id_].number), firms[id_].city)))

    unknown = N_("No record has this name: choose one from the list. If it has none yet, first add it as a prospect.")
    field = MemberField(names, unknown=unknown)
    field.textChanged.connect(lambda _text: field.value_changed.emit(field.value()))  # also when it is completed
    card, avatar = Panel("soft", margins=(14, 6, 14, 6)), Avatar("?", 36, square=True)
    form.add_widget(boxed(row(*before, (card, 1))))
    asked = form.add(
        "organisation_id",
        title,
        field,
        check=found,
        help=_("Type the beginning of its name"),
        missing=_("Choose the organisation."),
    )
    card.add(row(avatar, (asked, 1), spacing=12))

    def show(id_: int | None) -> None:
        avatar.set_name(firms[id_].name if id_ else "?")
        asked.set_state(*(found(id_) if id_ else ("", "")))

    field.value_changed.connect(show)
    form.add("since", _("From"), DateEdit(Tense.EITHER, today=lambda: page.setting.today), 3, required=True)
    form.add("function", _("Function"), QLineEdit(), 4)
    form.add("email", _("New e-mail"), CodeEdit(check_email), 5)


def _say_nothing(_refusal: Refusal) -> None:
    """The contact is no more: recording says so."""
