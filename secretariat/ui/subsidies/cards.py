"""The rail and the small cards of a subsidy: who pays, the story, the deadline, the dossier."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Signal

from secretariat.base import formats
from secretariat.base.i18n import _, ngettext
from secretariat.subsidies import phrases
from secretariat.subsidies.phrases.papers import readiness_text
from secretariat.subsidies.rows import SubsidyRow, SubsidySheet
from secretariat.subsidies.rows.papers import Dossier, PaperRow
from secretariat.subsidies.rules import PAID, StepKind
from secretariat.subsidies.rules.papers import STORY, Paper, Readiness
from secretariat.ui import draw
from secretariat.ui.widgets.basics import button, label, row
from secretariat.ui.widgets.charts import Legend, StackBar
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.lines import Entry, EntryList, WrappedLine
from secretariat.ui.widgets.panels import Card
from secretariat.ui.widgets.steps import Step, StepState

_MARGINS = (16, 10, 16, 12)


def rail(subsidy: SubsidyRow) -> list[Step]:
    """The six steps, each with its day or its money."""
    return [_paid(subsidy, kind) if kind in PAID else _dated(subsidy, kind) for kind in StepKind]


def _state(subsidy: SubsidyRow, kind: StepKind, *, is_done: bool) -> StepState:
    return "done" if is_done else "current" if kind is subsidy.current else "later"


def _dated(subsidy: SubsidyRow, kind: StepKind) -> Step:
    step, today = subsidy.step(kind), subsidy.today
    due_on = subsidy.report_due_on if kind is StepKind.REPORT and subsidy.granted else step.due_on
    detail = formats.day_month(step.done_on, today) if step.done_on else ""
    if not detail and due_on and not subsidy.is_over:
        detail = _("no later than {day}", day=formats.day_month(due_on, today))
    elif not detail and kind is StepKind.CONVENTION and subsidy.granted and not subsidy.needs_convention:
        detail = _("not required")
    return Step(key=kind, name=_(kind.label), detail=detail, state=_state(subsidy, kind, is_done=bool(step.done_on)))


def _paid(subsidy: SubsidyRow, kind: StepKind) -> Step:
    theirs = [each for each in subsidy.instalments if each.kind is kind]
    came = [each.amount for each in theirs if each.done_on and each.amount]
    name, awaited = _(kind.label), sum(each.amount or 0 for each in theirs)
    if len(theirs) > 1:
        name = _("Advances {count} of {all}", count=len(came), all=len(theirs))
    if kind is StepKind.BALANCE and not theirs:
        awaited = max(0, subsidy.awaited - sum(each.amount or 0 for each in subsidy.advances if not each.done_on))
    amount = sum(came) or awaited
    detail = phrases.sum_text(amount, subsidy.currency) if amount else ""
    is_done = len(came) == len(theirs) and bool(came or (subsidy.received and not subsidy.awaited + subsidy.unnoted))
    return Step(
        key=kind,
        name=name,
        detail=_("{amount} came", amount=detail) if came else detail,
        state=_state(subsidy, kind, is_done=is_done),
    )


def paper_pill(paper: PaperRow) -> draw.PillSpec:
    """What is left to do about a paper."""
    looks = {Readiness.READY: ("ok", "done"), Readiness.AWAITED: ("warn", "part"), Readiness.MISSING: ("bad", "wait")}
    tone, sign = looks.get(paper.readiness, ("warn", "act"))
    return draw.PillSpec(text=readiness_text(paper), tone=tone, sign=sign)


def _entry(paper: PaperRow) -> Entry:
    return Entry(
        title=paper.title, detail=paper.detail, pills=(paper_pill(paper),), icon="file", tip="\n".join(paper.lacks)
    )


class PayersCard(Card):
    """« Qui la paie »."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=6)
        self.sentence, self.bar, self.legend = ElidedLabel("", "small"), StackBar(), Legend()
        self.add(row(label(_("Who pays for it"), "sub"), None, self.sentence), self.bar, self.legend)

    def show_sheet(self, sheet: SubsidySheet) -> None:
        subsidy = sheet.row
        ours = subsidy.received + subsidy.awaited + subsidy.unnoted if subsidy.granted else subsidy.asked
        parts = [
            draw.BarPart(
                value=float(amount), token=token, text=said.format(amount=phrases.sum_text(amount, subsidy.currency))
            )
            for amount, token, said in (
                (subsidy.received, "ok_fill", _("{amount} came")),
                (subsidy.unnoted, "warn_fill", _("{amount} not noted")),
                (
                    ours - subsidy.received - subsidy.unnoted,
                    "info_fill",
                    _("{amount} to come") if subsidy.granted else _("{amount} asked for"),
                ),
                (sheet.from_others, "plum_fill", _("{amount} from others")),
                (sheet.cost - ours - sheet.from_others, "neutral_fill", _("{amount} from our own funds")),
            )
            if amount > 0
        ]
        self.bar.set_parts(parts, sentence=", ".join(each.text for each in parts))
        self.legend.set_parts(parts)
        self.sentence.setText(phrases.share_sentence(sheet))


class StoryCard(Card):
    """« Récit de l'action »."""

    def __init__(self, edit: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.origin, self.text = label("", "small"), label("", wrap=True)
        self.edit_button = button(_("Read it over"), "link", icon="edit", on=edit, compact=True)
        self.add(row(label(_("Story of the action"), "sub"), self.origin, None, self.edit_button), self.text)

    def show_dossier(self, dossier: Dossier, *, can_write: bool) -> None:
        is_proposed = dossier.story and dossier.story != dossier.sheet.answers.get(STORY)
        self.origin.setText(_("proposed from the figures") if is_proposed else "")
        self.text.setText(dossier.story or _("Say in a few lines what was done."))
        self.edit_button.setVisible(can_write)


class DeadlineCard(Card):
    """The last day of the financial account, and how it is counted."""

    def __init__(self) -> None:
        super().__init__(margins=_MARGINS, spacing=4)
        self.day, self.why, self.counted = (label("", role, wrap=True) for role in ("strong", "small", "small"))
        self.more = button(_("See how it is counted"), "link", on=self._unfold, compact=True)
        self.add(row((self.day, 1), self.more), self.why, self.counted)
        self.counted.hide()

    def _unfold(self) -> None:
        self.counted.setVisible(self.counted.isHidden())

    def show_sheet(self, sheet: SubsidySheet) -> None:
        self.day.setText(formats.long_date(sheet.row.report_due_on).capitalize())
        self.why.setText(phrases.deadline_sentence(sheet))
        self.counted.setText("\n".join(phrases.calculation(sheet.row)))


class PapersCard(Card):
    """« Le dossier »: ``chosen`` gives the paper that was clicked."""

    chosen = Signal(object)

    def __init__(self, sent: Callable[[], object]) -> None:
        super().__init__(margins=_MARGINS, spacing=8)
        self.count, self.entries = label("", "small"), EntryList(spacing=8, line=WrappedLine)
        self.sent_button = button(_("Sent on…"), "link", icon="send", on=sent, compact=True)
        self._papers: tuple[PaperRow, ...] = ()
        self.copy = label("", "small", wrap=True)
        self.add(
            row(label(_("The dossier"), "sub"), None, self.count), self.entries, self.copy, row(self.sent_button, None)
        )

    def show_dossier(self, dossier: Dossier, *, can_write: bool) -> None:
        self._papers, known = dossier.wanted, len(self.entries.lines())
        ready = sum(each.readiness is Readiness.READY for each in self._papers)
        self.count.setText(ngettext("{count} paper of {all}", "{count} papers of {all}", ready, all=len(self._papers)))
        self.entries.set_entries([_entry(each) for each in self._papers])
        for at, made in enumerate(self.entries.lines()[known:], known):
            made.clicked.connect(partial(self._choose, at))
        sent_on = dossier.sheet.row.step(dossier.step).done_on
        kept = [each.name for each in dossier.sheet.files if (each.step, each.paper) == (dossier.step, Paper.DOSSIER)]
        self.copy.setText(
            _("“{name}” is kept as it left, among the files.", name=kept[-1])
            if kept
            else _("It has left: there is nothing more to gather.")
        )
        self.copy.setVisible(sent_on is not None)
        for part in (self.count, self.entries):
            part.setVisible(sent_on is None)
        said = _("Dossier sent on {day}", day=formats.date_text(sent_on)) if sent_on else _("Sent on…")
        self.sent_button.setText(said)
        self.sent_button.setEnabled(can_write)

    def _choose(self, at: int, _checked: bool = False) -> None:
        self.chosen.emit(self._papers[at].paper)
