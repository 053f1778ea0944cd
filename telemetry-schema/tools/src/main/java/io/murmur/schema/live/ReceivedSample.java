package io.murmur.schema.live;

import io.murmur.schema.check.Sample;

/**
 * A received sample and its resource.
 *
 * @param resource has no attributes if none was sent
 */
public record ReceivedSample(Sample sample, Sample.Resource resource) {}
