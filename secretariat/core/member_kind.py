"""Define who an association's members are, which decides the words and fields that users see."""

from secretariat.core.i18n import N_, TextChoices


class MemberKind(TextChoices):
    """List the answers to « Vos adhérents sont… »."""

    PERSONS = "persons", N_("individuals")
    ORGANISATIONS = "organisations", N_("organisations")
    BOTH = "both", N_("both")

    @property
    def has_organisations(self) -> bool:
        """Return whether company words and fields, such as SIRET or headcount, may be shown."""
        return self is not MemberKind.PERSONS

    @property
    def has_persons(self) -> bool:
        """Return whether households and guardians are offered."""
        return self is not MemberKind.ORGANISATIONS
