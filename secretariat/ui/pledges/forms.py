"""What is typed about a text: the text itself, one signature or many, a withdrawal, an approach to an official."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QCheckBox, QLineEdit, QPlainTextEdit

from secretariat.base.dates import Tense
from secretariat.base.formats import date_text, enumeration, short_date
from secretariat.base.i18n import _, labels, ngettext
from secretariat.pledges.commands import NoteApproach, SavePledge, SaveSignature, SignTogether, WithdrawSignature
from secretariat.pledges.phrases import edition_words, lobbying_words
from secretariat.pledges.rows import Lobbying, PledgeRow, SignatoryLine, SignatureRow
from secretariat.pledges.rules import Means, PledgeKind
from secretariat.ui.context import UiContext
from secretariat.ui.dialogs.form import FormDialog
from secretariat.ui.dues.side import SideForm
from secretariat.ui.page import Page
from secretariat.ui.widgets.basics import column, icon_button, label, row
from secretariat.ui.widgets.completion import completion
from secretariat.ui.widgets.dates import DateEdit
from secretariat.ui.widgets.fields import ComboField, EnumField
from secretariat.ui.widgets.form import Form
from secretariat.ui.widgets.panels import Section

_NAMED, _TEXT_HEIGHT = 4, 190


def open_text(
    page: Page, pledge: PledgeRow | None, then: Callable[[int], object], *, is_correction: bool
) -> FormDialog:
    """A new text, the next version of one, or the correction of the version in force."""
    context, form, text = page.context, Form(), QPlainTextEdit()
    today, same, made = context.today(), QCheckBox(_("Without a new pledge: the signatures hold")), list[int]()
    day, is_open = DateEdit(Tense.PAST, today=lambda: today), QCheckBox(_("Others than members too"))
    text.setFixedHeight(_TEXT_HEIGHT)
    form.add("title", _("Title"), QLineEdit(), 8, required=True)
    form.add("kind", _("Kind"), EnumField(PledgeKind, labels(PledgeKind)), 4)
    form.add("text", _("Text"), text, required=True)
    form.add("dated_on", _("Adopted on"), day, 4, required=True)
    form.add("adopted_by", _("Adopted by"), QLineEdit(), 4)
    form.add("is_open", _("Who may sign"), is_open, 4)
    if pledge is not None:
        form.add("is_correction", _("Spelling or layout only"), same)

    def make(values: dict[str, Any]) -> SavePledge:
        return SavePledge(id=pledge.id if pledge else None, version=pledge.version if pledge else None, **values)

    dialog = FormDialog(
        page,
        form,
        title=_("New text") if pledge is None else pledge.title,
        verb=_("Save"),
        make=make,
        send=lambda command: made.append(context.opened.pledges.save_pledge(command)),
        size=QSize(760, 620),
        then=lambda: made and then(made[-1]),
        draft_name=f"pledge:{pledge.id}:{is_correction}" if pledge else "pledge:new",
    )

    def follow(key: str = "") -> None:
        """A manifesto is open to all; a correction keeps the day of its version."""
        is_open.setEnabled(form.value("kind") is not PledgeKind.MANIFESTO)
        is_open.setChecked(is_open.isChecked() or not is_open.isEnabled())
        if pledge is not None:
            edition = pledge.edition
            if key == "is_correction" and day.value() in (today, edition.dated_on):
                day.set_value(edition.dated_on if same.isChecked() else today)
            said = _("Version {number}: all are to sign again; former signatures stay in the history.")
            if same.isChecked():
                said = _("Version {number} is corrected: nobody signs again.")
            dialog.set_subtitle(said.format(number=edition.number + (not same.isChecked())))

    values: dict[str, Any] = {"dated_on": today, "kind": PledgeKind.CHARTER}
    if pledge is not None:
        values |= {"title": pledge.title, "kind": pledge.kind, "is_open": pledge.is_open}
        values |= {"text": pledge.edition.text, "adopted_by": pledge.edition.adopted_by, "is_correction": is_correction}
        values |= {"dated_on": pledge.edition.dated_on} if is_correction else {}
    dialog.begin(values)
    form.changed.connect(follow)
    follow()
    form.focus("text" if pledge else "title")
    return dialog


def _add_when(form: Form, context: UiContext) -> None:
    form.add("signed_on", _("Signed on"), DateEdit(Tense.PAST, today=context.today), 6, required=True)
    form.add("is_public", _("Leave to publish"), QCheckBox(_("Yes")), 6)
    form.add("means", _("How it was signed"), EnumField(Means, labels(Means)))


def _add_consent(form: Form) -> None:
    form.add("has_consented", _("An opinion is kept on file"), QCheckBox(_("The person gave express consent")))


def signature_form(
    context: UiContext,
    pledge: PledgeRow,
    who: SignatoryLine | None,
    kept: SignatureRow | None,
    usual: Mapping[str, Any],
) -> SideForm:
    """The signature of a line, or of somebody new; ``kept`` is the one to correct, ``usual`` the day and the means that
    were typed last. The leave to publish is never supposed."""
    form, is_stranger = Form(), who is None or who.id < 0
    is_person, person = who is not None and who.is_person, QCheckBox(_("A person, in his own name"))
    if who is None or (kept is not None and kept.party_id is None):
        form.add("name", _("Organisation or person"), QLineEdit(), required=True)
        form.add("is_person", _("Who signs it"), person)
    _add_when(form, context)
    if not is_person or "name" in form.fields:
        form.add("signer", _("Signed by"), QLineEdit())
    form.add("capacity", _("In the capacity of"), QLineEdit())
    if "signer" in form.fields:
        form.add("is_signer_public", _("Name of the signer"), QCheckBox(_("It may be published too")))
    if is_stranger:
        form.add("email", _("E-mail"), QLineEdit(), help=_("To ask again after a new version."))
    if pledge.kind is PledgeKind.MANIFESTO and (is_person or "name" in form.fields):
        _add_consent(form)
    if len(pledge.editions) > 1:
        editions = [(each.number, edition_words(each)) for each in reversed(pledge.editions)]
        form.add("number", _("Version that was signed"), ComboField(editions))
    last = who.signature if who else None
    values = {"signed_on": context.today(), "means": Means.PAPER, "number": pledge.edition.number, **usual}
    if who is not None:
        values |= {"signer": who.representative, "capacity": who.function, "email": last.email if last else ""}
    form.set_values({key: getattr(kept, key) for key in form.fields} if kept else values)

    def follow() -> None:
        """A person has no signer, and only a person is asked for consent."""
        if "name" in form.fields:
            for key in ("signer", "is_signer_public"):
                form.fields[key].setVisible(not person.isChecked())
            if "has_consented" in form.fields:
                form.fields["has_consented"].setVisible(person.isChecked())

    def make(typed: Mapping[str, Any]) -> SaveSignature:
        told: dict[str, Any] = {"name": who.name, "is_person": is_person} if who else {}
        told |= {**typed, **({"signer": "", "is_signer_public": False} if person.isChecked() else {})}
        return SaveSignature(
            id=kept.id if kept else None,
            version=kept.version if kept else None,
            pledge_id=pledge.id,
            party_id=kept.party_id if kept else None if who is None or is_stranger else who.id,
            **told,
        )

    made = SideForm(
        _("Change the signature") if kept else _("Record the signature"),
        who.name if who else pledge.title,
        form,
        make,
        verb=_("Save"),
        drafts=context.drafts,
        is_long=True,
        draft_name=f"signature:{kept.id}" if kept else f"signature:new:{pledge.edition.id}:{who.id if who else ''}",
    )
    person.toggled.connect(lambda _is_on: follow())
    follow()
    return made


def together_form(
    context: UiContext, pledge: PledgeRow, lines: Sequence[SignatoryLine], usual: Mapping[str, Any]
) -> SideForm:
    """One day, one means and one leave for all who are ticked."""
    form, names = Form(), [each.name for each in lines]
    _add_when(form, context)
    if pledge.kind is PledgeKind.MANIFESTO and any(each.is_person for each in lines):
        _add_consent(form)
    form.set_values({"signed_on": context.today(), "means": Means.PAPER, **usual})
    if len(names) > _NAMED + 1:
        names[_NAMED:] = [_("{count} others of them", count=len(names) - _NAMED)]
    said = _(
        "{names}: version {number}, signed by the representative of each.",
        names=enumeration(names),
        number=pledge.edition.number,
    )
    return SideForm(
        ngettext("Record {count} signature", "Record {count} signatures", len(lines)),
        said,
        form,
        lambda typed: SignTogether(pledge_id=pledge.id, line_ids=tuple(each.id for each in lines), **typed),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"signatures:new:{pledge.edition.id}",
    )


def withdrawal_form(context: UiContext, who: SignatoryLine) -> SideForm:
    """He takes back the signature that counts."""
    form, signature = Form(), who.signatures[0]
    day = DateEdit(Tense.PAST, context.today(), today=context.today)
    form.add("withdrawn_on", _("Withdrawn on"), day, 7, required=True)
    said = _(
        "{name} leaves the published lists and is not asked again. The signature of {date} stays in the history.",
        name=who.name,
        date=date_text(signature.signed_on),
    )
    return SideForm(
        _("Take the signature back"),
        said,
        form,
        lambda typed: WithdrawSignature(id=signature.id, version=signature.version, **typed),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"signature-withdrawn:{signature.id}",
    )


def approach_form(context: UiContext, pledge: PledgeRow, found: Lobbying, remove: Callable[[int], object]) -> SideForm:
    """One more approach, above all those that were noted."""
    form, by = Form(), QLineEdit(found.rows[0].made_by if found.rows else "")
    by.setCompleter(completion(sorted({each.made_by for each in found.rows}), by, _("Made by")))
    form.add(
        "official",
        _("Official approached"),
        QLineEdit(),
        required=True,
        help=_("A minister, a deputy, a president of region…"),
    )
    form.add("made_on", _("Day"), DateEdit(Tense.PAST, context.today(), today=context.today), 6, required=True)
    form.add("made_by", _("Made by"), by, 6, required=True)
    made = SideForm(
        _("Approaches to officials"),
        "{}. {}".format(*lobbying_words(found)),
        form,
        lambda typed: NoteApproach(pledge_id=pledge.id, **typed),
        verb=_("Save"),
        drafts=context.drafts,
        draft_name=f"approach:new:{pledge.id}",
    )
    if found.rows:
        section = Section(_("History"))
        for each in found.rows:
            said = column(
                label(each.official, wrap=True),
                label(f"{short_date(each.made_on)} · {each.made_by}", "small"),
                spacing=0,
            )
            section.add(row((said, 1), icon_button("trash", _("Delete"), on=partial(remove, each.id), compact=True)))
        made.body.content.insertWidget(1, section)
    return made
