"""Check and save a project's application, with its partners."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from secretariat.core.errors import UserError, ValidationError
from secretariat.core.i18n import N_
from secretariat.core.money import check_amount, get_currency
from secretariat.core.text_normalization import collapse_spaces, name_key
from secretariat.db.statement_cache import load_records_by
from secretariat.db.unit_of_work import WriteUnit
from secretariat.features.association.queries import load_association_detail
from secretariat.features.members.models import Membership, Party
from secretariat.features.members.queries.members import select_current_memberships
from secretariat.features.projects.commands import SaveProject
from secretariat.features.projects.models import Project, ProjectPartner
from secretariat.features.projects.rows import ProjectRow


def check_settled_fields(before: ProjectRow, command: SaveProject) -> None:
    """Raise ``ValidationError`` if a command changes what was voted or certified about a settled project.

    The letter and the certificate must match the minutes.
    """
    opinion = before.current_opinion
    assert opinion is not None

    changed = {key for key in Project.list_announced_columns() if getattr(before, key) != getattr(command, key)}
    if set(map(name_key, before.partners)) != set(map(name_key, command.partners)):
        changed.add("partners")

    if opinion.is_label and opinion.number:
        error = UserError(
            N_(
                "This information is on certificate {number} and cannot be changed. Submit the project again for "
                "another call."
            ),
            number=opinion.number,
        )
    else:
        error = UserError(N_("The committee voted on this point. To change it, submit the project again."))
        # The call's closing date was not voted on, nor is a title that the adopted text no longer contains.
        changed.discard("closes_on")
        for key, text in (("title", before.title), ("call_title", before.call_title)):
            if name_key(text) not in name_key(opinion.voted_text):
                changed.discard(key)

    if changed:
        raise ValidationError(dict.fromkeys(sorted(changed), error))


def check_granted_label(before: ProjectRow | None, command: SaveProject, today: date) -> None:
    """Raise ``ValidationError`` unless the date of a label that is only noted may be set or cleared."""
    message = ""
    if command.granted_on is None:
        if before is not None and before.granted_on is not None and before.follow_ups:
            message = N_("This project has updates. Delete them first, or withdraw the label.")
    elif before is not None and before.current_opinion is not None:
        message = N_("This project was submitted to the committee. Only its vote can award the label.")
    elif command.granted_on > today:
        message = N_("This date is still in the future.")

    if message:
        raise ValidationError({"granted_on": UserError(message)})


def check_project_amounts(unit: WriteUnit, amounts: Mapping[str, Decimal | None]) -> None:
    """Raise ``ValidationError`` if an amount, given by form field, is not valid in the association's currency."""
    money = get_currency(load_association_detail(unit.session).currency)
    for name, amount in amounts.items():
        try:
            if amount is not None:
                check_amount(amount, money)
        except UserError as error:
            raise ValidationError({name: error}) from error


def sync_partners(unit: WriteUnit, project: Project, names: tuple[str, ...], *, is_settled: bool) -> None:
    """Save a project's partners, linking each name that matches exactly one member.

    Free-text names may be respelt until the project is settled.
    """
    typed = {name_key(name): collapse_spaces(name) for name in names if name.strip()}

    is_changed = False
    for partner in load_records_by(unit.session, ProjectPartner.project_id, project.id):
        name = unit.get(Party, partner.party_id).name if partner.party_id else partner.name
        spelt = typed.pop(name_key(name), None)
        if spelt is None or partner.party_id == project.carrier_id:
            unit.delete(partner)
            is_changed = True
        elif spelt != name and not (partner.party_id or is_settled):
            partner.name = spelt
            is_changed = True

    member_ids = _load_unambiguous_member_ids(unit) if typed else {}
    for key, name in typed.items():
        matched_id = member_ids.get(key)
        if matched_id != project.carrier_id:
            unit.add(ProjectPartner(project_id=project.id, party_id=matched_id, name="" if matched_id else name))
            is_changed = True

    if is_changed:
        unit.touch(project)


def _load_unambiguous_member_ids(unit: WriteUnit) -> dict[str, int]:
    """Load the ids of the members by the key of their name, except those who share it."""
    query = select(Party.id, Party.name).where(Party.id.in_(select_current_memberships(Membership.party_id)))
    ids_by_name = defaultdict(list)
    for party_id, name in unit.session.execute(query.where(Party.is_archived.is_(False))):
        ids_by_name[name_key(name)].append(party_id)
    return {key: ids[0] for key, ids in ids_by_name.items() if len(ids) == 1}


def save_project_record(unit: WriteUnit, command: SaveProject, received_on: date) -> Project:
    """Create or update the record of a project, without its partners."""
    assert command.carrier_id is not None
    project = Project() if command.project_id is None else unit.edit(Project, command.project_id, command.version)
    project.title = collapse_spaces(command.title)
    project.summary = command.summary.strip()
    project.carrier_id = command.carrier_id
    project.call_title = collapse_spaces(command.call_title)
    project.closes_on = command.closes_on
    project.budget = command.budget
    project.asked = command.asked
    project.granted_on = command.granted_on
    project.received_on = received_on
    return unit.add(project)
