"""Define the letter template types of dues (calls, reminders, receipts) and their merge fields."""

from __future__ import annotations

from secretariat.core.i18n import N_
from secretariat.features.dues.rules.reminder_schedule import CALL, NOTICE, OTHER_REMINDER, REMINDER
from secretariat.features.mail.text.merge_fields import add_common_fields
from secretariat.features.mail.text.template_types import MergeField, MergeFieldOrigin, Placeholder, TemplateType
from secretariat.features.members.rules.sizes import SizeMeasure

_YEAR = MergeField(label=N_("Year of the dues"))
_CALLED = MergeField(label=N_("Amount requested"), is_personal=True)
_PERIOD = MergeField(label=N_("Membership year"), is_personal=True)
_HEADCOUNT = MergeField(
    label=N_("Headcount declared"),
    is_personal=True,
    if_so=N_("the dues depend on the headcount"),
    if_not=N_("the dues do not depend on the headcount"),
)
_TURNOVER = MergeField(
    label=N_("Turnover declared"),
    is_personal=True,
    if_so=N_("the turnover is known"),
    if_not=N_("the turnover is not known"),
)
_BY_TURNOVER = MergeField(
    if_so=N_("the dues depend on the turnover"), if_not=N_("the dues do not depend on the turnover")
)
_SIZE_FIELDS = {SizeMeasure.HEADCOUNT.value: _HEADCOUNT, SizeMeasure.TURNOVER.value: _TURNOVER}
_CREDIT = MergeField(
    label=N_("Amount paid in advance"),
    is_personal=True,
    if_so=N_("a part was paid in advance"),
    if_not=N_("nothing was paid in advance"),
)
_OPTION_FIELDS = {
    "activities": MergeField(
        label=N_("Activities"),
        is_personal=True,
        if_so=N_("the dues include activities"),
        if_not=N_("the dues include no activity"),
    ),
    "discount": MergeField(
        label=N_("Member’s discount"),
        is_personal=True,
        if_so=N_("the member has a discount"),
        if_not=N_("the member has no discount"),
    ),
}
_DUES_FIELDS = {
    "dues": MergeField(
        label=N_("Dues concerned"),
        is_personal=True,
        if_so=N_("dues are concerned"),
        if_not=N_("no dues are concerned"),
    ),
    "received": MergeField(
        label=N_("Amount received already"),
        is_personal=True,
        if_so=N_("a payment was received"),
        if_not=N_("nothing was paid yet"),
    ),
}
OWED_FIELDS = _DUES_FIELDS | {
    "dues_title": MergeField(label=N_("Title of the dues"), is_personal=True),
    "owed": MergeField(
        label=N_("Amount owed"),
        is_personal=True,
        if_so=N_("something is left to pay"),
        if_not=N_("nothing is left to pay"),
    ),
    "due_on": MergeField(label=N_("Due date"), is_personal=True),
}
_OVERDUE_FIELDS = OWED_FIELDS | {
    "is_still_member": MergeField(
        is_personal=True, if_so=N_("the debtor is still a member"), if_not=N_("the debtor has left the association")
    ),
    "bounced": MergeField(
        label=N_("Bounced payment"),
        is_personal=True,
        if_so=N_("a payment bounced"),
        if_not=N_("no payment bounced"),
    ),
    "earlier_reminders": MergeField(
        label=N_("Earlier reminders"),
        is_personal=True,
        if_so=N_("there were reminders before"),
        if_not=N_("it is the first reminder"),
    ),
    "partial_reminders": MergeField(
        label=N_("Earlier reminders for some of the debts"),
        is_personal=True,
        if_so=N_("some debts had more reminders than others"),
        if_not=N_("all the debts had the same reminders"),
    ),
    "most_reminded_dues": MergeField(
        label=N_("Dues concerned by the formal notice"),
        is_personal=True,
        if_so=N_("the formal notice concerns only some of the dues"),
        if_not=N_("the formal notice concerns all the dues"),
    ),
}

DUES_TABLE = Placeholder(mark="[cotisations]", label=N_("Dues owed"), origin=N_("one line a year, and the total"))
SHARES_TABLE = Placeholder(
    mark="[détail]", label=N_("Breakdown of dues"), origin=N_("the rate and each person’s activities")
)
DEBTS_TABLE = Placeholder(mark="[sommes]", label=N_("Amounts owed"), origin=N_("one line each, and the total"))
PRICE_LIST = Placeholder(mark="[tarifs]", label=N_("Price list"), origin=N_("the season’s rates and activities"))
PAYMENT_INSTRUCTIONS = Placeholder(
    mark="[règlement]", label=N_("How to pay"), origin=N_("taken from the settings of the association")
)
COUPON = Placeholder(
    mark="[coupon]", label=N_("Coupon for the headcount"), origin=N_("if the dues depend on the headcount")
)
PAYMENTS = Placeholder(
    mark="[paiements]", label=N_("Payments received"), origin=N_("one line a payment, and the total")
)

DUES_CALL = TemplateType(
    name=CALL,
    label=N_("Dues request"),
    fields=add_common_fields(
        OWED_FIELDS
        | _OPTION_FIELDS
        | {
            "year": _YEAR,
            "called": _CALLED,
            "period": _PERIOD,
            "rest": MergeField(label=N_("Left to pay"), is_personal=True),
            "deadline": MergeField(label=N_("When to pay"), is_personal=True, implied_by="due_on"),
            **_SIZE_FIELDS,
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
        MergeFieldOrigin.DUES,
    ),
    placeholders=(DUES_TABLE, PAYMENT_INSTRUCTIONS, COUPON),
    required_fields=(("deadline",),),
)
_RENEWAL_FIELDS = {
    "year": _YEAR,
    "enrolment_link": MergeField(
        label=N_("Enrolment or payment link"),
        if_so=N_("the association has an enrolment link"),
        if_not=N_("the association has no enrolment link"),
    ),
    "has_sheet": MergeField(if_so=N_("the enrolment sheet is enclosed"), if_not=N_("no enrolment sheet is enclosed")),
}
RENEWAL = TemplateType(
    name="renewal",
    label=N_("Renewal letter"),
    fields=add_common_fields(
        _OPTION_FIELDS
        | _RENEWAL_FIELDS
        | {
            "period": _PERIOD,
            "membership": MergeField(label=N_("Membership to renew"), is_personal=True),
            "earlier_debt": MergeField(
                label=N_("Earlier debts"),
                if_so=N_("the member has an earlier debt"),
                if_not=N_("the member has no earlier debt"),
                is_personal=True,
            ),
            "family_discount": MergeField(
                label=N_("Family discount"),
                if_so=N_("the family discount applies"),
                if_not=N_("the family discount does not apply"),
                is_personal=True,
            ),
            "without_class": MergeField(
                label=N_("Members with a class to choose"),
                if_so=N_("a class must be chosen"),
                if_not=N_("no class must be chosen"),
                is_personal=True,
            ),
            "expected": MergeField(label=N_("Amount expected"), is_personal=True),
            "total_to_pay": MergeField(label=N_("Total to pay"), is_personal=True),
            "credit": _CREDIT,
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(SHARES_TABLE, PAYMENT_INSTRUCTIONS),
)
RENEWAL_NOTICE = TemplateType(
    name="renewal_notice",
    label=N_("Renewal with the price list"),
    fields=add_common_fields(
        _RENEWAL_FIELDS
        | {
            "price_notes": MergeField(
                label=N_("Reductions offered"),
                if_so=N_("the season has reductions"),
                if_not=N_("the season has no reduction"),
            )
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(PRICE_LIST, PAYMENT_INSTRUCTIONS),
)
HEADCOUNT_REQUEST = TemplateType(
    name="headcount_request",
    label=N_("Request for the headcount"),
    fields=add_common_fields(
        {
            "year": _YEAR,
            **_SIZE_FIELDS,
            "by_turnover": _BY_TURNOVER,
            "counted_on": MergeField(label=N_("Day of the headcount")),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(COUPON,),
)
DUES_REMINDER = TemplateType(
    name=REMINDER,
    label=N_("Reminder"),
    fields=add_common_fields(
        _OVERDUE_FIELDS
        | {
            "is_last_reminder": MergeField(
                is_personal=True, if_so=N_("it is the last reminder"), if_not=N_("other reminders may follow")
            ),
            "answer_by": MergeField(label=N_("Day by which to answer")),
            "assembly": MergeField(
                label=N_("Day of the next general assembly"),
                is_personal=True,
                if_so=N_("a general assembly is planned"),
                if_not=N_("no general assembly is planned"),
            ),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(DUES_TABLE, PAYMENT_INSTRUCTIONS),
    required_fields=(("owed",),),
)
PAYMENT_REMINDER = TemplateType(
    name=OTHER_REMINDER,
    label=N_("Reminder (event or sale)"),
    fields=add_common_fields(
        {
            key: _OVERDUE_FIELDS[key]
            for key in ("owed", "received", "due_on", "bounced", "earlier_reminders", "partial_reminders")
        }
        | {"debts": MergeField(label=N_("Places and sales concerned"), is_personal=True)},
        MergeFieldOrigin.DUES,
    ),
    placeholders=(DEBTS_TABLE, PAYMENT_INSTRUCTIONS),
    required_fields=(("owed",),),
)
FORMAL_NOTICE = TemplateType(
    name=NOTICE,
    label=N_("Formal notice"),
    fields=add_common_fields(
        _OVERDUE_FIELDS
        | {
            "days_to_pay": MergeField(label=N_("Days left to pay")),
            "striking_article": MergeField(
                label=N_("Article of the striking off"),
                if_so=N_("the article of the striking off is known"),
                if_not=N_("the article of the striking off is not known"),
            ),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(DUES_TABLE, PAYMENT_INSTRUCTIONS),
    required_fields=(("owed",), ("days_to_pay",)),
)
RECEIPT = TemplateType(
    name="receipt",
    label=N_("Receipt"),
    fields=add_common_fields(
        _DUES_FIELDS
        | {
            "payments": MergeField(label=N_("Payments received"), is_personal=True),
            "credit": _CREDIT,
            "gift": MergeField(
                label=N_("Amount of the gift"),
                is_personal=True,
                if_so=N_("a part is a gift"),
                if_not=N_("no part is a gift"),
            ),
            "owed": OWED_FIELDS["owed"],
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(PAYMENTS,),
)
CERTIFICATE = TemplateType(
    name="payment_certificate",
    label=N_("Certificate of membership and payment"),
    fields=add_common_fields(
        {
            "year": _YEAR,
            "period": _PERIOD,
            "called": _CALLED,
            "activities": _OPTION_FIELDS["activities"],
            "paid": MergeField(label=N_("Payment date and method"), is_personal=True),
            "owed": OWED_FIELDS["owed"],
            "is_paid_at_once": MergeField(
                is_personal=True,
                if_so=N_("one payment settled the member’s own dues"),
                if_not=N_("the payments need a list"),
            ),
            "is_past_member": MergeField(
                is_personal=True,
                if_so=N_("the membership or the season is over"),
                if_not=N_("the membership is running"),
            ),
            "member_until": MergeField(
                label=N_("Last day of membership"),
                is_personal=True,
                if_so=N_("the member leaves during the season"),
                if_not=N_("the member stays for the whole season"),
            ),
            "household_lines": MergeField(
                label=N_("Household’s part"),
                is_personal=True,
                if_so=N_("a part is common to the household"),
                if_not=N_("no part is common to the household"),
            ),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(SHARES_TABLE, PAYMENTS),
)

STATEMENT_TABLES = Placeholder(
    mark="[relevé]", label=N_("Statement of account"), origin=N_("one table a season, with its balance")
)
ACCOUNT_STATEMENT = TemplateType(
    name="account_statement",
    label=N_("Statement of account"),
    fields=add_common_fields(
        {
            "account_names": MergeField(label=N_("Persons on the statement"), is_personal=True),
            "balance_on": MergeField(label=N_("Date of the statement")),
            "balance": MergeField(label=N_("Balance of the account"), is_personal=True),
            "balance_notes": MergeField(
                label=N_("Notes on the balance"),
                is_personal=True,
                if_so=N_("the balance needs a note"),
                if_not=N_("the balance needs no note"),
            ),
        },
        MergeFieldOrigin.DUES,
    ),
    placeholders=(STATEMENT_TABLES,),
)
