/** The types that all features share: values, watches, changes and coverage. */
@NullMarked
package io.murmur.client.common;

import org.jspecify.annotations.NullMarked;
