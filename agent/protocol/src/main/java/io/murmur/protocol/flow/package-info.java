/**
 * Flow control: admits local writes only as fast as the other agents apply them. Start with {@link WriteWindow}.
 * {@link Allowances} exempt the quiet {@link Lane}s from it.
 *
 * <p><b>States.</b> A {@code Mark} is open until its witnesses confirm it or a later one, prove unreachable, or time out.
 * The window is closed while the entries since the last released mark fill it.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A writer is at most a window and a batch ahead of most agents, plus its allowances ({@code WriteWindowTest}).
 * <li>No other agent can keep the window closed for more than two seconds ({@code WriteWindowTest}).
 * <li>An urgent entry is never rejected as busy ({@code WriteWindowTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> The writer is honest. A slow minority is not waited for, and may fall behind.
 */
@NullMarked
package io.murmur.protocol.flow;

import org.jspecify.annotations.NullMarked;
