/**
 * Renders the Grafana dashboards to images from a running Prometheus.
 *
 * <p>{@link Draw} is the entry point. It reads a {@link Dashboard}, runs each panel's queries against a
 * {@link DataSource}, and draws the panel with {@link Lines}, {@link Figures}, {@link States} or {@link Table}. These
 * add shapes to a {@link Picture}, which {@link Svg} and {@link Png} write out.
 */
@NullMarked
package io.murmur.sidecar.picture;

import org.jspecify.annotations.NullMarked;
