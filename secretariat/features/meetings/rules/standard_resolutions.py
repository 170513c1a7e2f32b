"""Provide the standard resolution text of each agenda subject."""

from __future__ import annotations

from collections.abc import Iterable

from secretariat.core.i18n import N_, _, document_language
from secretariat.core.text_normalization import capitalise_first
from secretariat.features.association.rules import ASSEMBLIES, MeetingKind
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject
from secretariat.features.meetings.rules.agenda_titles import names_both_reports
from secretariat.features.meetings.rules.committee_names import format_committee, is_committee_phrase

# These texts contain no figure or year, so they are correct without editing. Each starts with its ``body``.
_TEXTS = {
    AgendaSubject.MINUTES: N_("{body} approves the minutes that are submitted to it."),
    AgendaSubject.REPORT: N_("{body}, having heard the president’s report, approves it."),
    AgendaSubject.ACTIVITY: N_("{body}, having heard the activity report of the past year, approves it."),
    AgendaSubject.ACCOUNTS: N_("{body} approves the accounts of the past year as they were presented to it."),
    AgendaSubject.DISCHARGE: N_("{body} discharges the directors for their management of the past year."),
    AgendaSubject.RESULT: N_("{body} decides to allocate the result of the past year as it is proposed to it."),
    AgendaSubject.BUDGET: N_("{body} adopts the provisional budget as it was presented to it."),
    AgendaSubject.DUES: N_("{body} sets the dues at the amounts that were presented to it."),
    AgendaSubject.ADMISSIONS: N_("{body} admits the candidates whose application was presented to it."),
    AgendaSubject.RATIFICATION: N_("{body} ratifies this co-option."),
    AgendaSubject.BY_LAWS: N_("{body} adopts the internal rules in the wording that was presented to it."),
    AgendaSubject.STATUTES: N_("{body} adopts the amended statutes in the wording that was presented to it."),
    AgendaSubject.FORMALITIES: N_(
        "{body} gives all powers to the bearer of a copy or an extract of the minutes to carry out the formalities."
    ),
}

_BOTH_REPORTS_TEXT = N_("{body}, having heard the president’s and activity report, approves it.")

_ASSEMBLY = N_("The general assembly")


@document_language()
def get_standard_resolution_text(
    subject: AgendaSubject, kind: MeetingKind, title: str = "", *, committee: str = ""
) -> str:
    """Return the usual resolution text for a subject and kind of meeting; empty if there is none.

    A dissolution has none, because it must name a liquidator and the recipient of the assets.
    """
    body = _(_ASSEMBLY) if kind in ASSEMBLIES else capitalise_first(format_committee(kind, committee))
    if subject in (AgendaSubject.REPORT, AgendaSubject.ACTIVITY) and names_both_reports(title):
        return _(_BOTH_REPORTS_TEXT, body=body)
    return _(_TEXTS[subject], body=body) if subject in _TEXTS else ""


@document_language()
def omit_standard_text(details: str) -> str:
    """Return the details of an agenda item, or an empty string if they are a standard resolution.

    A convocation prints a standard text only on request, and the minutes only with its vote.
    """
    if not details:
        return details

    for text in (*_TEXTS.values(), _BOTH_REPORTS_TEXT):
        body = details.removesuffix(_(text, body=""))
        # Any name will do, since the committee may have been renamed.
        if body != details and (body == _(_ASSEMBLY) or is_committee_phrase(body)):
            return ""
    return details


def lacks_amended_statutes(text: str, document_titles: Iterable[str]) -> bool:
    """Return whether a change of the statutes is given neither in its own ``text`` nor in a document."""
    return not omit_standard_text(text).strip() and not any("statut" in title.casefold() for title in document_titles)
