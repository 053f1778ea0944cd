/** Calls: a request to one other agent and its response, sent directly and run at most once. */
@NullMarked
package io.murmur.protocol.call;

import org.jspecify.annotations.NullMarked;
