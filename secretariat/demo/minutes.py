"""The words of the fictional meetings: notes taken, decisions to follow up."""

ASSEMBLY_NOTES = (
    "La coprésidence salue les adhérents présents, en salle et à distance, et remercie l’équipe bénévole : trois "
    "nouveaux clubs, un salon régional, et un réseau qui dépasse pour la première fois cent quatre-vingts organisations.",
    "Un adhérent demande que les ateliers aient lieu aussi le matin : le bureau en prend note.",
)
BOARD_NOTES = (
    "Les candidatures reçues depuis la dernière réunion sont examinées ; deux dossiers incomplets sont reportés.",
    "Le programme du trimestre est arrêté.",
    "La trésorière rappelle les cotisations en retard.",
)
# Text, days until it is due, horizon; two of each meeting, the earliest meeting first.
DECISIONS = (
    ("Renouveler la convention avec la région", 45, "medium"),
    ("Relancer les cotisations en retard de plus de soixante jours", 20, "short"),
    ("Choisir le lieu de l’assemblée générale", 40, "short"),
    ("Rédiger la charte des clubs", 200, "long"),
    ("Mettre à jour la page des adhérents du site", 15, "short"),
    ("Étudier une offre de formation mutualisée", 150, "medium"),
    ("Préparer l’appel à candidatures au conseil", 30, "short"),
    ("Demander trois devis pour l’impression de l’annuaire", 12, "short"),
)
