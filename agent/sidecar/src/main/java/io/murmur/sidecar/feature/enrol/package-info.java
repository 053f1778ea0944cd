/**
 * Exchanges join tokens for passports and renews them, at the {@code Issuer} and at the {@code Applicant}.
 *
 * <p><b>States.</b> An applicant is ENROLLING without a passport, SETTLED with one, and RENEWING when that is due. If
 * it has lapsed, every third attempt is REENROLLING with the token. It is CHECKING_KEYS when it may have missed a key
 * rotation. A token is valid, spent, expired or deleted.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>An observed request enrols no other key, because the token's signature covers the agent's key
 *     ({@code IssuerTest}).
 * <li>A crash frees no use of a token, and a retry takes none: {@code JoinTokens} records the use with the agent's id
 *     on disk before the passport is issued ({@code IssuerTest}).
 * <li>No issuer's report widens or undeletes a token, because records merge as a semilattice
 *     ({@code TokenRecordProperties}).
 * <li>Renewing elsewhere does not escape an issuer's revocation: a passport lists up to five former issuers
 *     ({@code IssuerTest}).
 * <li>{@code HeldPassport} saves only a valid passport for this agent, and never over one that the authority signed
 *     ({@code ApplicantTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> Issuers learn of uses, deletions and revocations by gossip. Until they do, they can together
 * exceed a token's uses, or accept a deleted one. Validity relies on wall clocks.
 *
 * <p>An issuer that delivers keys cannot be checked against revocations that a new or returning agent has yet to hear
 * of. A stolen one that intercepts the request can lead the agent into a false swarm, until its delegation ends.
 */
@NullMarked
package io.murmur.sidecar.feature.enrol;

import org.jspecify.annotations.NullMarked;
