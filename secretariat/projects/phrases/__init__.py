"""What is said of a project: in the resolution, on its page, in its papers."""

from __future__ import annotations

from fractions import Fraction

from secretariat.base.formats import NO_BREAK, date_text, number
from secretariat.base.i18n import N_, _, ngettext
from secretariat.projects.rows import OpinionRow, ProjectRow
from secretariat.projects.rules import Opinion, Stage
from secretariat.projects.rules.grid import hundredths

_RESOLVED = {
    Opinion.LABELLED: N_("The committee labels the project “{title}”, carried by {carrier}, for the call “{call}”."),
    Opinion.RESERVES: N_(
        "The committee labels with reserves the project “{title}”, carried by {carrier}, for the call “{call}”."
    ),
    Opinion.ADJOURNED: N_(
        "The committee adjourns the project “{title}”, carried by {carrier}, presented for the call “{call}”."
    ),
    Opinion.REFUSED: N_(
        "The committee refuses the label to the project “{title}”, carried by {carrier}, for the call “{call}”."
    ),
    None: N_("The committee examines the project “{title}”, carried by {carrier}, for the call “{call}”."),
}


def note_text(note: Fraction) -> str:
    """« 3,60 »: always two decimals."""
    cut = hundredths(note)
    mark = number(hundredths(Fraction(1, 2)))[1]
    return f"{cut:.2f}".replace(".", mark)


def out_of_five(note: Fraction) -> str:
    """« 3,60 / 5 »."""
    return f"{note_text(note)}{NO_BREAK}/{NO_BREAK}5"


def advice_title(opinion: Opinion | None) -> str:
    """What the last part of an opinion is called."""
    return _("Reserves") if opinion is Opinion.RESERVES else _("What to improve")


def resolution_text(project: ProjectRow, opinion: Opinion | None, reasons: str, advice: str) -> str:
    """The decision, then the reasons, then what to improve; a paragraph each."""
    said = [_(_RESOLVED[opinion], title=project.title, carrier=project.carrier, call=project.call_title)]
    for title, text in ((_("Reasons"), reasons), (advice_title(opinion), advice)):
        if text:
            said.append(_("{title}: {text}", title=title, text=text))
    return "\n\n".join(said)


def voted_parts(text: str) -> dict[str, str]:
    """The ``reasons`` and the ``advice`` of a resolution as it reads after an amendment; empty where it has none."""
    titles = {_("Reasons"): "reasons", **{advice_title(each): "advice" for each in (Opinion.RESERVES, None)}}
    found: dict[str, list[str]] = {"reasons": [], "advice": []}
    lines: list[str] = []
    for line in text.splitlines():
        title, colon, rest = line.partition(":")
        if colon and title.strip() in titles:
            lines, line = found[titles[title.strip()]], rest.strip()
        lines.append(line)
    return {key: "\n".join(said).strip() for key, said in found.items()}


def settled_parts(opinion: OpinionRow) -> dict[str, str]:
    """Those of its ``reasons`` and its ``advice`` that the committee adopted in so many words."""
    parts = voted_parts(opinion.voted_text) if opinion.is_voted else {}
    return {key: text for key, text in parts.items() if text}


def tie_text(name: str, carries: bool) -> str:
    """Why somebody steps aside."""
    if carries:
        return _("tie with {name}, carrier of the project", name=name)
    return _("tie with {name}, partner of the project", name=name)


def vote_text(opinion: OpinionRow) -> str:
    """« 3 pour, 2 contre, 0 abstention »; empty before the vote."""
    if opinion.figures is None:
        return ""
    tally = opinion.figures.tally
    said = _("{yes} for, {no} against", yes=tally.for_count, no=tally.against_count)
    count = tally.abstention_count
    return ", ".join((said, ngettext("{count} abstention", "{count} abstentions", count))) if count else said


def state_text(project: ProjectRow) -> str:
    """Where a project stands, in two or three words."""
    stage, current = project.stage, project.current
    if project.stop is not None:
        return _(project.stop.label)
    if stage is Stage.TO_NOTIFY and current is not None and current.is_written:
        return _("Opinion still to leave")
    if stage is Stage.CLOSED and project.follow_ups:
        return _(project.follow_ups[-1].advance.label)
    if stage in (Stage.READY, Stage.FOLLOWED, Stage.CLOSED) and current is not None and current.opinion is not None:
        return _(current.opinion.label)
    return _("Rapporteurs to name") if stage is Stage.REVIEW and not project.reviews else _(stage.label)


def call_text(project: ProjectRow) -> str:
    """« Innovation 2027, clôture le 15 juin 2027 »."""
    return _("{call}, closing on {date}", call=project.call_title, date=date_text(project.closes_on))


def proposal_text(project: ProjectRow) -> str:
    """What the grid proposes and by which floors; what is still missing for it."""
    first, second, third = (note_text(Fraction(each, 100)) for each in project.grid.floors)
    floors = _(
        "Label from {first}, with reserves from {second}, adjourned from {third}.",
        first=first,
        second=second,
        third=third,
    )
    if project.note is None or project.proposal is None:
        said = _("Each rapporteur marks each criterion from 0 to 5.")
    else:
        said = _(
            "Mean {note}: the grid proposes “{opinion}”, the committee decides.",
            note=out_of_five(project.note),
            opinion=_(project.proposal.label),
        )
    return f"{said} {floors}"


def aside_text(recused: tuple[str, str]) -> str:
    """« Léa Guérin (lien avec Alizé, porteur du projet) »."""
    name, reason = recused
    return f"{name} ({reason})" if reason else name
