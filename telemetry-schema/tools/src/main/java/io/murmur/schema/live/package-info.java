/**
 * Checks signals received over OTLP against a registry. {@link io.murmur.schema.live.OtlpServer} listens,
 * {@link io.murmur.schema.live.Session} collects the findings, and {@link io.murmur.schema.live.Report} prints them in
 * the format of Weaver's live-check. {@link io.murmur.schema.live.Emission} sends an example of every signal.
 */
@NullMarked
package io.murmur.schema.live;

import org.jspecify.annotations.NullMarked;
