"""Name and count the kinds of rows that the previews of a merge and of an unmerge announce."""

from __future__ import annotations

from collections.abc import Sequence

from sqlalchemy.orm import Session

from secretariat.core.i18n import ngettext
from secretariat.db.model_base import Record
from secretariat.features.association.queries import load_enabled_features
from secretariat.features.committees.models import Mandate
from secretariat.features.dues.models import Due
from secretariat.features.events.models import Registration
from secretariat.features.ledger.models import Invoice, Payment, Receivable, Transaction
from secretariat.features.mail.models import Message
from secretariat.features.meetings.models.proxies import Proxy
from secretariat.features.members.models import Contact, Headcount, Turnover
from secretariat.features.tasks.models import Note, PartyFile, Task
from secretariat.hookspecs.people import MERGE_COUNTERS, RowCounter

_COUNTERS = (
    RowCounter(Contact, "people", lambda count: ngettext("{count} contact", "{count} contacts", count)),
    RowCounter(Headcount, "people", lambda count: ngettext("{count} headcount", "{count} headcounts", count)),
    RowCounter(Turnover, "euro", lambda count: ngettext("{count} turnover", "{count} turnovers", count)),
    RowCounter(Due, "euro", lambda count: ngettext("{count} due", "{count} dues", count)),
    RowCounter(Payment, "euro", lambda count: ngettext("{count} payment", "{count} payments", count)),
    RowCounter(Receivable, "euro", lambda count: ngettext("{count} amount owed", "{count} amounts owed", count)),
    RowCounter(Transaction, "euro", lambda count: ngettext("{count} transaction", "{count} transactions", count)),
    RowCounter(Invoice, "euro", lambda count: ngettext("{count} invoice", "{count} invoices", count)),
    RowCounter(
        Registration, "calendar", lambda count: ngettext("{count} registration", "{count} registrations", count)
    ),
    RowCounter(Mandate, "usercheck", lambda count: ngettext("{count} mandate", "{count} mandates", count)),
    RowCounter(Proxy, "vote", lambda count: ngettext("{count} proxy", "{count} proxies", count)),
    RowCounter(Message, "mail", lambda count: ngettext("{count} message", "{count} messages", count)),
    RowCounter(Note, "note", lambda count: ngettext("{count} note", "{count} notes", count)),
    RowCounter(Task, "check", lambda count: ngettext("{count} task", "{count} tasks", count)),
    RowCounter(PartyFile, "file", lambda count: ngettext("{count} file", "{count} files", count)),
)


def load_row_counters(session: Session) -> dict[type[Record], RowCounter]:
    """Load, by model, the counters of the tables that previews announce; none is of a feature that is off."""
    features = load_enabled_features(session)
    counters = (*_COUNTERS, *(build() for build in MERGE_COUNTERS.enabled(features)))
    return {counter.kind: counter for counter in counters if counter.kind is not Invoice or "invoices" in features}


def format_row_counts(*counts: tuple[type[Record], int], more: Sequence[RowCounter] = ()) -> str:
    """Format counts of rows by model, as in « 2 notes, 1 fichier ». ``more`` adds the counters of other features."""
    counters = {counter.kind: counter for counter in (*_COUNTERS, *more)}
    return ", ".join(counters[kind].format_count(count) for kind, count in counts if count)
