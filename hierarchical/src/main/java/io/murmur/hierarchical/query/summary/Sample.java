package io.murmur.hierarchical.query.summary;

/** One agent's reading. */
public record Sample(long agent, Reading reading) {}
