@NullMarked
package io.murmur.sidecar.admin;

import org.jspecify.annotations.NullMarked;
