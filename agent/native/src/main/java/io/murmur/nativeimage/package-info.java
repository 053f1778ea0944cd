/**
 * The native executable: the sidecar, compiled by GraalVM's {@code native-image}. {@link
 * io.murmur.nativeimage.NativeMain} replaces the launcher, and {@link io.murmur.nativeimage.ReflectionRules} runs in
 * the builder.
 */
@NullMarked
package io.murmur.nativeimage;

import org.jspecify.annotations.NullMarked;
