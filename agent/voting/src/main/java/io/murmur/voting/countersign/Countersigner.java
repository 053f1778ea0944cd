package io.murmur.voting.countersign;

import io.murmur.voting.epoch.SignatureCheck;
import io.murmur.voting.epoch.VoteSigner;

/**
 * An agent's ML-DSA-87 key, and the verification of other agents' signatures. The host provides it.
 *
 * <p>Signing must be deterministic, because the parts of one countersignature may come from several responses.
 */
public interface Countersigner extends VoteSigner, SignatureCheck {}
