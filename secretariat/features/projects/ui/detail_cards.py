"""Build the cards that show the parts of a project."""

from __future__ import annotations

from collections.abc import Callable
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QGridLayout, QLabel, QWidget

from secretariat.core.i18n import _, ngettext
from secretariat.core.locale_formatting import (
    format_date,
    format_list,
    format_long_date,
    format_money,
    format_percent,
    join_details,
)
from secretariat.core.roles import Permission
from secretariat.features.projects import text as projects_text
from secretariat.features.projects.rows import FollowUpRow, OpinionRow, ProjectRow, ReviewRow
from secretariat.features.projects.rules import UNJUDGED_STAGES, ProjectLeadTimes, ProjectStage, find_disputed_criteria
from secretariat.features.projects.ui import workflow_display
from secretariat.features.projects.ui.workflow_display import ProjectPageAction
from secretariat.ui.design_tokens import LabelRole
from secretariat.ui.widgets.basic_controls import (
    LayoutItem,
    Pill,
    ThemedIcon,
    button,
    column,
    divider_line,
    icon_button,
    label,
    row,
    set_layout_spacing,
    wrap_layout,
)
from secretariat.ui.widgets.elided_label import ElidedLabel
from secretariat.ui.widgets.layout_containers import CardPanel, SectionTitle

ProjectActionHandler = Callable[..., Any]
"""Callback taking a ``ProjectPageAction`` and, optionally, the review or follow-up concerned."""

_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter

_TOP = Qt.AlignmentFlag.AlignTop

_MAX_NAME_LENGTH = 20


def _build_card(
    title: str,
    link: str = "",
    on: Callable[[], Any] | None = None,
    icon: str = "",
    needs: Permission | None = Permission.SECRETARIAT,
) -> tuple[CardPanel, SectionTitle]:
    card = CardPanel(margins=(16, 10, 16, 12), spacing=6)
    heading = SectionTitle(title, link=link, on_link=on, needs=needs, icon=icon, role="sub")
    if heading.link is not None:
        heading.link.setAccessibleDescription(title)
    card.add(heading)
    return card, heading


def _build_titled_label(title: str, text: str, role: LabelRole = "") -> QLabel:
    return label(_("{title}: {text}", title=title, text=text), role, wrap=True)


def _build_icon_row(icon: str, token: str, title: str, detail: str = "") -> QWidget:
    texts = column(label(title, "medium", tone="bad" if token == "bad" else "", wrap=True), spacing=0)
    if detail:
        texts.addWidget(label(detail, "small", wrap=True))
    return wrap_layout(row((ThemedIcon(icon, token), _TOP), (texts, 1), spacing=10, margins=(0, 2, 0, 0)))


def build_application_card(project: ProjectRow, currency: str, on_action: ProjectActionHandler) -> CardPanel:
    """Build the card with a project's summary, carrier, partners and budget."""
    card, _heading = _build_card(_("The project"), _("Edit"), partial(on_action, ProjectPageAction.EDIT), "edit")
    if project.stop is not None and project.stopped_on is not None:
        card.add(
            _build_icon_row(
                "x", "text2", f"{_(project.stop.label)} · {format_date(project.stopped_on)}", project.stop_reason
            )
        )
    if project.summary:
        card.add(label(project.summary, wrap=True))

    partners = _("with {names}", names=format_list(project.partners)) if project.partners else ""
    card.add(_build_icon_row("building", "text2", project.carrier, partners))
    if project.budget or project.asked:
        card.add(_build_budget_row(project.budget, project.asked, currency))
    return card


def _build_budget_row(budget: Decimal | None, asked: Decimal | None, currency: str) -> QWidget:
    requested_text = _("{amount} of aid requested", amount=format_money(asked, currency)) if asked else ""
    if budget is None:
        return _build_icon_row("euro", "text2", requested_text)

    detail = f"{requested_text} · {format_percent(asked / budget)}" if asked else ""
    return _build_icon_row("euro", "text2", _("Budget of {amount}", amount=format_money(budget, currency)), detail)


def build_scores_card(project: ProjectRow, on_action: ProjectActionHandler) -> CardPanel:
    """Build the card comparing the reviewers' marks; a reviewer's name opens the marks form."""
    is_open = project.stage in UNJUDGED_STAGES
    card, heading = _build_card(
        _("Scoring grid"),
        _("Rapporteurs") if is_open else "",
        partial(on_action, ProjectPageAction.RAPPORTEURS),
        "people",
    )
    if project.proposal is not None:
        text, tone, sign = workflow_display.get_opinion_pill(project.proposal)
        heading.insert(Pill(_("Suggested: {opinion}", opinion=text.lower()), tone, sign, small=True))

    table = _build_marks_table(project, on_action if is_open else None)
    card.add(table, label(projects_text.format_grid_proposal(project), "small", wrap=True))
    for review in project.reviews:
        if review.comment:
            card.add(_build_titled_label(review.name, review.comment, "small"))
    return card


def _build_marks_table(project: ProjectRow, on_action: ProjectActionHandler | None) -> QGridLayout:
    """Lay out a header, a row per criterion and the scores. Each reviewer has a column after the name and weight."""
    grid = project.grid
    disputed_indexes = find_disputed_criteria(project.mark_sets)
    divider_row = len(grid.criteria) + 1
    score_row = divider_row + 1

    table = QGridLayout()
    set_layout_spacing(table, spacing=3)
    table.setHorizontalSpacing(16)
    table.setColumnStretch(0, 1)
    table.addWidget(label(_("Criterion"), "small"), 0, 0)
    table.addWidget(label(_("Weight"), "small"), 0, 1, _RIGHT)

    for rank, (name, weight) in enumerate(grid.criteria):
        widgets: list[QWidget] = [ElidedLabel(name)]
        if rank in disputed_indexes:
            widgets.append(Pill(_("To discuss"), "warn", "act", small=True))
        table.addLayout(row(*widgets, None), rank + 1, 0)
        table.addWidget(label(str(weight), "muted"), rank + 1, 1, _RIGHT)
    table.addWidget(divider_line(), divider_row, 0, 1, 2 + len(project.reviews))
    table.addWidget(label(_("Score out of 5"), "strong"), score_row, 0)

    for column_index, review in enumerate(project.reviews, start=2):
        table.addWidget(_build_reviewer_header(review, on_action), 0, column_index, _RIGHT)
        for rank, (name, _weight) in enumerate(grid.criteria):
            mark = label(str(review.marks[rank]), "medium") if review.marks else label("—", "muted")
            mark.setAccessibleDescription(f"{name}, {review.name}")
            table.addWidget(mark, rank + 1, column_index, _RIGHT)
        score = projects_text.format_score(grid.compute_score(review.marks)) if review.marks else "—"
        table.addWidget(label(score, "strong"), score_row, column_index, _RIGHT)
    return table


def _build_reviewer_header(review: ReviewRow, on_action: ProjectActionHandler | None) -> QWidget:
    name = review.name if len(review.name) <= _MAX_NAME_LENGTH else f"{review.name[: _MAX_NAME_LENGTH - 1]}…"
    if on_action is None:
        return label(name, "small")
    return button(
        name,
        "link",
        compact=True,
        on=partial(on_action, ProjectPageAction.MARKS, review),
        tip=_(ProjectPageAction.MARKS.value),
        needs=Permission.SECRETARIAT,
    )


def build_opinion_card(project: ProjectRow, opinion: OpinionRow, on_action: ProjectActionHandler) -> CardPanel:
    """Build the card with an opinion's decision, reasons, advice, vote and notification."""
    is_final = opinion.is_given and opinion.is_written
    is_open = opinion == project.current_opinion and project.stop is None and not is_final
    title = _("Opinion of {date}", date=format_date(opinion.given_on))
    card, heading = _build_card(
        title, _("Edit") if is_open else "", partial(on_action, ProjectPageAction.OPINION), "edit"
    )
    heading.insert(Pill(*workflow_display.get_opinion_vote_pill(opinion), small=True))

    if opinion.is_amended or (opinion.is_voted and opinion.opinion is None):
        message = _("The resolution was written during the meeting. Choose the matching opinion.")
        card.add(_build_icon_row("alert", "warn", message, opinion.voted_text))
    elif not opinion.is_given and opinion.opinion is not None:
        card.add(_build_titled_label(_("Put to the vote"), _(opinion.opinion.label).lower()))

    if opinion.reasons:
        card.add(_build_titled_label(_("Reasons"), opinion.reasons))
    elif is_open:
        card.add(label(_("The reasons are still to be written."), "small", wrap=True))
    if opinion.advice:
        card.add(_build_titled_label(projects_text.get_advice_title(opinion.opinion), opinion.advice))

    facts = (
        projects_text.format_opinion_vote(opinion),
        _("Attestation {number}", number=opinion.number) if opinion.number else "",
        _("notified on {date}", date=format_date(opinion.notified_on)) if opinion.notified_on else "",
    )
    if any(facts):
        card.add(label(join_details(*facts), "small", wrap=True))
    return card


def build_follow_up_card(
    project: ProjectRow, currency: str, on_action: ProjectActionHandler, remove: Callable[[FollowUpRow], Any]
) -> CardPanel:
    """Build the card with a project's funding and yearly progress reports, newest first."""
    is_open = project.stop is None
    card, _heading = _build_card(
        _("Follow-up"), _("Add") if is_open else "", partial(on_action, ProjectPageAction.NEWS), "plus"
    )
    if project.aid is not None and project.aid_on is not None:
        card.add(
            _build_icon_row(
                "euro",
                "ok",
                _("Aid of {amount}", amount=format_money(project.aid, currency)),
                _("notified by the funder on {date}", date=format_date(project.aid_on)),
            )
        )

    for news in reversed(project.follow_ups):
        jobs = ngettext("{count} job created", "{count} jobs created", news.jobs) if news.jobs else ""
        title = join_details(format_date(news.noted_on), _(news.advance.label), jobs)
        items: list[LayoutItem] = [(_build_icon_row("note", "text2", title, news.text), 1)]
        if is_open:
            edit = partial(on_action, ProjectPageAction.NEWS, news)
            edit_button = icon_button("edit", _("Edit"), on=edit, compact=True, needs=Permission.SECRETARIAT)
            remove_button = icon_button(
                "trash", _("Remove"), on=partial(remove, news), compact=True, needs=Permission.SECRETARIAT
            )
            items += [(edit_button, _TOP), (remove_button, _TOP)]
        card.add(row(*items, spacing=0))

    if project.follow_up_on is not None:
        message = _("Next update due by {date}.", date=format_date(project.follow_up_on))
        if project.asked_on is not None:
            message = " ".join((message, _("Update requested on {date}.", date=format_date(project.asked_on))))
        elif project.has_news_request:
            message = " ".join((message, _("The request is queued for sending.")))
        card.add(label(message, "small", wrap=True))
    return card


def build_project_deadlines_card(project: ProjectRow, delays: ProjectLeadTimes, today: date) -> CardPanel:
    """Build the card showing each deadline and whether it was met, with an optional explanation."""
    assert project.days is not None
    assert project.closes_on is not None
    explanation = label(
        _(
            "The committee meets {committee} days before the closing date. Scores are due {marks} days before the "
            "meeting, and the complete application {file} days before it. A deadline on a non-working day moves to "
            "the previous working day.",
            committee=delays.committee_days,
            marks=delays.review_days,
            file=delays.file_days,
        ),
        "small",
        wrap=True,
    )

    def toggle() -> None:
        explanation.setVisible(explanation.isHidden())
        assert heading.link is not None
        heading.link.setText(_("Show the calculation") if explanation.isHidden() else _("Hide the calculation"))

    card, heading = _build_card(_("Project deadlines"), _("Show the calculation"), toggle)
    days = project.days
    submitted = project.current_opinion if project.stage is not ProjectStage.READY else None
    is_voted = submitted is not None and submitted.is_voted
    is_over = is_voted or project.stop is not None
    meeting_note = ""
    if submitted is not None and submitted.given_on != days.committee_on:
        meeting_note = _("meeting on {date}", date=format_long_date(submitted.given_on))

    def add_deadline(title: str, day: date, *, is_met: bool, note: str = "") -> None:
        detail = join_details(format_long_date(day), note)
        if is_met:
            card.add(_build_icon_row("checkcircle", "ok", title, detail))
        elif day < today and not is_over:
            card.add(_build_icon_row("alert", "bad", title, detail))
        else:
            card.add(_build_icon_row("clock", "text2", title, detail))

    add_deadline(_("Complete file"), days.file_on, is_met=project.admitted_on is not None)
    add_deadline(_("Rapporteurs' scores"), days.review_on, is_met=project.note is not None)
    add_deadline(_("Committee, at the latest"), days.committee_on, is_met=is_voted, note=meeting_note)

    card.add(
        _build_icon_row("calendar", "text2", _("Call closing date"), format_long_date(project.closes_on)),
        explanation,
    )
    explanation.hide()
    return card


def build_committee_card(opinion: OpinionRow, on_action: ProjectActionHandler) -> CardPanel:
    """Build the card with the meeting, its quorum for this item and the recused members."""
    card, _heading = _build_card(
        _("The committee"),
        _(ProjectPageAction.MEETING.value),
        partial(on_action, ProjectPageAction.MEETING),
        needs=None,
    )
    card.add(_build_icon_row("meeting", "text2", opinion.meeting, format_long_date(opinion.given_on)))

    quorum = opinion.figures.quorum if opinion.figures is not None else None
    if quorum is not None and quorum.threshold is not None:
        message = _(
            "{counted} of {base} on this item, {threshold} required",
            counted=quorum.counted,
            base=quorum.base,
            threshold=quorum.threshold,
        )
        look = ("checkcircle", "ok") if quorum.counted >= quorum.threshold else ("alert", "bad")
        card.add(_build_icon_row(*look, _("Quorum"), message))

    for name, reason in opinion.recused:
        card.add(_build_icon_row("door", "text2", _("{name} is recused", name=name), reason))

    if opinion.is_awaited:
        message = _(
            "Members linked to the project leader or a partner are recused automatically. Record a competitor’s "
            "recusal during the meeting."
        )
        card.add(label(message, "small", wrap=True))
    return card
