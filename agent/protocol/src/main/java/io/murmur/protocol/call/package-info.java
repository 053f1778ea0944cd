/**
 * Calls: a request to one other agent and its response, sent directly. Start with {@link Calls}.
 *
 * <p><b>States.</b> An {@code OpenCall} tries one callee at a time. Each {@code Attempt} is SENDING, RUNNING once the
 * callee may have the whole request, STALLED while a stream's window is full, and CLOSING once it has an outcome. At
 * the {@code Responder}, a call arrives, runs, sends its response and is closed, which leaves only its number in a slot
 * of the {@code Session}.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>An attempt runs at most once: it is sent in only one session, a slot starts only a higher number than its last,
 *     and a forgotten session refuses everything ({@code CallProperties}).
 * <li>A call goes to another callee only if it has certainly not started, or if it is idempotent, its outcome is
 *     unknown and no part has been delivered. {@code OpenCall} counts the possible runs ({@code CallsTest}).
 * <li>A call that may have run is never reported as not started: a callee lost after SENDING gives UNKNOWN, which no
 *     later refusal replaces ({@code CallsTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> Nothing is persisted: a restart is safe because session ids are random. A callee that refuses
 * a call is trusted not to have run it. Cancelling undoes no effect.
 */
@NullMarked
package io.murmur.protocol.call;

import org.jspecify.annotations.NullMarked;
