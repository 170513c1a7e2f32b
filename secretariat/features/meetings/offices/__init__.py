"""Record elections to offices: president, treasurer, secretary and the other officers."""
