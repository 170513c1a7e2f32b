"""A request about personal data: who asks, what, since when; and once it is dealt with, what was answered."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit

from secretariat.base import formats
from secretariat.base.dates import Tense
from secretariat.base.i18n import _, labels
from secretariat.base.identifiers import check_email
from secretariat.base.text import is_same_name
from secretariat.privacy.commands import SaveRequest
from secretariat.privacy.rows import PersonRow, RequestRow
from secretariat.privacy.rules import Right, answer_by
from secretariat.ui.act import act
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basics import button
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import EnumField
from secretariat.ui.widgets.form import Form, judged


class AskerField(QLineEdit):
    """Somebody of the file, or any other name: who is not known may ask too."""

    def __init__(self, people: Sequence[PersonRow]) -> None:
        super().__init__()
        self._people = {shown(each): each for each in people}
        self.setCompleter(completion(list(self._people), self))

    def meant(self) -> list[PersonRow]:
        """Those whom the text names whole."""
        text = self.text().strip()
        chosen = self._people.get(text)
        return [chosen] if chosen else [each for each in self._people.values() if is_same_name(text, each.name)]

    def check(self, _text: object) -> tuple[str, str] | None:
        """Says who was understood."""
        meant = self.meant()
        if len(meant) > 1:
            return "error", _("Several people answer to “{text}”: choose one in the list.", text=self.text().strip())
        if meant:
            return "ok", " · ".join(filter(None, (meant[0].standing, meant[0].organisation, meant[0].email)))
        return "warning", _("The file knows nobody of this name: the request is noted all the same.")


def shown(person: PersonRow) -> str:
    """A name with what tells it from a namesake's."""
    return " — ".join(filter(None, (person.name, person.email or person.organisation)))


def open_request(
    page: Any, people: Sequence[PersonRow], *, person: PersonRow | None = None, row: RequestRow | None = None
) -> FormDialog:
    """Note a request, of a ``person`` or of somebody who is chosen among the ``people``; or change a ``row``."""
    context = page.context
    form = Form()
    privacy, asker = context.opened.privacy, AskerField(people)

    def deadline(day: Any) -> tuple[str, str] | None:
        last = answer_by(day, is_extended=row is not None and form.value("is_extended")) if day else None
        return ("ok", _("To answer by {date}", date=formats.date_text(last))) if last else None

    if row is None:
        form.add("name", _("Who asks"), asker, 6, required=True, check=asker.check)
    form.add("kind", _("Request"), EnumField(Right, labels(Right)), 6 if row is None else 7)
    received = DateEdit(Tense.PAST, today=context.today)
    form.add("received_on", _("Received on"), received, 5, required=True, check=deadline)
    form.add(
        "email",
        _("Answer at"),
        QLineEdit(),
        7 if row is None else 5,
        check=judged(check_email),
        help=_("If not at the address that is known"),
    )
    form.add(
        "identity",
        _("How the identity was checked"),
        QLineEdit(),
        12 if row is None else 7,
        help=_("For example: wrote from the usual address, showed a card"),
    )
    if row is not None:
        form.add("answered_on", _("Answered on"), DateEdit(Tense.PAST, today=context.today), 5)
        form.add("answer", _("Answer given"), QLineEdit(), 7)
        form.add("is_extended", _("More time"), QCheckBox(_("Was told that the answer takes two more months")))
        form.changed.connect(lambda key: key == "is_extended" and form.validate("received_on"))

    def make(values: dict[str, Any]) -> SaveRequest:
        if row is not None:
            return SaveRequest(id=row.id, version=row.version, person_id=row.person_id, name=row.name, **values)
        known = next(iter(asker.meant()), None)
        if known is not None:  # who has no record is found again by name and address
            values = values | {"name": known.name, "email": values["email"] or (known.email if known.id < 0 else "")}
        return SaveRequest(person_id=known.id if known else None, **values)

    dialog = FormDialog(
        page,
        form,
        title=_("New request") if row is None else _("Request of {name}", name=row.name),
        verb=_("Note the request") if row is None else _("Save"),
        make=make,
        send=privacy.save_request,
        size=QSize(720, 400 if row is None else 500),
        draft_name=f"data-request:{row.id}" if row else f"data-request:new:{person.id if person else ''}",
    )
    if row is not None:

        def remove() -> None:
            act(
                context,
                lambda _progress: privacy.remove_request(row.id),
                on_done=dialog.finish,
                on_refused=dialog.show_refusal,
                owner=dialog,
            )

        dialog.footer.insertWidget(0, button(_("Noted by mistake"), "quiet", icon="trash", on=remove))
    begun = {"name": shown(person) if person else "", "received_on": context.today()}
    dialog.begin({key: getattr(row, key) for key in form.fields} if row is not None else begun)
    form.validate("received_on")
    return dialog
