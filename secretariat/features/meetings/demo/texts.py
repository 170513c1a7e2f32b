"""Hold the texts of the demo meetings: notes, agendas and decisions to follow up."""

ASSEMBLY_NOTES = (
    "La coprésidence salue les adhérents présents, en salle et à distance, et remercie l’équipe bénévole : un "
    "club très suivi, un salon réussi, et un réseau qui n’a jamais compté autant d’organisations.",
    "Un adhérent demande que les ateliers aient lieu aussi le matin : le bureau en prend note.",
)
BOARD_NOTES = (
    "Les candidatures reçues depuis la dernière réunion sont examinées ; deux dossiers incomplets sont reportés.",
    "Le programme du trimestre est arrêté.",
    "La trésorière rappelle les cotisations en retard.",
)
# (text, days until due, horizon); two per board meeting, earliest meeting first.
DECISIONS = (
    ("Renouveler la convention de financement", 45, "medium"),
    ("Relancer les cotisations en retard de plus de soixante jours", 20, "short"),
    ("Choisir le lieu de l’assemblée générale", 40, "short"),
    ("Rédiger la charte des clubs", 200, "long"),
    ("Mettre à jour la page des adhérents du site", 15, "short"),
    ("Étudier une offre de formation mutualisée", 150, "medium"),
    ("Préparer l’appel à candidatures au conseil", 30, "short"),
    ("Demander trois devis pour l’impression de l’annuaire", 12, "short"),
)
FORMER_AGENDA = (
    "Rapport moral",
    "Approbation des comptes",
    "Quitus au conseil d’administration",
    "Budget prévisionnel",
)
# The board's topic in each quarter, and the template of its minutes.
QUARTERLY_TOPICS = (
    "le budget de l’année",
    "les comptes de l’exercice",
    "les demandes de subvention",
    "le programme à venir",
)
SHORT_MINUTES = """Convoqué par e-mail, le conseil se réunit à 12 h. Le quorum est atteint.

Ordre du jour : les demandes d’adhésion ; {subject}.

Le conseil admet les candidats dont le dossier est complet, puis examine {subject}, sans objection.

La séance est levée à 14 h."""
