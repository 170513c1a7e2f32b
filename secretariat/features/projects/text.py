"""Word the states, scores, opinions and resolutions of projects."""

from __future__ import annotations

from fractions import Fraction

from secretariat.core.i18n import N_, _, ngettext
from secretariat.core.locale_formatting import NO_BREAK, format_date, format_number
from secretariat.features.projects.rows import OpinionRow, ProjectRow
from secretariat.features.projects.rules import Opinion, ProjectStage, truncate_score

_DECISION_SENTENCES = {
    Opinion.LABELLED: N_(
        "The committee awards the label to the project “{title}”, led by {carrier}, for the call “{call}”."
    ),
    Opinion.RESERVES: N_(
        "The committee awards the label, with reservations, to the project “{title}”, led by {carrier}, for the call "
        "“{call}”."
    ),
    Opinion.ADJOURNED: N_(
        "The committee postpones the project “{title}”, led by {carrier}, submitted for the call “{call}”."
    ),
    Opinion.REFUSED: N_(
        "The committee refuses the label to the project “{title}”, led by {carrier}, for the call “{call}”."
    ),
    None: N_("The committee reviews the project “{title}”, led by {carrier}, for the call “{call}”."),
}
_SENTENCES_WITHOUT_CALL = {
    Opinion.LABELLED: N_("The committee awards the label to the project “{title}”, led by {carrier}."),
    Opinion.RESERVES: N_(
        "The committee awards the label, with reservations, to the project “{title}”, led by {carrier}."
    ),
    Opinion.ADJOURNED: N_("The committee postpones the project “{title}”, led by {carrier}."),
    Opinion.REFUSED: N_("The committee refuses the label to the project “{title}”, led by {carrier}."),
    None: N_("The committee reviews the project “{title}”, led by {carrier}."),
}


def format_score(score: Fraction) -> str:
    """Format a score with two decimals: « 3,60 »."""
    # The locale's separator is the second character of one half, as in « 0,5 ».
    decimal_separator = format_number(truncate_score(Fraction(1, 2)))[1]
    return f"{truncate_score(score):.2f}".replace(".", decimal_separator)


def format_score_out_of_five(score: Fraction) -> str:
    """Format a score with its scale: « 3,60 / 5 »."""
    return f"{format_score(score)}{NO_BREAK}/{NO_BREAK}5"


def get_advice_title(opinion: Opinion | None) -> str:
    """Return the heading of an opinion's advice: « Reserves » or « What to improve »."""
    return _("Reserves") if opinion is Opinion.RESERVES else _("What to improve")


def format_opinion_resolution(project: ProjectRow, opinion: Opinion | None, reasons: str, advice: str) -> str:
    """Build the resolution on a project: a paragraph each for decision, reasons and advice."""
    sentences = _DECISION_SENTENCES if project.call_title else _SENTENCES_WITHOUT_CALL
    paragraphs = [_(sentences[opinion], title=project.title, carrier=project.carrier, call=project.call_title)]
    for title, text in ((_("Reasons"), reasons), (get_advice_title(opinion), advice)):
        if text:
            paragraphs.append(_("{title}: {text}", title=title, text=text))
    return "\n\n".join(paragraphs)


def parse_opinion_resolution(text: str) -> dict[str, str]:
    """Extract ``reasons`` and ``advice`` from a resolution's text; missing parts are empty."""
    titles = {_("Reasons"): "reasons", **{get_advice_title(opinion): "advice" for opinion in (Opinion.RESERVES, None)}}
    sections: dict[str, list[str]] = {"reasons": [], "advice": []}

    lines: list[str] = []  # The lines before the first title belong to no section.
    for line in text.splitlines():
        title, colon, rest = line.partition(":")
        if colon and title.strip() in titles:
            lines = sections[titles[title.strip()]]
            line = rest.strip()
        lines.append(line)
    return {key: "\n".join(section_lines).strip() for key, section_lines in sections.items()}


def get_adopted_parts(opinion: OpinionRow) -> dict[str, str]:
    """Return the non-empty ``reasons`` and ``advice`` of the adopted text; empty before adoption."""
    parts = parse_opinion_resolution(opinion.voted_text) if opinion.is_voted else {}
    return {key: text for key, text in parts.items() if text}


def format_conflict_reason(name: str, is_carrier: bool) -> str:
    """Format the reason for a recusal: a link with the project's carrier or a partner."""
    if is_carrier:
        return _("linked to {name}, the project leader", name=name)
    return _("linked to {name}, a project partner", name=name)


def format_opinion_vote(opinion: OpinionRow) -> str:
    """Format the vote on an opinion (« 3 pour, 2 contre »); empty before the vote."""
    if opinion.figures is None:
        return ""
    tally = opinion.figures.tally
    text = _("{yes} for, {no} against", yes=tally.for_count, no=tally.against_count)
    count = tally.abstention_count
    return ", ".join((text, ngettext("{count} abstention", "{count} abstentions", count))) if count else text


def format_project_state(project: ProjectRow) -> str:
    """Return a short label for a project's current state."""
    stage = project.stage
    opinion = project.current_opinion
    if project.stop is not None:
        return _(project.stop.label)
    if stage is ProjectStage.TO_NOTIFY and opinion is not None and opinion.is_written:
        return _("Opinion queued for sending")
    if stage is ProjectStage.CLOSED and project.follow_ups:
        return _(project.follow_ups[-1].advance.label)
    if project.granted_on is not None:
        return _(Opinion.LABELLED.label)

    shows_opinion = stage in (ProjectStage.READY, ProjectStage.FOLLOWED, ProjectStage.CLOSED)
    if shows_opinion and opinion is not None and opinion.opinion is not None:
        return _(opinion.opinion.label)
    if stage is ProjectStage.REVIEW and not project.reviews:
        return _("Rapporteurs to appoint")
    return _(stage.label)


def format_project_call(project: ProjectRow) -> str:
    """Format the call for projects and its deadline: « Innovation 2027, clôture le 15 juin 2027 »; may be empty."""
    if project.closes_on is None:
        return project.call_title
    return _(
        "{call}, closing on {date}",
        call=project.call_title or _("Call for projects"),
        date=format_date(project.closes_on),
    )


def format_grid_proposal(project: ProjectRow) -> str:
    """Explain the opinion that the scores suggest, or that marks are awaited, with the thresholds."""
    first, second, third = (format_score(Fraction(threshold, 100)) for threshold in project.grid.floors)
    thresholds_text = _(
        "Label from {first}, with reservations from {second}, adjourned from {third}.",
        first=first,
        second=second,
        third=third,
    )

    if project.note is None or project.proposal is None:
        text = _("Each rapporteur scores each criterion from 0 to 5.")
    else:
        text = _(
            "With an average of {note}, the suggested opinion is “{opinion}”. The committee decides.",
            note=format_score_out_of_five(project.note),
            opinion=_(project.proposal.label),
        )
    return f"{text} {thresholds_text}"


def format_recusal(recused: tuple[str, str]) -> str:
    """Format a (name, reason) recusal: « Léa Guérin (lien avec Alizé, porteur du projet) »."""
    name, reason = recused
    return f"{name} ({reason})" if reason else name
