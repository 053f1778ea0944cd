package io.murmur.sidecar.host.refusal;

import io.murmur.protocol.host.Refusal;

/** What each {@link Refusal} means to an operator. */
final class Reasons {
    private Reasons() {}

    /** Returns what was refused, as the object of a sentence. */
    static String of(Refusal reason) {
        return switch (reason) {
            case IMPERSONATION -> "a datagram in another member's name";
            case FORGED_ENTRY -> "an entry with an invalid signature";
            case FORGED_ORDER -> "an order to split or merge a group with an invalid signature";
            case ACCUSATION -> "a report that a live member is dead or has left";
            case ADDRESS -> "an address at which its member does not respond";
            case DUPLICATE -> "a claim to this agent's identity without proof of its key";
            case WATERMARK -> "a watermark that is too recent";
            case TERM -> "a term that no election can have reached";
            case GROUP -> "a group that too few of its nodes confirm";
            case UNAUTHORISED -> "a message that the sender has no authority to send";
            case GREETING -> "an invalid or outdated greeting";
            case RATE -> "greetings or enrolments above the rate limit";
            case NO_PASSPORT -> "an agent without a passport";
            case INVALID_PASSPORT -> "an invalid passport";
            case EXPIRED_PASSPORT -> "an expired passport";
            case REVOKED -> "a revoked passport";
            case JOIN_TOKEN -> "an invalid, expired or exhausted join token";
            case KEY_CHANGE -> "a change of keys without the authority's signature";
        };
    }
}
