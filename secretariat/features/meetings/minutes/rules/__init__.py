"""Generate the wording of minutes: numbers in words, grammatical agreement and standard sentences."""
