"""`./murmur measure`: the headline figures of this checkout beside those of another commit."""
