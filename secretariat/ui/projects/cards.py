"""The cards of a project: what it is, its grid, its opinions, its news, its days, who steps aside."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from functools import partial
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.base.formats import date_text, enumeration, long_date, money, percent
from secretariat.base.i18n import _, ngettext
from secretariat.projects import phrases
from secretariat.projects.rows import FollowUpRow, OpinionRow, ProjectRow, ReviewRow
from secretariat.projects.rules import Delays, Stage
from secretariat.projects.rules.grid import disputed
from secretariat.ui.projects import words
from secretariat.ui.projects.words import Ask
from secretariat.ui.widgets.basics import Picture, Pill, boxed, button, column, icon_button, label, line, row, spaced
from secretariat.ui.widgets.elided import ElidedLabel
from secretariat.ui.widgets.panels import Card, SectionTitle

Asking = Callable[..., Any]
"""Is given an :class:`Ask`, and the rapporteur or the news that are meant."""
_RIGHT, _TOP = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter, Qt.AlignmentFlag.AlignTop


def _card(title: str, link: str = "", on: Callable[[], Any] | None = None, icon: str = "") -> tuple[Card, SectionTitle]:
    card, heading = (
        Card(margins=(16, 10, 16, 12), spacing=6),
        SectionTitle(title, link=link, on_link=on, icon=icon, role="sub"),
    )
    if heading.link is not None:
        heading.link.setAccessibleDescription(title)
    card.add(heading)
    return card, heading


def _said(title: str, text: str, role: str = "") -> QLabel:
    return label(_("{title}: {text}", title=title, text=text), role, wrap=True)


def _fact(icon: str, token: str, title: str, detail: str = "") -> QWidget:
    texts = column(label(title, "medium", tone="bad" if token == "bad" else "", wrap=True), spacing=0)
    if detail:
        texts.addWidget(label(detail, "small", wrap=True))
    return boxed(row((Picture(icon, token), _TOP), (texts, 1), spacing=10, margins=(0, 2, 0, 0)))


def file_card(project: ProjectRow, currency: str, ask: Asking) -> Card:
    """What the carrier sent."""
    card, _heading = _card(_("The project"), _("Edit"), partial(ask, Ask.EDIT), "edit")
    if project.stop is not None and project.stopped_on is not None:
        card.add(_fact("x", "text2", f"{_(project.stop.label)} · {date_text(project.stopped_on)}", project.stop_reason))
    if project.summary:
        card.add(label(project.summary, wrap=True))
    partners = _("with {names}", names=enumeration(project.partners)) if project.partners else ""
    card.add(_fact("building", "text2", project.carrier, partners))
    if project.budget or project.asked:
        asked = _("{amount} asked", amount=money(project.asked, currency)) if project.asked else ""
        if project.budget is None:
            card.add(_fact("euro", "text2", asked))
        else:
            share = f"{asked} · {percent(project.asked / project.budget)}" if project.asked else ""
            card.add(_fact("euro", "text2", _("Budget of {amount}", amount=money(project.budget, currency)), share))
    return card


def grid_card(project: ProjectRow, ask: Asking) -> Card:
    """The marks side by side; the name of a rapporteur opens his."""
    is_open = project.stage in (Stage.REVIEW, Stage.READY, Stage.SCHEDULED)
    card, heading = _card(_("The grid"), _("Rapporteurs") if is_open else "", partial(ask, Ask.RAPPORTEURS), "people")
    if project.proposal is not None:
        text, tone, sign = words.opinion_look(project.proposal)
        heading.insert(Pill(_("Proposes: {opinion}", opinion=text.lower()), tone, sign, small=True))
    table, grid, apart = QGridLayout(), project.grid, disputed(project.sheets)
    spaced(table, spacing=3)
    table.setHorizontalSpacing(16)
    table.setColumnStretch(0, 1)
    table.addWidget(label(_("Criterion"), "small"), 0, 0)
    table.addWidget(label(_("Weight"), "small"), 0, 1, _RIGHT)
    last = len(grid.criteria) + 2
    for rank, (name, weight) in enumerate(grid.criteria):
        flag = (Pill(_("To talk over"), "warn", "act", small=True),) if rank in apart else ()
        table.addLayout(row(ElidedLabel(name), *flag, None), rank + 1, 0)
        table.addWidget(label(str(weight), "muted"), rank + 1, 1, _RIGHT)
    table.addWidget(line(), last - 1, 0, 1, 2 + len(project.reviews))
    table.addWidget(label(_("Note out of 5"), "strong"), last, 0)
    for at, review in enumerate(project.reviews, start=2):
        table.addWidget(_rapporteur(review, ask if is_open else None), 0, at, _RIGHT)
        for rank, (name, _weight) in enumerate(grid.criteria):
            mark = label(str(review.marks[rank]) if review.marks else "—", "medium" if review.marks else "muted")
            mark.setAccessibleDescription(f"{name}, {review.name}")
            table.addWidget(mark, rank + 1, at, _RIGHT)
        table.addWidget(
            label(phrases.note_text(grid.note(review.marks)) if review.marks else "—", "strong"), last, at, _RIGHT
        )
    card.add(table, label(phrases.proposal_text(project), "small", wrap=True))
    card.add(*(_said(each.name, each.comment, "small") for each in project.reviews if each.comment))
    return card


def _rapporteur(review: ReviewRow, ask: Asking | None) -> QWidget:
    name = review.name if len(review.name) <= 20 else f"{review.name[:19]}…"
    if ask is None:
        return label(name, "small")
    return button(name, "link", compact=True, on=partial(ask, Ask.MARKS, review), tip=_(Ask.MARKS.value))


def opinion_card(project: ProjectRow, opinion: OpinionRow, ask: Asking) -> Card:
    """The decision, the reasons, what to improve; then the vote and what left."""
    is_open = opinion == project.current and project.stop is None and not (opinion.is_given and opinion.is_written)
    title = _("Opinion of {date}", date=date_text(opinion.given_on))
    card, heading = _card(title, _("Edit") if is_open else "", partial(ask, Ask.OPINION), "edit")
    heading.insert(Pill(*words.vote_look(opinion), small=True))
    if opinion.is_amended or (opinion.is_voted and opinion.opinion is None):
        said = _("The resolution was worded in the meeting: say which opinion it gives.")
        card.add(_fact("alert", "warn", said, opinion.voted_text))
    elif not opinion.is_given and opinion.opinion is not None:
        card.add(_said(_("Put to the vote"), _(opinion.opinion.label).lower()))
    if opinion.reasons:
        card.add(_said(_("Reasons"), opinion.reasons))
    elif is_open:
        card.add(label(_("The reasons are still to be written."), "small", wrap=True))
    if opinion.advice:
        card.add(_said(phrases.advice_title(opinion.opinion), opinion.advice))
    facts = (
        phrases.vote_text(opinion),
        _("Attestation {number}", number=opinion.number) if opinion.number else "",
        _("notified on {date}", date=date_text(opinion.notified_on)) if opinion.notified_on else "",
    )
    if any(facts):
        card.add(label(" · ".join(filter(None, facts)), "small", wrap=True))
    return card


def news_card(project: ProjectRow, currency: str, ask: Asking, remove: Callable[[FollowUpRow], Any]) -> Card:
    """The yearly follow-up, the latest first."""
    is_open = project.stop is None
    card, _heading = _card(_("Follow-up"), _("Add") if is_open else "", partial(ask, Ask.NEWS), "plus")
    if project.aid is not None and project.aid_on is not None:
        card.add(
            _fact(
                "euro",
                "ok",
                _("Aid of {amount}", amount=money(project.aid, currency)),
                _("notified by the funder on {date}", date=date_text(project.aid_on)),
            )
        )
    for news in reversed(project.follow_ups):
        jobs = ngettext("{count} job created", "{count} jobs created", news.jobs) if news.jobs else ""
        title = " · ".join(filter(None, (date_text(news.noted_on), _(news.advance.label), jobs)))
        tools = (
            (icon_button("edit", _("Edit"), on=partial(ask, Ask.NEWS, news), compact=True), _TOP),
            (icon_button("trash", _("Remove"), on=partial(remove, news), compact=True), _TOP),
        )
        card.add(row((_fact("note", "text2", title, news.text), 1), *(tools if is_open else ()), spacing=0))
    if project.follow_up_on is not None:
        said = _("Next news by {date}.", date=date_text(project.follow_up_on))
        if project.asked_on is not None:
            said = " ".join((said, _("Asked for on {date}.", date=date_text(project.asked_on))))
        elif project.is_asked:
            said = " ".join((said, _("The request is still to leave.")))
        card.add(label(said, "small", wrap=True))
    return card


def days_card(project: ProjectRow, delays: Delays, today: date) -> Card:
    """Each day counted back from the closing, met or not, with the computation on demand."""
    steps = label(
        _(
            "The committee sits {committee} days before the closing. The marks are due {marks} days "
            "before the committee,"
            " the complete file {file} days before it. A day that is not worked gives way to the one before.",
            committee=delays.committee_days,
            marks=delays.review_days,
            file=delays.file_days,
        ),
        "small",
        wrap=True,
    )

    def toggle() -> None:
        steps.setVisible(steps.isHidden())
        assert heading.link is not None
        heading.link.setText(_("Show the computation") if steps.isHidden() else _("Hide the computation"))

    card, heading = _card(_("Days to keep"), _("Show the computation"), toggle)
    days, current = project.days, project.current if project.stage is not Stage.READY else None
    is_voted = current is not None and current.is_voted
    is_over = is_voted or project.stop is not None
    sits = ""
    if current is not None and current.given_on != days.committee_on:
        sits = _("it sits on {date}", date=long_date(current.given_on))
    for title, day, is_met, more in (
        (_("Complete file"), days.file_on, project.admitted_on is not None, ""),
        (_("Marks of the rapporteurs"), days.review_on, project.note is not None, ""),
        (_("Committee, at the latest"), days.committee_on, is_voted, sits),
    ):
        look = ("checkcircle", "ok") if is_met else ("alert", "bad") if day < today and not is_over else None
        card.add(_fact(*(look or ("clock", "text2")), title, " · ".join(filter(None, (long_date(day), more)))))
    card.add(_fact("calendar", "text2", _("Closing day of the call"), long_date(project.closes_on)), steps)
    steps.hide()
    return card


def committee_card(opinion: OpinionRow, ask: Asking) -> Card:
    """The meeting, its quorum on this item, and who steps aside."""
    card, _heading = _card(_("The committee"), _(Ask.MEETING.value), partial(ask, Ask.MEETING))
    card.add(_fact("meeting", "text2", opinion.meeting, long_date(opinion.given_on)))
    if opinion.figures is not None and (quorum := opinion.figures.quorum).threshold is not None:
        said = _(
            "{counted} of {base} on this item, {threshold} required",
            counted=quorum.counted,
            base=quorum.base,
            threshold=quorum.threshold,
        )
        look = ("checkcircle", "ok") if quorum.counted >= quorum.threshold else ("alert", "bad")
        card.add(_fact(*look, _("Quorum"), said))
    card.add(*(_fact("door", "text2", _("{name} steps aside", name=name), reason) for name, reason in opinion.recused))
    if opinion.is_awaited:
        said = _("Who belongs to the carrier or to a partner steps aside by itself. Name a competitor in the sitting.")
        card.add(label(said, "small", wrap=True))
    return card
