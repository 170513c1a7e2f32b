"""Ask whether an agenda item or a vote takes the subject that its words suggest."""

from secretariat.core.i18n import _
from secretariat.core.questions import ActionQuestion, chooses_alternative
from secretariat.features.meetings.rules.agenda_subjects import AgendaSubject


def ask_for_voted_subject(former: AgendaSubject, suggested: AgendaSubject) -> AgendaSubject:
    """Ask whether a vote takes the subject that its text suggests, and return the subject chosen."""
    text = _(
        "This vote is of type “{former}”, but its text suggests “{suggested}”. The type sets the majority "
        "and what is declared to the prefecture.",
        former=_(former.label),
        suggested=_(suggested.label),
    )
    return choose_subject(former, suggested, _("Change the type of this vote?"), text)


def choose_subject(former: AgendaSubject, suggested: AgendaSubject, title: str, text: str) -> AgendaSubject:
    """Ask the question with this ``title`` and ``text``, and return the subject chosen."""
    change = _("Change the type")
    keep = _("Keep the type")
    if suggested is AgendaSubject.OTHER:  # The lack of any keyword is weak evidence, so keeping is proposed.
        question = ActionQuestion(title=title, text=text, proposed=keep, alternative=change)
        return suggested if chooses_alternative(question) else former

    question = ActionQuestion(title=title, text=text, proposed=change, alternative=keep)
    return former if chooses_alternative(question) else suggested
