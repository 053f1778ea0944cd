/**
 * The Java client for the HTTP API of an agent. Start with {@link io.murmur.client.MurmurClient}:
 *
 * <pre>{@code
 * MurmurClient murmur = MurmurClient.create();
 * murmur.entries().put("greeting", "hello");
 * }</pre>
 *
 * <p>All calls block, and are cheap on virtual threads. A failed call throws a {@link io.murmur.client.MurmurException}. Parameters
 * and results are never null unless documented otherwise.
 */
@NullMarked
package io.murmur.client;

import org.jspecify.annotations.NullMarked;
