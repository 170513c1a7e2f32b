"""The texts about dues: calls, reminders, the formal notice, receipts, invoices, with what they may say."""

from __future__ import annotations

from secretariat.base.i18n import N_
from secretariat.dues.rules.headcounts import CORRECTION, REQUEST
from secretariat.dues.rules.invoices import CREDIT_NOTE, INVOICE
from secretariat.dues.rules.reminders import CALL, NOTICE, REMINDER
from secretariat.mailing.phrases.fields import with_common
from secretariat.mailing.phrases.wordings import MergeField, Origin, Place, WordingKind

_YEAR = MergeField(label=N_("Year of the dues"))
_CALLED = MergeField(label=N_("Amount called"), is_personal=True)
_PERIOD = MergeField(label=N_("Membership year"), is_personal=True)
_HEADCOUNT = MergeField(
    label=N_("Headcount declared"),
    is_personal=True,
    if_so=N_("the dues depend on the headcount"),
    if_not=N_("the dues do not depend on the headcount"),
)
_COUNTED = {"year": _YEAR, "headcount": _HEADCOUNT}
_CREDIT = MergeField(
    label=N_("Amount paid in advance"),
    is_personal=True,
    if_so=N_("a part was paid in advance"),
    if_not=N_("nothing was paid in advance"),
)
_DUES = {
    "dues": MergeField(
        label=N_("Dues concerned"),
        is_personal=True,
        if_so=N_("dues are concerned"),
        if_not=N_("no dues are concerned"),
    ),
    "received": MergeField(
        label=N_("Amount received already"),
        is_personal=True,
        if_so=N_("a part was paid already"),
        if_not=N_("nothing was paid yet"),
    ),
}
_OWED = _DUES | {
    "dues_title": MergeField(label=N_("Title of the dues"), is_personal=True),
    "owed": MergeField(
        label=N_("Amount owed"),
        is_personal=True,
        if_so=N_("something is left to pay"),
        if_not=N_("nothing is left to pay"),
    ),
    "due_on": MergeField(label=N_("Due date"), is_personal=True),
}
_LATE = _OWED | {
    "bounced": MergeField(
        label=N_("Payment that came back unpaid"),
        is_personal=True,
        if_so=N_("a payment came back unpaid"),
        if_not=N_("no payment came back unpaid"),
    ),
    "earlier_reminders": MergeField(
        label=N_("Earlier reminders"),
        is_personal=True,
        if_so=N_("there were reminders before"),
        if_not=N_("it is the first reminder"),
    ),
}

TABLE = Place(mark="[cotisations]", label=N_("Dues owed"), origin=N_("one line a year, and the total"))
SETTLING = Place(mark="[règlement]", label=N_("How to pay"), origin=N_("taken from the settings of the association"))
COUPON = Place(mark="[coupon]", label=N_("Coupon for the headcount"), origin=N_("where the dues depend on it"))
PAYMENTS = Place(mark="[paiements]", label=N_("Payments received"), origin=N_("one line a payment, and the total"))
PARTIES = Place(mark="[émetteur et client]", label=N_("Who invoices whom"), origin=N_("as on the day of the invoice"))
INVOICED = Place(mark="[détail de la facture]", label=N_("What is invoiced"), origin=N_("as on the day of the invoice"))

DUES_CALL = WordingKind(
    name=CALL,
    label=N_("Call for dues"),
    fields=with_common(
        _OWED
        | {
            "year": _YEAR,
            "called": _CALLED,
            "period": _PERIOD,
            "headcount": _HEADCOUNT,
            "reduction": MergeField(
                label=N_("Reduction applied"),
                is_personal=True,
                if_so=N_("a reduction applies"),
                if_not=N_("no reduction applies"),
            ),
            "earlier_dues": MergeField(
                label=N_("Earlier dues still owed"),
                is_personal=True,
                if_so=N_("earlier dues are still owed"),
                if_not=N_("no earlier dues are owed"),
            ),
        },
        Origin.DUES,
    ),
    places=(TABLE, SETTLING, COUPON),
    must_say=(("due_on",),),
)
HEADCOUNT_REQUEST = WordingKind(
    name=REQUEST,
    label=N_("Request for the headcount"),
    fields=with_common(_COUNTED | {"counted_on": MergeField(label=N_("Day of the headcount"))}, Origin.DUES),
    places=(COUPON,),
)
DUES_CORRECTION = WordingKind(
    name=CORRECTION,
    label=N_("Corrected call"),
    fields=with_common(
        _OWED
        | _COUNTED
        | {
            "called": _CALLED,
            "called_before": MergeField(label=N_("Amount before the correction"), is_personal=True),
            "credit": _CREDIT,
            "is_late": MergeField(
                is_personal=True, if_so=N_("the due date has passed"), if_not=N_("there is time to pay")
            ),
        },
        Origin.DUES,
    ),
    places=(TABLE, SETTLING),
    must_say=(("called",),),
)
DUES_REMINDER = WordingKind(
    name=REMINDER,
    label=N_("Reminder"),
    fields=with_common(
        _LATE
        | {
            "is_last_reminder": MergeField(
                is_personal=True, if_so=N_("it is the last reminder"), if_not=N_("other reminders may follow")
            ),
            "answer_by": MergeField(label=N_("Day by which to answer")),
            "assembly": MergeField(
                label=N_("Day of the next general meeting"),
                if_so=N_("a general meeting is planned"),
                if_not=N_("no general meeting is planned"),
            ),
        },
        Origin.DUES,
    ),
    places=(TABLE, SETTLING),
    must_say=(("owed",),),
)
FORMAL_NOTICE = WordingKind(
    name=NOTICE,
    label=N_("Formal notice"),
    fields=with_common(
        _LATE
        | {
            "days_to_pay": MergeField(label=N_("Days left to pay")),
            "striking_article": MergeField(
                label=N_("Article of the striking off"),
                if_so=N_("the article of the striking off is known"),
                if_not=N_("the article of the striking off is not known"),
            ),
        },
        Origin.DUES,
    ),
    places=(TABLE, SETTLING),
    must_say=(("owed",), ("days_to_pay",)),
)
RECEIPT = WordingKind(
    name="receipt",
    label=N_("Receipt"),
    fields=with_common(
        _DUES
        | {
            "payments": MergeField(label=N_("Payments received"), is_personal=True),
            "credit": _CREDIT,
            "owed": _OWED["owed"],
        },
        Origin.DUES,
    ),
    places=(PAYMENTS,),
)
CERTIFICATE = WordingKind(
    name="payment_certificate",
    label=N_("Certificate of membership and payment"),
    fields=with_common(
        {
            "year": _YEAR,
            "period": _PERIOD,
            "called": _CALLED,
            "paid": MergeField(label=N_("Day and means of payment"), is_personal=True),
        },
        Origin.DUES,
    ),
)
_INVOICE = {
    "invoice": MergeField(label=N_("Number of the invoice or credit note"), is_personal=True),
    "invoice_total": MergeField(label=N_("Total with tax"), is_personal=True),
}
DUES_INVOICE = WordingKind(
    name=INVOICE,
    label=N_("Invoice"),
    fields=with_common(
        _INVOICE
        | {name: _OWED[name] for name in ("received", "owed")}
        | {
            "pay_by": MergeField(
                label=N_("Day by which to pay"),
                is_personal=True,
                if_so=N_("there is time to pay"),
                if_not=N_("it is to be paid at once"),
            ),
            "in_euros": MergeField(if_so=N_("the dues are in euros"), if_not=N_("the dues are not in euros")),
        },
        Origin.DUES,
    ),
    places=(PARTIES, INVOICED, SETTLING),
)
DUES_CREDIT_NOTE = WordingKind(
    name=CREDIT_NOTE,
    label=N_("Credit note"),
    fields=with_common(
        _INVOICE
        | {
            "cancelled_invoice": MergeField(label=N_("Invoice that is cancelled"), is_personal=True),
            "credit_reason": MergeField(label=N_("Reason of the credit note"), is_personal=True),
        },
        Origin.DUES,
    ),
    places=(PARTIES, INVOICED),
    must_say=(("cancelled_invoice",),),
)
WORDINGS = (
    DUES_CALL,
    HEADCOUNT_REQUEST,
    DUES_CORRECTION,
    DUES_REMINDER,
    FORMAL_NOTICE,
    RECEIPT,
    CERTIFICATE,
    DUES_INVOICE,
    DUES_CREDIT_NOTE,
)
