"""Stage the welcome page, the window and the settings."""

from __future__ import annotations

from guide_builder.scene import Scene, Subject, picture
from secretariat.core.routes import FeatureSettingsRoute, HomeRoute


@picture("demonstration", on="welcome")
def welcome_page(scene: Scene) -> Subject:
    return scene.window


@picture("creer-association", on="welcome")
def new_association(scene: Scene) -> Subject:
    scene.click("Créer")
    scene.fill("Nom de l’association", "Les Marcheurs du Marais")
    return scene.dialog


@picture("accueil", size=(1366, 720))  # wide enough for the names of the tabs
def home(scene: Scene) -> Subject:
    return scene.go_to(HomeRoute())


@picture("reglages", on="empty")
def settings(scene: Scene) -> Subject:
    return scene.open_settings("association")


@picture("fonctionnalites")
def features(scene: Scene) -> Subject:
    return scene.go_to(FeatureSettingsRoute())
