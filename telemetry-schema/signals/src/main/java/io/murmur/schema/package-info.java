/**
 * Generated constants for every signal that Murmur emits. Dashboards and alerts are generated from the same registry,
 * so their names always match the code.
 *
 * <p>The generated classes are {@link io.murmur.schema.MurmurAttributes} (keys and enum values),
 * {@link io.murmur.schema.MurmurMetrics} (definitions and instrument builders), {@link io.murmur.schema.MurmurSpans},
 * {@link io.murmur.schema.MurmurEvents} and {@link io.murmur.schema.MurmurEntities}.
 * {@link io.murmur.schema.MurmurSchema#SCHEMA} combines them, using the types of the model module.
 */
@NullMarked
package io.murmur.schema;

import org.jspecify.annotations.NullMarked;
