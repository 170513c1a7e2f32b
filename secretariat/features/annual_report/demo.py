"""Write the activity reports of the demonstrations, and attach one to the last assembly."""

from __future__ import annotations

from collections.abc import Sequence
from datetime import UTC, datetime, time, timedelta
from typing import TYPE_CHECKING, NamedTuple

from secretariat.core.text_pictures import PICTURE_PREFIX
from secretariat.db.attachments import store_attachment
from secretariat.db.unit_of_work import WriteUnit
from secretariat.demo.context import DemoContext
from secretariat.demo.landscapes import draw_landscape
from secretariat.demo.schedule import compute_report_year
from secretariat.features.annual_report import FEATURE
from secretariat.features.annual_report.commands import SaveReportChapter
from secretariat.features.annual_report.mutations import freeze, require_draft_version
from secretariat.features.annual_report.queries.counted_records import load_held_events, load_year_span
from secretariat.features.annual_report.queries.report_versions import load_report_versions
from secretariat.features.annual_report.rules import PRESIDENT_CHAPTER
from secretariat.features.association.queries import load_member_kind
from secretariat.features.meetings.demo.meetings import find_last_assembly
from secretariat.hookspecs.demo import DEMO_STEPS

if TYPE_CHECKING:
    from secretariat.application import Application


class DemoChapter(NamedTuple):
    title: str
    after: str  # key of the chapter that it follows
    text: str
    picture: str = ""  # the description of a picture under the text


_APPROVED_WORD = (
    "Chers adhérents,\n\n"
    "Cette année, nous avons voulu que chacun trouve près de chez lui une occasion de rencontrer ses confrères. "
    "Petits-déjeuners, ateliers et webinaires ont rythmé chaque mois, et de nouvelles entreprises nous ont rejoints.\n\n"
    "Merci à celles et ceux qui ont ouvert leurs portes ou animé une rencontre, et aux partenaires qui nous soutiennent."
)
_APPROVED_CHAPTERS = (
    DemoChapter(
        title="Se protéger ensemble",
        after=PRESIDENT_CHAPTER,
        text="Le Club Cybersécurité est devenu le rendez-vous mensuel des responsables informatiques. On y parle sans "
        "détour des incidents vécus et des parades qui ont fonctionné. Les plus petites entreprises y trouvent des "
        "conseils qu’elles ne pourraient pas s’offrir seules.",
    ),
)
_CURRENT_WORD = (
    "Chers adhérents, chers partenaires,\n\n"
    "Un réseau vaut par ce que ses membres font ensemble. Cette année, vous avez partagé vos méthodes en atelier, "
    "ouvert vos locaux à vos confrères et présenté des projets communs. Dans une conjoncture hésitante, cette "
    "entraide a compté, surtout pour les plus petites entreprises.\n\n"
    "Nous remercions l’équipe, les administrateurs et les collectivités qui nous font confiance. Ce rapport vous montre "
    "ce que leur engagement a permis."
)
_CURRENT_CHAPTERS = (
    DemoChapter(
        title="Les faits marquants",
        after=PRESIDENT_CHAPTER,
        text="- **Les afterworks** se tiennent dans deux lieux, pour être plus proches des entreprises.\n"
        "- **La commission Label** accompagne les porteurs de projet avant le dépôt de leur dossier.\n"
        "- **L’annuaire des compétences** aide chacun à trouver un partenaire dans le réseau.",
        picture="Le quartier des Ateliers",
    ),
    DemoChapter(
        title="Nos priorités pour l’an prochain",
        after="bodies",
        text="Le recrutement reste la première difficulté de nos adhérents. Nous préparons un forum des stages avec les "
        "écoles du territoire. Nous aiderons aussi les petites entreprises à répondre ensemble aux marchés publics.",
    ),
)


def write_demo_report(app: Application, year: int, word: str, chapters: Sequence[DemoChapter]) -> None:
    """Write a cover, the president's word and some added chapters in a draft report whose year had events.

    ``year`` is the season's starting year.
    """
    with app.store.read() as unit:
        is_frozen = any(version.frozen_at for version in load_report_versions(unit.session, year))
        if is_frozen or not load_held_events(unit.session, load_year_span(unit.session, year), app.clock.now()):
            return

    with app.store.write() as unit:
        require_draft_version(unit, year).cover = _store_landscape(unit, year)
        picture = _store_landscape(unit, 2 * year) if any(chapter.picture for chapter in chapters) else ""

    app.annual_report.save_chapter(SaveReportChapter(year=year, key=PRESIDENT_CHAPTER, text=word))
    for chapter in chapters:
        key = app.annual_report.add_chapter(year, after=chapter.after)
        text = f'{chapter.text}\n\n![{chapter.picture}]({picture} "medium")' if chapter.picture else chapter.text
        app.annual_report.save_chapter(SaveReportChapter(year=year, key=key, title=chapter.title, text=text))


def _store_landscape(unit: WriteUnit, seed: int) -> str:
    """Store a drawing that stands for a photograph, and return its name for a text."""
    content = draw_landscape(seed, is_town=load_member_kind(unit.session).has_organisations)
    return PICTURE_PREFIX + store_attachment(unit.session, content, file_name="paysage.jpg", media_type="image/jpeg")


@DEMO_STEPS.implement(FEATURE, order=73)  # before the assembly that approves it
def write_report_to_approve(demo: DemoContext) -> None:
    """Write the report that the last assembly heard, and attach it a month before that assembly."""
    app = demo.app
    year = compute_report_year(demo.today) - 1
    write_demo_report(app, year, _APPROVED_WORD, _APPROVED_CHAPTERS)

    assembly = find_last_assembly(app)
    with app.store.write() as unit:
        versions = load_report_versions(unit.session, year)
        if not versions:
            return
        freeze(unit, versions[-1])
        versions[-1].frozen_at = datetime.combine(assembly.held_on - timedelta(days=30), time(12), UTC)

    app.annual_report.attach_to_assembly(year, assembly.id)


@DEMO_STEPS.implement(FEATURE, order=76)
def write_current_report(demo: DemoContext) -> None:
    """Write the draft of the report that the next assembly will hear."""
    write_demo_report(demo.app, compute_report_year(demo.today), _CURRENT_WORD, _CURRENT_CHAPTERS)
