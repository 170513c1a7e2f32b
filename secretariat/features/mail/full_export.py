"""Add the letters and e-mails, with their files and pictures, to the full export. Sending accounts stay out."""

from collections.abc import Callable, Iterable
from hashlib import sha256

from sqlalchemy import select

from secretariat.core.errors import NotFoundError
from secretariat.core.i18n import N_, _
from secretariat.core.registry import Hook
from secretariat.core.text_pictures import get_picture_extension
from secretariat.features.association.export_archive import FULL_EXPORT, ArchivePath, ExportArchive
from secretariat.features.association.models import CustomisedTemplate
from secretariat.features.mail import FEATURE
from secretariat.features.mail.ballot_links import may_hold_ballot_link, replace_links
from secretariat.features.mail.models import Mailing, Message
from secretariat.features.mail.queries.contents import MessagePartsCache, load_message_content

_PREFETCHED_MESSAGES = 50

MAILINGS_WITH_CODES: Hook[Callable[[ExportArchive], Iterable[int]]] = Hook("full_export")
"""Load the ids of the mailings whose texts and attachments stay out of the export: their codes are still in use."""


@FULL_EXPORT.implement(FEATURE)
def _export_mailings(archive: ExportArchive) -> None:
    archive.add_records(
        (_("Letters and e-mails"), _("Mailings")),
        {N_("Date"): Mailing.created_at, N_("Title"): Mailing.title, N_("Author"): Mailing.created_by},
    )

    templates = archive.session.scalars(select(CustomisedTemplate.body).order_by(CustomisedTemplate.id))
    archive.add_pictures((_("Letters and e-mails"), _("Templates")), "\n".join(templates))

    withheld_ids = {mailing_id for load in MAILINGS_WITH_CODES.all() for mailing_id in load(archive)}
    for mailing in archive.session.scalars(select(Mailing).order_by(Mailing.id)):
        folder = (_("Letters and e-mails"), f"{mailing.id:04} {mailing.title}")
        try:
            _add_mailing(archive, folder, mailing, is_withheld=mailing.id in withheld_ids)
        except NotFoundError as error:
            archive.report_missing(folder, str(error))


def _add_mailing(archive: ExportArchive, folder: ArchivePath, mailing: Mailing, *, is_withheld: bool) -> None:
    messages = archive.session.scalars(select(Message).filter_by(mailing_id=mailing.id).order_by(Message.id)).all()
    cache = MessagePartsCache(_PREFETCHED_MESSAGES)
    texts: dict[int, str] = {}
    subjects: dict[int, str] = {}
    added_digests: set[str] = set()
    added_pictures: set[bytes] = set()
    card_prefix = _("Membership card {year}", year="")

    for message in messages:
        archive.report_progress(folder[0])
        subjects[message.id] = replace_links(message.subject, _("[link removed]"))
        if is_withheld:
            continue

        content = load_message_content(archive.session, message, parts_cache=cache)
        texts[message.id] = content.text
        # The mail of a meeting gets here only once its votes are over.
        if mailing.about_table != "meeting" and may_hold_ballot_link(message.subject, content.text):
            texts[message.id] = replace_links(content.text, _("[link removed]"))
            added_digests.add(message.digest)  # skips the attached letter, which repeats the text

        for picture in content.pictures:
            if picture not in added_pictures:
                added_pictures.add(picture)
                archive.add_file((*folder, _("Picture") + f".{get_picture_extension(picture)}"), picture)

        # An attachment that everybody received is added once. A card stays out, since its signed code opens check-in.
        for file in content.files:
            digest = sha256(file.content).hexdigest()
            if digest not in added_digests and not file.name.startswith(card_prefix):
                added_digests.add(digest)
                name = f"{message.name} - {file.name}" if digest == message.digest else file.name
                archive.add_file((*folder, name), file.content)

    archive.add_rows(
        (*folder, _("Recipients")),
        messages,
        {
            N_("Name"): lambda row: row.name,
            N_("Address"): lambda row: row.address,
            N_("State"): lambda row: row.state,
            N_("Sent on"): lambda row: row.sent_on,
            N_("Subject"): lambda row: subjects[row.id],
            N_("Text"): lambda row: texts.get(row.id),
        },
    )
