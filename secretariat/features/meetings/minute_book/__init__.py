"""Keep the minute book: sealed, hash-chained minutes that only errata can correct."""
