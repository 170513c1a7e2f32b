"""What somebody agreed to or refused, with its day and its words: the lines of a record, and their form."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from secretariat.base import formats
from secretariat.base.dates import Tense
from secretariat.base.i18n import _
from secretariat.members.commands import AddConsent
from secretariat.members.rows import ConsentRow
from secretariat.members.rules import AGREEMENTS, Purpose
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.widgets.basics import boxed, button, column, fill, label, row
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.form import Form

PURPOSES: dict[str, str] = {each.value: each.label for each in Purpose}
_UNLESS_REFUSED = (Purpose.NEWSLETTER, Purpose.TENDERS)


class ConsentLines(QWidget):
    """Each purpose with all that was said of it. ``note`` is called with a purpose and whether it is refused."""

    def __init__(self, consents: Sequence[ConsentRow], note: Callable[[str, bool], Any] | None) -> None:
        super().__init__()
        box = column(spacing=8)
        self.setLayout(box)
        for purpose in dict.fromkeys((*PURPOSES, *(each.purpose for each in consents))):
            own = sorted((each for each in consents if each.purpose == purpose), key=lambda each: each.id, reverse=True)
            name = _(PURPOSES.get(purpose, purpose))
            said = [label(text, "small", wrap=True) for text in map(_said, own)] or [label(_("Never asked"), "small")]
            line = row((column(label(name, wrap=True), *said, spacing=1), 1))
            stands = any(each.withdrawn_on is None for each in own)
            offers = [(_("Withdraw…"), True)] if stands else [(_("Agrees…"), False)]
            offers += [(_("Refuses…"), True)] if not own and purpose in _UNLESS_REFUSED else []
            for text, is_refused in offers:
                if note is not None:
                    made = button(text, "link", compact=True, on=partial(note, purpose, is_refused))
                    made.setAccessibleName(_("{title}: {state}", title=name, state=text))
                    fill(line, made)
            fill(box, boxed(line))


def _said(consent: ConsentRow) -> str:
    given, words = formats.short_date(consent.given_on), consent.wording and _("“{text}”", text=consent.wording)
    if consent.withdrawn_on is None:
        days = _("Agreed on {date}", date=given)
    elif consent.withdrawn_on == consent.given_on:
        days = _("Refused on {date}", date=given)
    else:
        days = _("Agreed on {date}, withdrawn on {until}", date=given, until=formats.short_date(consent.withdrawn_on))
    return " · ".join(filter(None, (days, words)))


def open_consent(
    page: Any, party_id: int, name: str, purpose: str, *, is_refused: bool, then: Callable[[], Any] | None = None
) -> FormDialog:
    """Ask for the day of an agreement and for its words; of a refusal, for its day and how it was said."""
    context = page.context
    form = Form()
    form.add("given_on", _("Day"), DateEdit(Tense.PAST, today=context.today), 5, required=True)
    if not is_refused:
        form.add(
            "wording",
            _("In these words"),
            QPlainTextEdit(),
            required=True,
            help=_("The sentence that was ticked, signed or read out: it is the proof."),
        )
    verb = _("Note the refusal") if is_refused else _("Note the agreement")
    dialog = FormDialog(
        page,
        form,
        title=_(PURPOSES.get(purpose, purpose)),
        subtitle=name,
        verb=verb,
        then=then,
        size=QSize(520, 250 if is_refused else 390),
        send=context.opened.members.add_consent,
        make=lambda values: AddConsent(party_id=party_id, purpose=purpose, is_refused=is_refused, **values),
        draft_name=f"consent:{party_id}:{purpose}:{is_refused}",
    )
    words = _(AGREEMENTS[Purpose(purpose)]) if purpose in PURPOSES else ""
    dialog.begin({"given_on": context.today(), "wording": words})
    return dialog
