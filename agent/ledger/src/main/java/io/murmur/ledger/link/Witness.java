package io.murmur.ledger.link;

/**
 * A replica's term at the moment when its agent sent a batch of reads. For that batch, it is as good as the replica's
 * response to a leader's round. It travels in a header, which a leader of 0.8 ignores.
 */
public record Witness(String member, long term) {}
