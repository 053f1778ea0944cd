package io.murmur.sidecar.api.gather;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;

/** The answer to a query, and whom it covers. */
public record Covered<A>(A answer, CoverageDocument coverage) {}
