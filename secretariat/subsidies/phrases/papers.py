"""What is left to do about the papers of a dossier, in words."""

from __future__ import annotations

from dataclasses import replace

from secretariat.base.i18n import N_, _, pgettext
from secretariat.subsidies.phrases import Caution, faults
from secretariat.subsidies.rows.papers import Dossier, PaperRow
from secretariat.subsidies.rules.papers import Readiness

_LEFT = {
    Readiness.TO_READ: N_("To read over"),
    Readiness.TO_SIGN: N_("To sign"),
    Readiness.MISSING: N_("To supply"),
    Readiness.TO_FREEZE: N_("Report to freeze"),
}


def readiness_text(paper: PaperRow) -> str:
    """« Prêt », « 7 à compléter », « À fournir »."""
    match paper.readiness:
        case Readiness.READY:
            return pgettext("paper of a dossier", "Ready")
        case Readiness.AWAITED:
            return pgettext("paper of a dossier", "Awaited")
        case Readiness.TO_COMPLETE:
            return _("{count} to complete", count=len(paper.lacks))
    return _(_LEFT[paper.readiness])


def printed_faults(dossier: Dossier) -> list[Caution]:
    """What is wrong in the figures as its papers print them: an account rests on what was paid, whatever the day."""
    return list(faults(replace(dossier.sheet, printed_for=dossier.step)))


def fault_line(fault: Caution) -> str:
    """The same for the list of what is still to supply."""
    return _("To check: {what} ({why})", what=fault.text, why="\u202f; ".join(fault.detail.splitlines()).rstrip("."))


def left_line(paper: PaperRow) -> str:
    """One line of the list of what is still to supply."""
    return _(
        "{title}: {state} ({why})",
        title=paper.title,
        state=readiness_text(paper).lower(),
        why="\u202f; ".join(paper.lacks) or paper.detail,
    )
