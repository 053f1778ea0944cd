/** Commands that run, diagnose and administer an agent. */
@NullMarked
package io.murmur.sidecar.cli.admin;

import org.jspecify.annotations.NullMarked;
