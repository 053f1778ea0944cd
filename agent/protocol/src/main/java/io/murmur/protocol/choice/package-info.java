/**
 * Selection of agents for a task by load, latency and zone. The result depends only on the members and their published
 * conditions, so agents with the same state select the same agents.
 */
@NullMarked
package io.murmur.protocol.choice;

import org.jspecify.annotations.NullMarked;
