/** Commands for services, tags and choosing agents. */
@NullMarked
package io.murmur.sidecar.cli.service;

import org.jspecify.annotations.NullMarked;
