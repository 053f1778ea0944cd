package io.murmur.sidecar.host.write;

import io.murmur.protocol.agent.EntryDraft;

/** One entry of an atomic batch, with a condition that must hold for the whole batch to be written. */
public record GuardedDraft(EntryDraft draft, Condition condition) {}
