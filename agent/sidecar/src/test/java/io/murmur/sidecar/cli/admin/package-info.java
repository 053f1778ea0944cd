@NullMarked
package io.murmur.sidecar.cli.admin;

import org.jspecify.annotations.NullMarked;
