/** Events, which are broadcast to the running agents, and queries, which also collect their responses. */
@NullMarked
package io.murmur.client.event;

import org.jspecify.annotations.NullMarked;
