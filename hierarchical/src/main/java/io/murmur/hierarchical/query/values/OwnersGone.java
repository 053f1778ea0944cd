package io.murmur.hierarchical.query.values;

import io.murmur.protocol.host.Event;

/**
 * This agent has declared owners of expiring keys gone, which hides their keys in every group.
 *
 * @param id the owner, or the group or unit that all of them were in
 * @param owners the number of owners
 */
public record OwnersGone(long id, int owners) implements Event.Extended {}
