"""Describe the everyday tasks of an office, and recognise them in what a session saved."""

from __future__ import annotations

import re
from dataclasses import dataclass

# The lines of the history, by kind. A payment that enrols its payer is of two kinds.
SAVED_KINDS = {
    "payment": r"Payment of .* recorded for|.*payments recorded|Payment recorded",
    "renewal": r"Enrolment of .* recorded|.*enrolled for|.*with .*enrolments? for",
    "new member": r"Member \{name\} added",
    "expense": r"Expense of .* recorded",
    "merge": r"Two records of .* merged",
    "mailing": r".* added to the outbox",
    "rates or call": r"(Rates of|Dues) \{year\} (saved|requested)|Scale \{name\} (added|saved)",
}


def list_saved_kinds(message: str) -> list[str]:
    return [kind for kind, pattern in SAVED_KINDS.items() if re.match(pattern, message)]


@dataclass(frozen=True)
class Step:
    """Act on the first control whose name matches ``pattern``. Without one, a required step ends its task."""

    pattern: str
    verb: str = "click"
    is_required: bool = True
    is_for_each: bool = False  # of the controls that match, not only the first


@dataclass(frozen=True)
class Task:
    """Lead from a page to a form. The strategy fills it, and those that follow, until ``kind`` is saved."""

    kind: str
    page: str
    steps: tuple[Step, ...]


def _filter_list(chip: str) -> tuple[Step, ...]:
    return Step("SearchField:", "clear", is_required=False), Step(f"Chip:{chip}")


_MEMBER_ROW = "RowTableView:Adhérents"
_DUE_ROW = "RowTableView:Cotisations"

NEW_SEASON = Task("rates or call", "dues", (Step(".*Button:Nouvelle saison"),))
NEW_CALL = Task("rates or call", "dues", (Step(".*Button:Autres actions"), Step(r"QAction:Demander les cotisations")))

_NEW_MEMBER = Task("new member", "home", (Step(".*Button:Nouvel adhérent"),))
# A session begins with these, since an empty association takes no dues before. Others lack the last two buttons.
FIRST_TASKS = (
    _NEW_MEMBER,
    Task(
        "rates or call",
        "dues",
        (
            Step(".*Button:Saisir les tarifs"),
            Step("MoneyEdit:", "enter", is_for_each=True),
            Step(".*Button:Enregistrer"),
        ),
    ),
    Task("rates or call", "dues", (Step(".*Button:Demander les cotisations"),)),
)
TASKS = (
    Task("payment", "dues", (*_filter_list("Pas payé"), Step(_DUE_ROW), Step(".*Button:A payé"))),
    Task(
        "payment",
        "members",
        (
            *_filter_list("(Avec une dette|En retard|À renouveler)"),
            Step(_MEMBER_ROW, "right click"),
            Step("QAction:Saisir un paiement"),
            Step("MoneyEdit:Montant", "enter"),
        ),
    ),
    Task("renewal", "dues", (*_filter_list("À renouveler"), Step(_DUE_ROW), Step(".*Button:Réinscrire"))),
    _NEW_MEMBER,
    Task("expense", "transactions", (Step(".*Button:Dépense"),)),
    Task(
        "merge",
        "members",
        (
            *_filter_list("Tous"),
            Step(_MEMBER_ROW, "right click"),
            Step("QAction:Fusionner avec"),
            Step(_MEMBER_ROW),
            Step(".*Button:Comparer"),
        ),
    ),
    Task(
        "mailing",
        "members",
        (
            *_filter_list("Tous"),
            Step(_MEMBER_ROW),
            Step(".*Button:Écrire"),
            Step("PhraseEdit:Objet", "enter", is_required=False),
            Step("LetterBodyEdit:Texte du message", "enter", is_required=False),
        ),
    ),
    Task("mailing", "dues", (Step(".*Button:(Relancer|Inviter à se réinscrire|Envoyer les appels)"),)),
)
