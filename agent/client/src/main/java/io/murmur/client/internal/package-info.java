/**
 * The request and stream layer as the features use it. It is not part of the public API, and may change in any release.
 *
 * <p>The package {@code io.murmur.client} depends on the features, so they cannot depend on it. It implements
 * {@link io.murmur.client.internal.Connection} for them, which also creates its exceptions.
 */
@NullMarked
package io.murmur.client.internal;

import org.jspecify.annotations.NullMarked;
