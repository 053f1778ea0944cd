/** Tests of the kernel's entry point. */
@NullMarked
package io.murmur.hierarchical.agent;

import org.jspecify.annotations.NullMarked;
