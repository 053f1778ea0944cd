/**
 * Connects a program to the kernels, in both hosts. Like a kernel, it owns no thread, clock or socket. Applications do
 * not use this package.
 */
@NullMarked
package io.murmur.program.driver;

import org.jspecify.annotations.NullMarked;
