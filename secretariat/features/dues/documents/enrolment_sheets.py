"""Compose the paper « Fiche d'inscription », blank or prefilled (docs/design/members.md#enrolment-sheets)."""

from __future__ import annotations

import io
import textwrap
from collections.abc import Callable, Iterator, Sequence

from secretariat.core.i18n import N_, _, document_language, ngettext, pgettext
from secretariat.core.locale_formatting import format_iban, format_number, format_short_date, join_details, join_texts
from secretariat.core.progress import Progress
from secretariat.features.association.letterhead_data import build_letterhead, format_registered_address
from secretariat.features.association.rules import Territory
from secretariat.features.dues.rows.enrolment_sheets import SheetContact, SheetMember, SheetOffer, SheetRate
from secretariat.features.dues.text.price_list_phrases import (
    format_activity_price,
    format_class_times,
    format_rate_label,
    format_rate_price,
    list_price_notes,
)
from secretariat.features.members.rules.extra_fields import (
    ExtraField,
    ExtraKind,
    PaperAudience,
    PaperValidity,
    SheetUse,
    format_extra_value,
)
from secretariat.features.members.rules.sizes import SizeMeasure
from secretariat.pdf.atomic_file_output import Target
from secretariat.pdf.document_series import write_series
from secretariat.pdf.handwritten_form import (
    BlankRow,
    FormParagraph,
    FormPart,
    HandwrittenForm,
    HandwrittenSection,
    SmallPrint,
    TickLine,
    TickList,
    TickQuestion,
    WritingBox,
    count_form_pages,
    write_form,
)
from secretariat.pdf.writer import PdfWriter

BLANK_PERSON = SheetMember(own=SheetContact())
BLANK_ORGANISATION = SheetMember(own=SheetContact(), is_organisation=True)

_MAX_TICKED_CHOICES = 8
_MAX_VALUE_LENGTH = 400
_NEWS_CONSENT = N_("I wish to receive the association’s news and invitations.")
_PERSON_CONSENTS = (
    N_("I allow the association to publish photographs and videos on which the member appears."),
    _NEWS_CONSENT,
)
_ORGANISATION_CONSENTS = (N_("I allow the association to publish our name and our logo."), _NEWS_CONSENT)
_TENDERS_CONSENT = N_("I wish to receive the calls for tenders.")


@document_language()
def format_sheet_title(offer: SheetOffer) -> str:
    return _("Enrolment sheet {year}", year=offer.season.label)


@document_language()
def write_sheets(
    target: Target,
    offer: SheetOffer,
    members: Sequence[SheetMember],
    progress: Progress | None = None,
    *,
    is_saved: bool = True,
) -> tuple[int, ...]:
    """Write the members' sheets into one PDF, and return their page counts. Raises like ``write_series``.

    A file that ``is_saved`` may be printed on both sides by another program, which would put one member behind another.
    So if any of its sheets has a back, the others get a blank one.
    """
    head = build_letterhead(offer.association, offer.logo)
    forms = [_build_form(offer, member) for member in members]

    def make_writer(pdf: PdfWriter) -> Callable[[HandwrittenForm], int]:
        has_backs = is_saved and any(count_form_pages(pdf, head, form) > 1 for form in forms)

        def write(form: HandwrittenForm) -> int:
            page_count = write_form(pdf, head, form)
            if page_count > 1:
                pdf.ask_for_two_sides()
            if has_backs and page_count % 2:
                pdf.add_page(pdf.new_canvas(), may_be_back=True)
                page_count += 1
            return page_count

        return write

    title = format_sheet_title(offer)
    return write_series(
        target, forms, make_writer, title=title, author=head.name, progress=progress, invariant=False, pages_of=None
    )


@document_language()
def build_sheet_pdf(offer: SheetOffer, member: SheetMember) -> bytes:
    """Return one member's sheet as a PDF."""
    file = io.BytesIO()
    write_sheets(file, offer, [member], is_saved=False)
    return file.getvalue()


def _build_form(offer: SheetOffer, member: SheetMember) -> HandwrittenForm:
    introduction = _("Please fill in this sheet and sign it.")
    if member.own.name:
        introduction = _("Please check this sheet, correct what has changed, and sign it.")

    people = (
        _list_organisation_sections(offer, member) if member.is_organisation else _list_person_sections(offer, member)
    )
    prices = list_prices(offer, member)
    sections = (
        *people,
        HandwrittenSection(_("Further information"), _list_custom_parts(offer, member), may_break=True),
        *(HandwrittenSection(title, (TickList(lines),), may_break=True) for title, lines in prices.items()),
        HandwrittenSection(_("Papers to enclose"), _list_paper_parts(offer, member)),
        HandwrittenSection(pgettext("sheet", "Consents"), _list_consents(offer, member)),
        HandwrittenSection(pgettext("sheet", "Payment"), _list_payment_parts(offer, member)),
        HandwrittenSection(pgettext("sheet", "Please note"), _list_own_paragraphs(offer), may_break=True),
        HandwrittenSection(_("Signature"), _list_signature_parts(offer, member)),
    )
    title = format_sheet_title(offer)
    return HandwrittenForm(
        title=title,
        running_title=join_details(title, member.own.name),
        introduction=introduction,
        sections=tuple(section for section in sections if section.parts),
    )


def _build_row(*blanks: WritingBox) -> BlankRow:
    return BlankRow(blanks)


def _build_address_row(contact: SheetContact, caption: str) -> BlankRow:
    return _build_row(
        WritingBox(caption, contact.street, 5),
        WritingBox(_("Postcode"), contact.postcode, 1.4),
        WritingBox(_("Town"), contact.city, 3.2),
    )


def _build_phone_blank(contact: SheetContact, weight: float) -> WritingBox:
    return WritingBox(_("Phone"), join_details(*contact.phones), weight)


def _format_member_heading(member: SheetMember) -> str:
    return pgettext("sheet", "Member no. {number}", number=member.number) if member.number else _("Member")


def _may_be_minor(offer: SheetOffer, member: SheetMember) -> bool:
    if member.is_organisation:
        return False
    return offer.asks_guardians if member.has_guardians is None else member.has_guardians


def _list_person_sections(offer: SheetOffer, member: SheetMember) -> Iterator[HandwrittenSection]:
    own = member.own
    born_on = format_short_date(member.born_on) if member.born_on else ""
    identity = (
        _build_row(
            WritingBox(_("Last name"), own.last_name, 3.8),
            WritingBox(_("First name"), own.first_name, 3.6),
            WritingBox(_("Date of birth"), born_on, 2.2),
        ),
        _build_address_row(own, _("Address")),
        _build_row(_build_phone_blank(own, 3.75), WritingBox(_("E-mail"), own.email, 5.85)),
    )
    yield HandwrittenSection(_format_member_heading(member), identity)
    if not _may_be_minor(offer, member):
        return

    # The second guardian is never prefilled: the parents may be separated.
    rows: list[FormPart] = []
    for rank, guardian in enumerate((member.reader or SheetContact(), SheetContact()), start=1):
        name = WritingBox(_("Guardian {rank}: last name and first name", rank=rank), guardian.name, 3.5)
        rows.append(_build_row(name, _build_phone_blank(guardian, 2.2), WritingBox(_("E-mail"), guardian.email, 3.9)))
        rows.append(_build_address_row(guardian, _("Address, if it is not the child’s")))
    title = _("Legal guardians") if member.has_guardians else _("Legal guardians, for a minor")
    yield HandwrittenSection(title, tuple(rows))


def _list_organisation_sections(offer: SheetOffer, member: SheetMember) -> Iterator[HandwrittenSection]:
    own = member.own
    registry = "RIDET" if offer.association.territory is Territory.CALEDONIE else "SIRET"
    measure = offer.rates[0].measure if offer.rates else SizeMeasure.HEADCOUNT
    size = measure.pick(member.headcount, member.turnover)
    identity = (
        _build_row(WritingBox(_("Legal name"), own.name, 6.4), WritingBox(_("Legal form"), member.legal_form, 3.1)),
        _build_row(
            WritingBox(registry, member.registry_number, 3),
            WritingBox(_(measure.label), "" if size is None else format_number(size), measure.pick(1.9, 3)),
            WritingBox(_("Website"), member.website, measure.pick(4.7, 3.6)),
        ),
        _build_address_row(own, _("Address")),
        _build_row(_build_phone_blank(own, 3.75), WritingBox(_("E-mail"), own.email, 5.85)),
    )
    yield HandwrittenSection(_format_member_heading(member), identity)

    contact = member.reader or SheetContact()
    rows = (
        _build_row(WritingBox(_("Surname and first name"), contact.name), WritingBox(_("Job title"), contact.function)),
        _build_row(_build_phone_blank(contact, 3.75), WritingBox(_("E-mail"), contact.email, 5.85)),
    )
    yield HandwrittenSection(_("Person to contact"), rows)


def _list_custom_parts(offer: SheetOffer, member: SheetMember) -> tuple[FormPart, ...]:
    """List the custom fields that the association asks for: boxes two by two, then questions to tick."""
    blanks = []
    questions = []
    for field in offer.fields:
        if field.use is None:
            continue
        definition = field.definition
        value = (member.values or {}).get(definition.name) if field.use is SheetUse.PREFILLED else None
        text = "" if value in (None, "") else textwrap.shorten(format_extra_value(value), _MAX_VALUE_LENGTH)

        answers = _list_answers(definition)
        if answers and text in ("", *answers):
            questions.append(TickQuestion(definition.name, answers, text))
        else:
            blanks.append(WritingBox(definition.name, text))
    return (*(BlankRow(tuple(blanks[start : start + 2])) for start in range(0, len(blanks), 2)), *questions)


def _list_answers(field: ExtraField) -> tuple[str, ...]:
    """List the answers to tick; none for a field that is written out."""
    if field.kind is ExtraKind.YES_NO:
        return _list_yes_no()
    return field.choices if field.kind is ExtraKind.CHOICE and len(field.choices) <= _MAX_TICKED_CHOICES else ()


def _list_yes_no() -> tuple[str, str]:
    return pgettext("answer", "Yes"), pgettext("answer", "No")


def _list_offered_rates(offer: SheetOffer, member: SheetMember) -> list[SheetRate]:
    """List the rates that somebody may choose, and her own. Nobody applies to be an honorary member."""
    return [
        rate
        for rate in offer.rates
        if rate.line.category_id == member.category_id
        or (not rate.is_honorary and (rate.line.is_flat or member.is_organisation))
    ]


def _is_own_rate(rate: SheetRate, member: SheetMember) -> bool:
    if rate.line.category_id != member.category_id:
        return False
    size = rate.measure.pick(member.headcount, member.turnover)
    return rate.line.is_flat or (size is not None and rate.line.covers(size))


def list_prices(offer: SheetOffer, member: SheetMember) -> dict[str, tuple[TickLine, ...]]:
    """List by title the rates, the classes and the supplements, with hers ticked. An empty list is left out."""
    rates = [
        TickLine(format_rate_label(rate), "", format_rate_price(rate, offer), _is_own_rate(rate, member))
        for rate in _list_offered_rates(offer, member)
    ]
    if offer.activities and len(offer.rates) == 1 and not offer.rates[0].line.amount:
        rates = []  # there is nothing to choose and nothing to pay

    classes: list[TickLine] = []
    supplements: list[TickLine] = []
    for activity in offer.activities:
        price = format_activity_price(activity, offer)
        is_taken = activity.id in member.activity_ids
        if activity.is_supplement:
            supplements.append(TickLine(activity.name, "", price, is_taken))
        else:
            classes.append(TickLine(activity.name, format_class_times(activity), price, is_taken))

    lists = (
        (pgettext("sheet", "Membership"), rates),
        (pgettext("sheet", "Classes and activities"), classes),
        (pgettext("sheet", "Supplements"), supplements),
    )
    return {title: tuple(lines) for title, lines in lists if lines}


def _list_paper_parts(offer: SheetOffer, member: SheetMember) -> tuple[FormPart, ...]:
    is_minor = False if member.is_organisation else member.is_minor_in_season
    lines = []
    for paper in offer.papers:
        remarks = []
        if paper.audience is not None:
            is_for_minors = paper.audience is PaperAudience.MINORS
            if is_minor is None:
                remarks.append(_("for minors") if is_for_minors else _("for adults"))
            elif is_minor != is_for_minors:
                continue

        if paper.validity is PaperValidity.PERMANENT:
            remarks.append(_("needed only once"))
        elif paper.validity is PaperValidity.YEARS:
            remarks.append(ngettext("valid for {count} year", "valid for {count} years", paper.validity_years or 1))
        lines.append(TickLine(f"{paper.name} ({', '.join(remarks)})" if remarks else paper.name))
    return (TickList(tuple(lines)),) if lines else ()


def _list_consents(offer: SheetOffer, member: SheetMember) -> tuple[FormPart, ...]:
    texts = list(_ORGANISATION_CONSENTS if member.is_organisation else _PERSON_CONSENTS)
    if member.is_organisation and offer.has_tenders:
        texts.append(_TENDERS_CONSENT)
    return tuple(TickQuestion(_(text), _list_yes_no()) for text in texts)


def _list_payment_parts(offer: SheetOffer, member: SheetMember) -> tuple[FormPart, ...]:
    """List the ways to pay, the reductions and a box for the total; nothing if the season has no price."""
    if not any(rate.line.amount for rate in offer.rates) and not any(line.price for line in offer.activities):
        return ()

    association = offer.association
    holder = association.account_holder or association.name
    ways = [TickLine(pgettext("means", "Cheque"), _("payable to {holder}", holder=holder))]
    if association.iban:
        bic = f"BIC {association.bic}" if association.bic else ""
        account = join_details(f"IBAN {format_iban(association.iban)}", bic, holder)
        ways.append(TickLine(pgettext("means", "Transfer"), account))
    if url := association.get_enrolment_url(offer.season.year):
        ways.append(TickLine(pgettext("means", "Online"), url))
    if not member.is_organisation:
        ways.append(TickLine(pgettext("means", "Cash")))
        if offer.means:
            ways.append(TickLine(pgettext("means", "Other"), ", ".join(offer.means)))

    notes = list_price_notes(offer)
    total = _build_row(WritingBox(_("Total to pay"), "", 2.8), WritingBox(_("Remarks on the payment"), "", 6.8))
    return (TickList(tuple(ways)), total, *([SmallPrint(" ".join(notes))] if notes else []))


def _list_own_paragraphs(offer: SheetOffer) -> tuple[FormPart, ...]:
    return tuple(FormParagraph(line.strip()) for line in offer.own_text.splitlines() if line.strip())


def _list_signature_parts(offer: SheetOffer, member: SheetMember) -> tuple[FormPart, ...]:
    association = offer.association
    signer = _("Signature")
    if member.is_organisation:
        signer = _("Name and signature of the representative")
    elif member.has_guardians:
        signer = _("Signature of the legal guardian")
    elif _may_be_minor(offer, member):
        signer = _("Signature of the member, or of a minor’s legal guardian")

    blanks = (WritingBox(_("Done at"), "", 2.8), WritingBox(_("Date"), "", 2), WritingBox(signer, "", 4.8))
    address = join_texts(association.name, format_registered_address(association), separator=", ")
    privacy = _(
        "The association uses this information to manage your membership. To see it, correct it, have it erased or "
        "withdraw a consent, write to: {address}.",
        address=association.email or address,
    )
    if not association.email and not format_registered_address(association):
        privacy = _(
            "The association uses this information to manage your membership. To see it, correct it, have it erased "
            "or withdraw a consent, ask one of its officers."
        )
    return (
        SmallPrint(
            _("I apply for membership for {year}, and accept the association’s statutes.", year=offer.season.label)
        ),
        BlankRow(blanks, is_for_signature=True),
        SmallPrint(privacy),
    )
