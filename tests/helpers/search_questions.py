"""Sixty questions as an office asks them, each with words that its right answer shows on its two lines.

They were written before the search was, and are not to be suited to it.
``search_archive.py`` holds their answers.
"""

QUESTIONS = (
    # The telephone rings.
    ("06 39 98 12 01", "Karim Khelifi"),
    ("0639981218", "Pauline Quéré"),
    ("+33 6 39 98 12 01", "Karim Khelifi"),
    ("06.39.98.12", "Karim Khelifi"),
    ("05 36 49 77 10", "Caillou & Fils"),
    ("98 12 18", "Pauline Quéré"),
    ("0536497755", "Aïssatou N’Diaye"),
    ("7710", "Caillou & Fils"),
    # A number on a paper.
    ("0031", "Caillou & Fils"),
    ("adhérent 47", "Atelier Brume"),
    ("812 345 676 00017", "Caillou & Fils"),
    ("chèque 4417203", "Atelier Brume"),
    ("1 237,50", "Atelier Brume"),
    # Half a name.
    ("khel", "Karim Khelifi"),
    ("caillou", "Caillou & Fils"),
    ("brume", "Atelier Brume"),
    ("quere pauline", "Pauline Quéré"),
    ("ndiaye", "Aïssatou N’Diaye"),
    ("mme le goffic", "Soizic Le Goffic"),
    ("karim caillou", "Karim Khelifi"),
    ("oeuvre vive", "L’Œuvre Vive"),
    ("tramontagne", "Tramontane Énergies"),
    ("imprimerie bellanger", "Encre Marine"),
    ("k.khelifi@caillou-fils.example", "Karim Khelifi"),
    ("boulangerie melle", "Boulangerie des Halles"),
    ("gérant de caillou", "Karim Khelifi"),
    ("kelifi", "Karim Khelifi"),
    # What did we decide, what was said?
    ("vidéoprojecteur", "vidéoprojecteur"),
    ("achat videoprojecteur", "vidéoprojecteur"),
    ("déménagement du siège", "déménage"),
    ("bail", "bail"),
    ("subvention région refusée", "subvention"),
    ("embauche alternant", "alternant"),
    ('"droit d’entrée"', "droit d’entrée"),
    ("changer de banque", "Crédit Maritime"),
    ("qui devait appeler l’assureur ?", "assureur"),
    ("défibrillateur", "défibrillateur"),
    ("4 200 €", "4 200,00"),
    ("commissaire aux comptes", "commissaire aux comptes"),
    # A meeting, an event, a note, a document.
    ("AG 2026", "Assemblée générale ordinaire 2026"),
    ("13/4", "13 avril 2027"),
    ("petit dej cyber", "Petit-déjeuner cybersécurité"),
    ("visite du port", "Visite du port"),
    ("stand 9 m2", "stand"),
    ("ne plus relancer", "Ne plus relancer"),
    ("règlement intérieur", "Règlement intérieur"),
    ("franchise dégât des eaux", "franchise"),
    # How do I…?
    ("relancer les retardataires", "Relancer"),
    ("qui n’a pas payé", "en retard"),
    ("ajouter un adhérent", "Nouvel adhérent"),
    ("encaisser un chèque", "paiement"),
    ("feuille d’émargement", "Émargement"),
    ("procuration", "Pouvoirs"),
    ("envoyer un mail à tout le monde", "Écrire aux adhérents"),
    ("faire une sauvegarde", "Sauvegardes"),
    ("changer le logo", "Association"),
    ("importer un fichier excel", "Importer des adhérents"),
    ("imprimer des étiquettes", "Étiquettes"),
    ("comment convoquer l’AG", "Convo"),
    ("mode sombre", "Sombre"),
)
