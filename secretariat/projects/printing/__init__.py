"""The papers of a project: its attestation, its grid, and what the committee undertakes."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import date

from secretariat.association.printing import letterhead
from secretariat.association.rows import Stationery
from secretariat.base.formats import date_text, enumeration, money
from secretariat.base.i18n import _
from secretariat.bodies.rows import MandateRow
from secretariat.documents.label_attestation import Attestation
from secretariat.documents.signatures import Signatory
from secretariat.documents.summary import Part, Summary
from secretariat.documents.tables import Align, Column
from secretariat.projects import phrases
from secretariat.projects.rows import ProjectRow
from secretariat.projects.rules import RAPPORTEURS, Opinion
from secretariat.projects.rules.grid import disputed


def attestation(paper: Stationery, project: ProjectRow) -> Attestation:
    """Of a numbered label; neither the grid nor the reasons stand on it."""
    label, association = project.label, paper.association
    assert label is not None
    assert label.opinion is not None
    facts = (
        (_("Project"), project.title),
        (_("Carrier"), project.carrier),
        (_("Partners"), enumeration(project.partners)),
        (_("Call for projects"), phrases.call_text(project)),
        (_("Examined by"), _("{body}, sitting of {date}", body=label.body, date=date_text(label.given_on))),
        (_("Opinion"), _(label.opinion.label)),
    )
    terms = [
        _("The label is the support of the network for this call only: another submission needs another examination."),
        _(
            "The carrier may name the label and show the logo of the association in the papers of this project, as long"
            " as the label is not withdrawn."
        ),
    ]
    if label.opinion is Opinion.RESERVES:
        terms.insert(0, _("The reserves of the committee were notified to the carrier."))
    return Attestation(
        letterhead=letterhead(association, paper.logo),
        title=_("Attestation of the label"),
        number=_("No. {number}", number=label.number),
        statement=_(
            "The association {name} attests that it has given its label to this project.", name=association.name
        ),
        facts=tuple(each for each in facts if each[1]),
        terms=tuple(terms),
        place_and_date=_("{city}, {date}", city=association.city, date=date_text(label.issued_on or paper.on)),
        signatories=tuple(
            Signatory(role=each.title, name=each.name, image=each.signature)
            for each in paper.signatories
            if each.is_default
        ),
    )


def grid_paper(paper: Stationery, project: ProjectRow) -> Summary:
    """What the committee has before it."""
    grid, currency = project.grid, paper.association.currency
    names = [each.name for each in project.reviews] or [_("Rapporteur")] * RAPPORTEURS
    sheets = [each.marks for each in project.reviews] or [()] * RAPPORTEURS
    apart = disputed(project.sheets)
    rows = [
        (
            name,
            str(weight),
            *(str(marks[rank]) if marks else "" for marks in sheets),
            _("To talk over") if rank in apart else "",
        )
        for rank, (name, weight) in enumerate(grid.criteria)
    ]
    weights = str(sum(weight for _name, weight in grid.criteria))
    notes = (phrases.note_text(grid.note(each)) if each else "" for each in sheets)
    rows.append((_("Note out of 5"), weights, *notes, ""))
    columns = (
        Column(title=_("Criterion"), width=3),
        Column(title=_("Weight"), align=Align.RIGHT),
        *(Column(title=name, width=2, align=Align.RIGHT) for name in names),
        Column(title="", width=1.6),
    )
    facts = [(_("Partners"), enumeration(project.partners))]
    facts += [
        (title, money(each, currency))
        for title, each in ((_("Budget"), project.budget), (_("Aid asked"), project.asked))
        if each
    ]
    told = (*(_("{title}: {text}", title=title, text=text) for title, text in facts if text), project.summary)
    current = project.current
    parts = (
        Part(title=_("The project"), texts=tuple(filter(None, told))),
        Part(title=_("The grid"), columns=columns, rows=rows, leads=(phrases.proposal_text(project),)),
        *(Part(title=each.name, texts=(each.comment,)) for each in project.reviews if each.comment),
        Part(title=_("Who steps aside"), texts=tuple(map(phrases.aside_text, current.recused if current else ()))),
    )
    return Summary(
        letterhead=letterhead(paper.association, paper.logo),
        title=_("Project “{title}”", title=project.title),
        notes=(f"{project.carrier} · {phrases.call_text(project)}", _("Confidential: for the committee only.")),
        parts=parts,
    )


def undertaking(
    paper: Stationery, meeting: str, held_on: date, projects: Sequence[ProjectRow], seats: Sequence[MandateRow]
) -> Summary:
    """The projects of a meeting, and a line to sign for each who sits."""
    said = _(
        "By signing, each member undertakes to keep secret the files, the marks and the debates of this meeting, to"
        " use them for nothing else, and to step aside for a project of which he is a carrier, a partner or a direct"
        " competitor."
    )
    return Summary(
        letterhead=letterhead(paper.association, paper.logo),
        title=_("Undertaking of confidentiality"),
        notes=(_("{meeting} of {date}", meeting=meeting, date=date_text(held_on)), said),
        parts=(
            Part(
                title=_("Projects"),
                columns=(Column(title=_("Project")), Column(title=_("Carrier")), Column(title=_("Partners"))),
                rows=[(each.title, each.carrier, ", ".join(each.partners)) for each in projects],
            ),
            Part(
                title=_("Signatures"),
                columns=(Column(title=_("Name")), Column(title=_("Organisation")), Column(title=_("Signature"))),
                rows=[(each.person, each.organisation, "\u00a0\n\u00a0") for each in seats],
            ),
        ),
    )
