package io.murmur.voting.countersign;

import io.murmur.protocol.identity.IdentitySigner;
import io.murmur.protocol.identity.SignatureCheck;

/**
 * An agent's ML-DSA-87 key, and the verification of other agents' signatures. The host provides it.
 *
 * <p>Signing must be deterministic, because the parts of one countersignature may come from several responses.
 */
public interface Countersigner extends IdentitySigner, SignatureCheck {}
