/**
 * The model of a resolved registry. A {@link io.murmur.schema.Schema} contains metrics, spans, events and entities with
 * their attributes.
 *
 * <p>The schema tools read one from a registry's files. The Java generated from Murmur's registry has an equal one as a
 * constant, so signals can be checked without those files.
 */
@NullMarked
package io.murmur.schema;

import org.jspecify.annotations.NullMarked;
