/** Service discovery, tags, and choosing agents for a task. */
@NullMarked
package io.murmur.client.service;

import org.jspecify.annotations.NullMarked;
