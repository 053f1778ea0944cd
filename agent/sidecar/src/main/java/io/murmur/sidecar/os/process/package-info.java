/**
 * Child processes in process groups of their own, on Linux and macOS. The JDK can neither create nor signal such a group, so this
 * package calls the C library. It needs no shell and no other program.
 */
@NullMarked
package io.murmur.sidecar.os.process;

import org.jspecify.annotations.NullMarked;
