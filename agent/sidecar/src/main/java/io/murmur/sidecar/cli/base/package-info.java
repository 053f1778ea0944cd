/** What all commands share: the API client, input, output and exit codes. */
@NullMarked
package io.murmur.sidecar.cli.base;

import org.jspecify.annotations.NullMarked;
