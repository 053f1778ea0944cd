package io.murmur.sidecar.gather;

import io.murmur.sidecar.gather.CoverageDocuments.CoverageDocument;

/** The answer to a query, and whom it covers. */
public record Covered<A>(A answer, CoverageDocument coverage) {}
