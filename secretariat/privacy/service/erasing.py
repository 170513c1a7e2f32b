"""Making people anonymous, from what is found of them to the line that says so."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from datetime import date

from sqlalchemy.orm import Session

from secretariat.base.errors import Refusal
from secretariat.base.i18n import N_, _
from secretariat.base.progress import Progress
from secretariat.interchange.paper_texts import all_words, open_paper
from secretariat.interchange.shapes import UnreadableFile
from secretariat.privacy.changes.files import remove_rows_and_files
from secretariat.privacy.changes.history import rewrite_history
from secretariat.privacy.changes.tables import Eraser
from secretariat.privacy.reads.declared import holding_of
from secretariat.privacy.reads.finding import Finding, rows_of
from secretariat.privacy.reads.papers import is_message, papers_telling
from secretariat.privacy.reads.plans import obstacles, plan_of
from secretariat.privacy.records import DataRequest, Erasure
from secretariat.privacy.rows import ErasurePlan
from secretariat.privacy.rules import pseudonym
from secretariat.privacy.rules.traces import Traces
from secretariat.privacy.service.answers import chosen
from secretariat.store.units import WriteUnit


class StillTied(Refusal):
    """The association still has to do with somebody who was to be made anonymous."""


def plan(session: Session, person_ids: Collection[int], today: date, progress: Progress) -> ErasurePlan:
    """Nothing else is looked for while something stands in the way."""
    found = Finding(session, chosen(session, person_ids, today), today, progress, keeping_names=True)
    if waiting := tuple(obstacles(found)):
        return ErasurePlan(people=tuple(found.people), obstacles=waiting)
    return plan_of(found, papers_telling(found, _words, progress))


def anonymise(
    unit: WriteUnit, person_ids: Collection[int], today: date, with_documents: bool, progress: Progress
) -> tuple[tuple[str, ...], Traces]:
    """What the people are called now, and what told them."""
    found = Finding(unit.session, chosen(unit.session, person_ids, today), today, progress, keeping_names=True)
    for obstacle in obstacles(found):
        raise StillTied(N_("Nobody was made anonymous. {reason}"), reason=obstacle)
    papers = papers_telling(found, _words, progress)
    called = {}
    for each in found.people:
        line = unit.add(Erasure(party_id=each.id if each.id > 0 else None, erased_on=today, erased_by=unit.actor))
        called[each.id] = pseudonym(line.id)
    eraser = Eraser(unit, found, called)
    eraser.rewrite_rows()
    _close_requests(eraser, today)
    remove_rows_and_files(eraser, papers, with_documents=with_documents)
    rewrite_history(eraser, progress)
    unit.is_undoable = unit.is_followed = False
    if len(called) == 1:
        unit.label(N_("Personal data erased: {name}"), name=next(iter(called.values())))
    else:
        unit.label(N_("Personal data of {count} people erased"), count=len(called))
    return tuple(called.values()), found.traces


def _close_requests(eraser: Eraser, today: date) -> None:
    """Whatever they asked and waited for, it is done."""
    holding = holding_of(DataRequest)
    for row in rows_of(eraser.unit.session, holding.table, eraser.found.rows[holding.name]).values():
        if row["answered_on"] is None:
            eraser.write(holding, row, {"answered_on": today, "answer": row["answer"] or _("Data erased")})


def _words(content: bytes, name: str) -> str:
    """Of a saved e-mail its head too, and what Outlook keeps in two bytes a letter."""
    if not is_message(name):
        return all_words(content)
    said = [all_words(content), *(content.decode(each, "ignore") for each in ("utf-8", "utf-16-le"))]
    with suppress(UnreadableFile):
        said += open_paper(content).pages
    return "\n".join(said)
