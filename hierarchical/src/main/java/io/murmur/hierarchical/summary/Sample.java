package io.murmur.hierarchical.summary;

/** One agent's reading. */
public record Sample(long agent, Reading reading) {}
