"""`murmur measure fleet`: a tree of real agents goes through stages, each of which gets a verdict."""
