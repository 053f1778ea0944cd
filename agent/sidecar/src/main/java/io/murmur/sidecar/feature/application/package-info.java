/** Services, tags, reports and keys that last only while an application keeps a stream open. */
@NullMarked
package io.murmur.sidecar.feature.application;

import org.jspecify.annotations.NullMarked;
